// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

const (
	workloadTimeout = 10 * time.Second
	// workloadReaders is half of the controller's workers, so that unreachable workload clusters never delay a stop.
	workloadReaders = 2
	// A result is reused for less than cluster.ConfirmAfter, so that the second read is a new one.
	workloadResultTTL, workloadErrorTTL = 5 * time.Second, 30 * time.Second
)

// errBusy means that a workload cluster cannot be read yet. It is not a result.
var errBusy = errors.New("too many workload clusters are being read")

// workloadReader limits the reads of workload clusters.
type workloadReader struct {
	mu      sync.Mutex
	running int
	recent  map[workloadKey]workloadResult
}

// workloadKey includes the number of upgraded node groups, since a result from before the last one finished would contradict it.
type workloadKey struct {
	cluster  types.UID
	upgraded int
	// verified and refreshing count machines for the same reason, where revisions are followed.
	verified, refreshing int
	// pods selects the read of Pods instead of versions.
	pods bool
}

type workloadResult struct {
	workload *evidence.Workload
	err      error
	expires  time.Time
}

// get returns a recent result for a cluster, or calls read.
func (w *workloadReader) get(cluster workloadKey, now func() time.Time, read func() (*evidence.Workload, error)) (*evidence.Workload, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.recent, func(_ workloadKey, r workloadResult) bool { return !now().Before(r.expires) })
	if r, found := w.recent[cluster]; found {
		return r.workload, r.err
	}
	if w.running >= workloadReaders {
		return nil, errBusy
	}
	workload, err := w.unlocked(read)
	r := workloadResult{workload, err, now().Add(workloadResultTTL)}
	if err != nil {
		r.expires = now().Add(workloadErrorTTL)
	}
	if w.recent == nil {
		w.recent = map[workloadKey]workloadResult{}
	}
	w.recent[cluster] = r
	return workload, err
}

// forget drops the results for a cluster after a write to it.
func (w *workloadReader) forget(cluster types.UID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.recent, func(key workloadKey, _ workloadResult) bool { return key.cluster == cluster })
}

func (w *workloadReader) unlocked(read func() (*evidence.Workload, error)) (*evidence.Workload, error) {
	w.running++
	w.mu.Unlock()
	defer func() {
		w.mu.Lock()
		w.running--
	}()
	return read()
}

// readWorkload reads the versions of the API server and of all Nodes, and k8sd's Upgrades.
func (dial workloadDialer) readWorkload(ctx context.Context, s *clusterSnapshot) (*evidence.Workload, error) {
	ctx, cancel := context.WithTimeout(ctx, workloadTimeout)
	defer cancel()
	c, err := dial.connect(ctx, s)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	w := &evidence.Workload{}
	if w.APIServer, err = c.Version(ctx); err != nil {
		return nil, fmt.Errorf("reading /version: %w", err)
	}
	err = kube.Each(ctx, c, &corev1.NodeList{}, func(n *corev1.Node) error {
		node := evidence.Node{Name: n.Name, Kubelet: n.Status.NodeInfo.KubeletVersion, Revision: evidence.SnapRevision(n)}
		if n.Annotations[capi.Group+"/owner-kind"] == capi.MachinePoolKind {
			node.Pool = n.Annotations[capi.Group+"/owner-name"]
		}
		w.Nodes = append(w.Nodes, node)
		return nil
	})
	if err == nil && s.installsSnap() {
		w.Upgrades, err = evidence.ReadK8sdUpgrades(ctx, c)
	}
	if err == nil && slices.ContainsFunc(s.Object.Spec.Owners, abortsControlPlane) {
		w.KubeadmConfig, err = readKubeadmVersion(ctx, c)
	}
	if err != nil {
		return nil, err
	}
	slices.SortFunc(w.Nodes, func(a, b evidence.Node) int { return cmp.Compare(a.Name, b.Name) })
	return w, nil
}

func abortsControlPlane(o fleetv1.UpgradeOwner) bool {
	return o.Undoes != "" && o.Role == fleetv1.RoleControlPlane
}

// readKubeadmVersion returns the version in the ConfigMap kubeadm-config. It is empty if there is none, or the hub may not read it.
func readKubeadmVersion(ctx context.Context, c *check.Cluster) (string, error) {
	stored := &corev1.ConfigMap{}
	err := c.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "kubeadm-config"}, stored)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return "", nil
	}
	var config struct {
		KubernetesVersion string `json:"kubernetesVersion"`
	}
	if err == nil {
		err = yaml.Unmarshal([]byte(stored.Data["ClusterConfiguration"]), &config)
	}
	if err != nil {
		return "", fmt.Errorf("reading ConfigMap kubeadm-config: %w", err)
	}
	return config.KubernetesVersion, nil
}

func (dial workloadDialer) connect(ctx context.Context, s *clusterSnapshot) (*check.Cluster, error) {
	if dial.simulated != nil {
		return dial.simulated(s.Object)
	}
	m, connected := dial.members.Member(member.Name(s.Object.Namespace, s.Object.Spec.ManagementCluster))
	if !connected {
		return nil, fmt.Errorf("management cluster %s is not connected", s.Object.Spec.ManagementCluster)
	}
	cfg, err := check.Kubeconfig(ctx, s.Writer.Live, s.State.Cluster.Key(), dial.outbound.ForWorkloadsOf(m.Cluster.GetConfig()))
	if err != nil {
		return nil, err
	}
	return check.Connect(cfg)
}

// workloadDialer connects to workload clusters.
type workloadDialer struct {
	members   member.Members
	outbound  outbound.Rules
	simulated func(*fleetv1.ClusterUpgrade) (*check.Cluster, error)
}

func (r *Reconciler) dialer() workloadDialer { return workloadDialer{r.Members, r.Outbound, r.Connect} }
