// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

var machineKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "SandboxMachine"}

// machine is the node of a Machine.
type machine struct {
	*node
	cluster      string
	controlPlane bool
}

// Provision is the infrastructure provider: it runs a node for each Machine, until ctx ends or a node fails to join.
func (s *Sandbox) Provision(ctx context.Context) error {
	joins, ctx := errgroup.WithContext(ctx)
	joins.Go(func() error {
		return wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) { return false, s.reconcile(ctx, joins) })
	})
	return joins.Wait()
}

func (s *Sandbox) reconcile(ctx context.Context, joins *errgroup.Group) error {
	var list clusterv1.MachineList
	if err := s.client.List(ctx, &list); err != nil {
		return err
	}
	deleted := s.running()
	for _, m := range list.Items {
		exists := deleted[m.Name] != nil
		delete(deleted, m.Name)
		if exists || m.Spec.Bootstrap.DataSecretName == nil {
			continue
		}
		s.lastNumber++
		n, err := startNode(ctx, m.Name, s.lastNumber, m.Spec.Version)
		if err != nil {
			return err
		}
		s.mu.Lock()
		s.machines[m.Name] = &machine{n, m.Spec.ClusterName, metav1.HasLabel(m.ObjectMeta, clusterv1.MachineControlPlaneLabel)}
		s.mu.Unlock()
		if err := s.startK8sd(ctx, &m); err != nil {
			return err
		}
		joins.Go(func() error { return s.bootstrap(ctx, &m, n) })
	}
	for name, m := range deleted {
		s.mu.Lock()
		delete(s.machines, name)
		s.mu.Unlock()
		m.powerOff()
	}
	return nil
}

// bootstrap does the work of cloud-init, and then reports the machine as provisioned.
func (s *Sandbox) bootstrap(ctx context.Context, m *clusterv1.Machine, n *node) error {
	var secret corev1.Secret
	if err := s.client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: *m.Spec.Bootstrap.DataSecretName}, &secret); err != nil {
		return err
	}
	var config struct {
		Files    []struct{ Path, Content string } `json:"write_files"`
		Commands []string                         `json:"runcmd"`
	}
	if err := yaml.Unmarshal(secret.Data["value"], &config); err != nil {
		return fmt.Errorf("reading the bootstrap data of %s: %w", m.Name, err)
	}
	for _, file := range config.Files {
		if err := os.MkdirAll(n.path(filepath.Dir(file.Path)), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(n.path(file.Path), []byte(file.Content), 0o600); err != nil {
			return err
		}
	}
	infrastructure := &unstructured.Unstructured{}
	infrastructure.SetGroupVersionKind(machineKind)
	if err := s.client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.InfrastructureRef.Name}, infrastructure); err != nil {
		return err
	}
	// Images differ only in their name, which the kubelet reports as osImage. A broken one boots, and never joins.
	image, _, _ := unstructured.NestedString(infrastructure.Object, "spec", "image")
	if strings.HasSuffix(image, "-broken") {
		config.Commands = nil
	}
	if err := n.run(ctx, fmt.Sprintf("echo 'PRETTY_NAME=%q' > /etc/os-release\n%s", image, strings.Join(config.Commands, "\n"))); err != nil {
		return err
	}
	return s.client.Patch(ctx, infrastructure, client.RawPatch(types.MergePatchType,
		fmt.Appendf(nil, `{"spec": {"providerID": "sandbox://%s"}, "status": {"initialization": {"provisioned": true}}}`, m.Name)))
}

func (s *Sandbox) running() map[string]*machine {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.machines)
}

// Addresses returns the IP addresses of the running nodes of a cluster.
func (s *Sandbox) Addresses(cluster string) []string {
	return s.addresses(func(m *machine) bool { return m.cluster == cluster })
}

func (s *Sandbox) addresses(matches func(*machine) bool) (all []string) {
	for _, m := range s.running() {
		if matches(m) {
			all = append(all, m.address)
		}
	}
	slices.Sort(all)
	return all
}
