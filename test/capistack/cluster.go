// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"bytes"
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"strings"
	"text/template"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

//go:embed cluster.yaml
var clusterTemplate string

// ClusterSpec describes a workload cluster. Without a ClusterClass, its control plane is <name>-cp and its pool is <name>-md.
type ClusterSpec struct {
	// Namespace is created if it does not exist.
	Namespace, Name string
	// Version is the Kubernetes version of all Machines, in Cluster API's format.
	Version string
	// ControlPlane and Workers are the numbers of machines; a control plane has 1 or 3.
	ControlPlane, Workers int32
	// ClusterClass gives the cluster a ClusterClass of the same name. It allows only ClassVersions, unless that list is empty.
	ClusterClass  bool
	ClassVersions []string
	// MoreWorkers is the size of a second pool, "more", which requires a ClusterClass. It is listed first in spec.topology.
	MoreWorkers int32
	// Image gives the ClusterClass the variable node, whose keys image and size become annotations of each new DevMachine.
	// MoreImage overrides it in the second pool. With an image whose name ends in -broken, a machine gets no instance. With one that ends in
	// -no-kubelet, it gets an instance, and no Node.
	// Without a ClusterClass, Image is backend.docker.customImage of the machine template.
	Image, MoreImage string
	// PoolWorkers are the Nodes of a MachinePool, <name>-mp, which has no Machines. They join after Cluster has returned.
	PoolWorkers int32
}

// Objects returns the Cluster and the objects that it refers to, in the order in which they can be created.
func (spec ClusterSpec) Objects() ([]*unstructured.Unstructured, error) {
	var text bytes.Buffer
	parsed := template.Must(template.New("cluster").Funcs(template.FuncMap{"join": strings.Join}).Parse(clusterTemplate))
	if err := parsed.Execute(&text, spec); err != nil {
		return nil, err
	}
	documents, err := split(text.Bytes())
	if err != nil {
		return nil, err
	}
	objects := make([]*unstructured.Unstructured, len(documents))
	for i, document := range documents {
		objects[i] = &unstructured.Unstructured{}
		if err := yaml.Unmarshal(document, objects[i]); err != nil {
			return nil, err
		}
	}
	return objects, nil
}

// Cluster creates a workload cluster, and waits for it with Await.
func (s *Stack) Cluster(ctx context.Context, spec ClusterSpec) error {
	namespace := &corev1.Namespace{Name: spec.Namespace}
	if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, namespace)); err != nil {
		return err
	}
	objects, err := spec.Objects()
	if err != nil {
		return err
	}
	for _, o := range objects {
		if err := s.Client.Create(ctx, o); err != nil {
			return fmt.Errorf("creating %s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return s.Await(ctx, spec)
}

// Await waits until a cluster has the number of Machines in spec, all are available, and each node has a k8sd.
func (s *Stack) Await(ctx context.Context, spec ClusterSpec) error {
	ctx, cancel := context.WithTimeout(ctx, 8*time.Minute)
	defer cancel()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	missing := "it has not been read"
	for {
		lacks, err := s.missing(ctx, spec)
		if err == nil && lacks == "" {
			return nil
		}
		missing = cmp.Or(lacks, missing)
		if ended := s.Ended(); ended != nil {
			return ended
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return fmt.Errorf("cluster %s/%s is not ready (%w): %s %w", spec.Namespace, spec.Name, ctx.Err(), missing, err)
		}
	}
}

// missing describes why a cluster is not ready, or returns "" if it is.
func (s *Stack) missing(ctx context.Context, spec ClusterSpec) (string, error) {
	var machines clusterv1.MachineList
	err := s.Client.List(ctx, &machines, client.InNamespace(spec.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: spec.Name})
	if err != nil {
		return "", err
	}
	var lacks []string
	if got, want := len(machines.Items), int(spec.ControlPlane+spec.Workers+spec.MoreWorkers); got != want {
		lacks = append(lacks, fmt.Sprintf("%d of %d machines", got, want))
	}
	for i := range machines.Items {
		m := &machines.Items[i]
		switch {
		case !available(m):
			lacks = append(lacks, fmt.Sprintf("machine %s is %s", m.Name, m.Status.Phase))
			if err := s.deleteIfOrphaned(ctx, m); err != nil {
				return "", err
			}
		case !s.nodes.knows(m):
			lacks = append(lacks, fmt.Sprintf("machine %s has no k8sd", m.Name))
		}
	}
	return strings.Join(lacks, ", "), nil
}

// deleteIfOrphaned deletes a new Machine that has lost its infrastructure, so that its owner creates another. On a busy API
// server Cluster API can take the creation of a Machine for failed and delete the infrastructure, and does not recover from that.
func (s *Stack) deleteIfOrphaned(ctx context.Context, m *clusterv1.Machine) error {
	if time.Since(m.CreationTimestamp.Time) < 30*time.Second || !m.DeletionTimestamp.IsZero() {
		return nil
	}
	ref := m.Spec.InfrastructureRef
	mapping, err := s.Client.RESTMapper().RESTMapping(ref.GroupKind())
	if err != nil {
		return err
	}
	infrastructure := &metav1.PartialObjectMetadata{}
	infrastructure.SetGroupVersionKind(mapping.GroupVersionKind)
	if err := s.Client.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: ref.Name}, infrastructure); !apierrors.IsNotFound(err) {
		return err
	}
	return s.Client.Delete(ctx, m)
}

func available(m *clusterv1.Machine) bool {
	return meta.IsStatusConditionTrue(m.Status.Conditions, clusterv1.AvailableCondition)
}

// Kubelets returns the kubelet version in the status of each Machine in a namespace. It is empty for an unavailable Machine.
func (s *Stack) Kubelets(ctx context.Context, namespace string) (map[string]string, error) {
	var machines clusterv1.MachineList
	if err := s.Client.List(ctx, &machines, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	versions := map[string]string{}
	for i := range machines.Items {
		m := &machines.Items[i]
		versions[m.Name] = ""
		if available(m) && m.Status.NodeInfo != nil && m.DeletionTimestamp.IsZero() {
			versions[m.Name] = m.Status.NodeInfo.KubeletVersion
		}
	}
	return versions, nil
}
