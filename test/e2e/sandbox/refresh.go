// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// startK8sd serves port 6400 of a node, and stores its token as the Canonical Kubernetes bootstrap provider does.
func (s *Sandbox) startK8sd(ctx context.Context, m *clusterv1.Machine) error {
	token := rand.Text()
	address, err := s.K8sd.Add(m.Name, token, m.Spec.Version)
	if err != nil {
		return err
	}
	listener, err := net.Listen("unix", filepath.Join(workDir, m.Name+".k8sd"))
	if err != nil {
		return err
	}
	go (&forwarder{backend: address.String()}).serve(listener)
	secret := corev1apply.Secret(m.Spec.ClusterName+"-token", m.Namespace).WithType(clusterv1.ClusterSecretType).
		WithLabels(map[string]string{clusterv1.ClusterNameLabel: m.Spec.ClusterName}).WithData(map[string][]byte{"node-token-" + m.Name: []byte(token)})
	return s.client.Apply(ctx, secret, client.FieldOwner(m.Name))
}

// refresher does to a kubeadm node what a snap refresh does to a Canonical Kubernetes node.
type refresher struct{ *Sandbox }

// brokenMarker exists on a node whose revision breaks the DaemonSet of testdata/storage.yaml, which tests for it.
const brokenMarker = "/run/revision/broken"

// BreakRevision makes each later refresh break that DaemonSet on its node.
func (s *Sandbox) BreakRevision() { s.revisionBroken.Store(true) }

// RepairRevision ends that, and repairs the nodes.
func (s *Sandbox) RepairRevision(ctx context.Context) (err error) {
	s.revisionBroken.Store(false)
	for _, m := range s.running() {
		err = errors.Join(err, m.run(ctx, "rm -f "+brokenMarker))
	}
	return err
}

// Kubelet stops or starts the kubelet of a node, with that verb. Its Pods keep running.
func (s *Sandbox) Kubelet(ctx context.Context, verb, node string) error {
	return s.running()[node].run(ctx, "systemctl "+verb+" kubelet")
}

// SetVersion restarts the kubelet and the static Pods at a version, and waits for the node's API server. As with the snap,
// kube-controller-manager stops before the new revision has any effect.
func (r refresher) SetVersion(ctx context.Context, name, version string) error {
	m, effect := r.running()[name], "true"
	if r.revisionBroken.Load() {
		effect = "touch " + brokenMarker
	}
	err := m.run(ctx, fmt.Sprintf(`systemctl stop kubelet
busybox killall -q -KILL kube-controller-manager || true
%[3]s
ln -sfn %[1]s/%[2]s /opt/kubernetes
find /etc/kubernetes -path '*/manifests/kube-*.yaml' -exec sed -i '/image:/s/:v.*/:%[2]s/' {} +
systemctl start kubelet`, binDir, version, effect))
	if err != nil || !m.controlPlane {
		return err
	}
	return wait.PollUntilContextCancel(ctx, time.Second, false, func(context.Context) (bool, error) {
		return strings.Contains(probe(m.address, "/version"), strconv.Quote(version)), nil
	})
}

// SetReady is unsupported, because the kubelet reports readiness itself.
func (refresher) SetReady(context.Context, string, bool) error { return errors.ErrUnsupported }
