// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// A scenario with the policy Replaced has Cluster API upgrade two clusters of Provider to NextMinor. In its record the first control plane
// machine of the cluster Replaced is new, and Queued has not started. ReplaceMachine stands in for the controllers of Cluster API.
const (
	Replaced  = "replaced"
	Queued    = "queued"
	NextMinor = "v1.34.3"
)

func hasPolicy(scenario []*unstructured.Unstructured, name string) bool {
	return slices.ContainsFunc(scenario, func(o *unstructured.Unstructured) bool { return o.GetName() == name })
}

var configTemplateKind = schema.GroupVersionKind{Group: "bootstrap." + capi.Group, Version: "v1beta2", Kind: "CK8sConfigTemplate"}

// createForClusterAPI creates the clusters whose machines the scenario replaces.
func (f *Fleet) createForClusterAPI(ctx context.Context, t gitserver.T) error {
	scenario, err := f.read("scenario.yaml")
	if err != nil || !hasPolicy(scenario, Replaced) {
		return err
	}
	err = errors.Join(f.Members[Provider].InstallSchemaless(ctx, configTemplateKind), f.createReplaceable(ctx, Replaced), f.createReplaceable(ctx, Queued))
	if err != nil || !hasPolicy(scenario, Committed) {
		return err
	}
	err = errors.Join(
		f.createWithValues(ctx, t), f.createForWaits(ctx, scenario), f.createForIncident(ctx, scenario), f.createForProposal(ctx, scenario),
		f.createForMinor(ctx, scenario), f.createForDefaults(ctx, scenario), f.createForRollback(ctx, scenario),
		f.createForDefaulted(ctx, scenario),
	)
	if err != nil || !hasPolicy(scenario, Recovered) {
		return err
	}
	return f.createForRecovery(ctx)
}

func (f *Fleet) createReplaceable(ctx context.Context, cluster string) error {
	m := f.Members[Provider]
	if _, err := m.Cluster(ctx, clusterSpec(cluster).Label("name", cluster)); err != nil {
		return err
	}
	return m.Client.Create(ctx, capi.Named(configTemplateKind, namespace, cluster+"-a"))
}

// startReplacing waits until the control plane of Replaced has the new version in its spec, and replaces its first machine.
func (f *Fleet) startReplacing(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Replaced) {
		return nil
	}
	if err := f.awaitControlPlane(ctx, Replaced, NextMinor); err != nil {
		return err
	}
	return f.ReplaceMachine(ctx, Replaced+"-cp-0", NextMinor)
}

// awaitControlPlane waits until the control plane of a cluster of Provider has a version in its spec.
func (f *Fleet) awaitControlPlane(ctx context.Context, cluster, version string) error {
	err := poll(ctx, func() bool {
		versions, err := f.SpecVersions(ctx, cluster)
		return err == nil && versions.ControlPlane == version
	})
	if err != nil {
		return fmt.Errorf("waiting for version %s in the control plane of %s: %w", version, cluster, err)
	}
	return nil
}

// Versions are the versions in the specs of a cluster's node groups.
type Versions struct{ ControlPlane, Workers string }

// SpecVersions reads the Versions of a cluster of Provider.
func (f *Fleet) SpecVersions(ctx context.Context, cluster string) (Versions, error) {
	c, controlPlane, workers := f.Members[Provider].Client, capi.Object(build.ControlPlaneGVK()), &clusterv1.MachineDeployment{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: cluster + "-cp"}, controlPlane); err != nil {
		return Versions{}, err
	}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: cluster + "-a"}, workers); err != nil {
		return Versions{}, err
	}
	version, _, err := unstructured.NestedString(controlPlane.Object, "spec", "version")
	return Versions{ControlPlane: version, Workers: workers.Spec.Template.Spec.Version}, err
}

// ReplaceMachine replaces a Machine of Provider with one of a version, which takes over its Node.
func (f *Fleet) ReplaceMachine(ctx context.Context, name, version string) error {
	return f.replaceMachine(ctx, name, version, version)
}

func (f *Fleet) replaceMachine(ctx context.Context, name, version, kubelet string) error {
	c, old := f.Members[Provider].Client, &clusterv1.Machine{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, old); err != nil {
		return err
	}
	workload, err := f.World.Workload(ctx)
	if err != nil {
		return err
	}
	node := &corev1.Node{Name: strings.Join([]string{strings.TrimSuffix(name, "-new"), namespace, Provider}, ".")}
	patch := client.RawPatch(types.MergePatchType, []byte(`{"status":{"nodeInfo":{"kubeletVersion":"`+kubelet+`"}}}`))
	if err := workload.Client.Status().Patch(ctx, node, patch); err != nil {
		return err
	}
	next := &clusterv1.Machine{
		Namespace: namespace, Name: name + "-new", Labels: old.Labels, OwnerReferences: old.OwnerReferences,
		Spec: old.Spec,
	}
	next.Spec.Version = version
	if err := c.Create(ctx, next); err != nil {
		return err
	}
	return c.Delete(ctx, old)
}
