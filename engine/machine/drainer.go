// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	kubectldrain "k8s.io/kubectl/pkg/drain"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// This file drains a node of a workload cluster before its machine is refreshed. Each call is short: it cordons
// the node if needed, requests the eviction of its pods once, and returns the pods that remain. The package keeps no state; an
// annotation on the Node records who cordoned it.

const (
	// podSelector excludes the k8sd-proxy pods: without them k8sd cannot be reached to refresh the node.
	podSelector = "app!=k8sd-proxy"
	// chunkSize is the maximum number of pods in one page of a list.
	chunkSize = 500
	// maxEvictions is the number of parallel evictions, so that a slow one does not delay the others.
	maxEvictions = 8
	// forceHint is a hint in kubectl's errors that is wrong here, since there is no such flag.
	forceHint = " (use --force to override)"
)

// DrainOptions configures a Client.
type DrainOptions struct {
	// Reader reads Secrets of the management cluster without a cache. Required, unless Connect is set.
	Reader client.Reader
	// Outbound restricts connections to the API servers of workload clusters.
	Outbound outbound.Rules
	// MayWrite is called before each write, which is not made if it returns an error. It is optional.
	MayWrite func() error
	// Timeout limits one whole call. Defaults to 10s.
	Timeout time.Duration
	// Connect returns a client for a workload cluster. The default uses the cluster's kubeconfig Secret.
	Connect func(ctx context.Context, cluster types.NamespacedName) (kubernetes.Interface, error)
}

// defaultDrainTimeout is the default of DrainOptions.Timeout.
const defaultDrainTimeout = 10 * time.Second

// DrainClient drains nodes of all clusters of one management cluster. It is safe for concurrent use.
type DrainClient struct{ opts DrainOptions }

// NewDrainClient returns a client. It opens no connection yet.
func NewDrainClient(opts DrainOptions) *DrainClient {
	if opts.MayWrite == nil {
		opts.MayWrite = func() error { return nil }
	}
	if opts.Timeout <= 0 {
		opts.Timeout = defaultDrainTimeout
	}
	if opts.Connect == nil {
		opts.Connect = func(ctx context.Context, cluster types.NamespacedName) (kubernetes.Interface, error) {
			cfg, err := k8sd.WorkloadConfig(ctx, opts.Reader, cluster, opts.Outbound)
			if err != nil {
				return nil, err
			}
			cfg.Timeout = opts.Timeout
			cfg.QPS = -1 // no rate limit: each call has a timeout
			connection, err := rest.HTTPClientFor(cfg)
			if err != nil {
				return nil, err
			}
			context.AfterFunc(ctx, func() { utilnet.CloseIdleConnectionsFor(connection.Transport) }) // the next call opens a new connection
			return kubernetes.NewForConfigAndClient(cfg, connection)
		}
	}
	return &DrainClient{opts}
}

// Drain cordons the node for a machine (by is its UID), unless it is cordoned already. Then it requests the eviction
// of the pods and returns those that remain, sorted by name. Pods of DaemonSets, static pods and the k8sd-proxy stay
// and are not returned. If some pods have no controller, no pod is evicted at all, and only those are returned.
// Evictions also wait while kube-controller-manager has no leader.
func (c *DrainClient) Drain(ctx context.Context, node k8sd.Node, by string) ([]Pod, error) {
	return c.DrainSince(ctx, node, by, time.Time{})
}

// DrainSince is Drain for a drain that started at a known time. It ignores pods that were created since and tolerate the
// cordon: they would be recreated after each eviction.
func (c *DrainClient) DrainSince(ctx context.Context, node k8sd.Node, by string, since time.Time) ([]Pod, error) {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	workload, err := c.opts.Connect(ctx, node.Cluster)
	if err != nil {
		return nil, fmt.Errorf("draining %s: %w", node, err)
	}
	if err := c.cordon(ctx, workload, node, by); err != nil {
		return nil, err
	}
	helper := &kubectldrain.Helper{
		Ctx: ctx, Client: workload, GracePeriodSeconds: -1, // the grace period of each pod
		IgnoreAllDaemonSets: true, DeleteEmptyDirData: true, PodSelector: podSelector, ChunkSize: chunkSize,
	}
	pods, problems := helper.GetPodsForDeletion(node.NodeName)
	if pods == nil {
		return nil, fmt.Errorf("draining %s: %w", node, errors.Join(problems...))
	}
	if len(problems) > 0 {
		return neverEvicted(problems), nil
	}
	evictable := slices.DeleteFunc(pods.Pods(), func(p corev1.Pod) bool { return recreatedSince(&p, since) })
	if len(evictable) == 0 {
		return []Pod{}, nil
	}
	waits, err := awaitsControllerManager(ctx, workload, node.NodeName)
	if err != nil {
		return nil, fmt.Errorf("draining %s: %w", node, err)
	}
	if waits {
		return []Pod{{Reason: protocol.AwaitsControllerManager}}, nil
	}
	return c.evict(ctx, helper, evictable)
}

// recreatedSince reports whether a pod was created after a drain started. One that does not tolerate the cordon was
// scheduled just before the cordon, or the clocks differ, and it is evicted like any other.
func recreatedSince(p *corev1.Pod, since time.Time) bool {
	tolerates := func(t corev1.Toleration) bool {
		return (t.Key == "" || t.Key == corev1.TaintNodeUnschedulable) && (t.Effect == "" || t.Effect == corev1.TaintEffectNoSchedule)
	}
	return !since.IsZero() && !p.CreationTimestamp.Time.Before(since.Truncate(time.Second)) && slices.ContainsFunc(p.Spec.Tolerations, tolerates)
}

// neverEvicted converts the errors about pods that kubectl refuses to evict.
func neverEvicted(problems []error) []Pod {
	left := make([]Pod, 0, len(problems))
	for _, p := range problems {
		left = append(left, Pod{Reason: strings.ReplaceAll(p.Error(), forceHint, "")})
	}
	return sorted(left)
}

func (c *DrainClient) evict(ctx context.Context, helper *kubectldrain.Helper, pods []corev1.Pod) ([]Pod, error) {
	left := make([]Pod, len(pods))
	var all errgroup.Group
	all.SetLimit(maxEvictions)
	for i, pod := range pods {
		all.Go(func() error {
			left[i].Name = pod.Namespace + "/" + pod.Name
			if pod.DeletionTimestamp != nil {
				return nil
			}
			if err := c.opts.MayWrite(); err != nil {
				return err
			}
			err := helper.EvictPod(pod, policyv1.SchemeGroupVersion)
			if apierrors.IsNotFound(err) {
				left[i] = Pod{}
				return nil
			}
			left[i].Reason = evictionBlocker(ctx, err)
			return nil
		})
	}
	if err := all.Wait(); err != nil {
		return nil, err
	}
	return sorted(slices.DeleteFunc(left, func(l Pod) bool { return l == Pod{} })), nil
}

// evictionBlocker explains why a pod cannot be evicted. The result is empty if the pod is terminating.
func evictionBlocker(ctx context.Context, err error) string {
	budget, blocked := apierrors.StatusCause(err, policyv1.DisruptionBudgetCause)
	switch {
	case err == nil, apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		return ""
	case blocked:
		return "PodDisruptionBudget: " + budget.Message
	case ctx.Err() != nil:
		return "its eviction request timed out"
	}
	return err.Error()
}

func sorted(left []Pod) []Pod {
	slices.SortFunc(left, func(a, b Pod) int {
		return strings.Compare(a.Name+a.Reason, b.Name+b.Reason)
	})
	return left
}
