// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// A scenario with the policy Committed has two more clusters in Provider, each with a policy of its name. In the record, the commit
// of NextMinor for Committed is pushed and not applied, and Imaged has NewImage in a variable that Cluster API has not seen yet.
const (
	Committed = "committed"
	Imaged    = "imaged"
	NewImage  = "image-july"
	OldImage  = "image-june"
)

const initialValues = "version: v1.33.4 # windlass: ${version}\n"

// valuesFile returns the path of the file that declares a cluster.
func valuesFile(cluster string) string { return "clusters/" + cluster + "/values.yaml" }

var machineTemplateKind = schema.GroupVersionKind{Group: capi.InfrastructureGroup, Version: "v1beta2", Kind: "DevMachineTemplate"}

// createWithValues creates the clusters Committed and Imaged, and the repository.
func (f *Fleet) createWithValues(ctx context.Context, t gitserver.T) error {
	f.Git = gitserver.Start(t, map[string]string{valuesFile(Committed): initialValues})
	if err := f.Members[Provider].InstallSchemaless(ctx, machineTemplateKind); err != nil {
		return err
	}
	return errors.Join(f.createReplaceable(ctx, Committed), f.createWithImage(ctx, Imaged))
}

// createWithImage creates a cluster with a ClusterClass, and OldImage in a variable.
func (f *Fleet) createWithImage(ctx context.Context, cluster string) error {
	return errors.Join(
		f.createReplaceable(ctx, cluster), f.backdateMachines(ctx, cluster),
		f.SetImage(ctx, cluster+"-cp", OldImage), f.SetImage(ctx, cluster+"-a", OldImage),
		f.patch(ctx, poolKind, cluster+"-a", `{"metadata":{"labels":{%q:"a"}}}`, clusterv1.ClusterTopologyMachineDeploymentNameLabel),
		f.patch(ctx, clusterv1.GroupVersion.WithKind("Cluster"), cluster, `{"spec":{"topology":{"classRef":{"name":"standard"},"version":"v1.33.4",
			"variables":[{"name":"image","value":%q}],"workers":{"machineDeployments":[{"name":"a","class":"worker"}]}}}}`, OldImage),
	)
}

// installNewImage plays Cluster API for the policy and the cluster of one name, until their rollout has succeeded.
func (f *Fleet) installNewImage(ctx context.Context, name string) error {
	if err := f.replaceForNewImage(ctx, name); err != nil {
		return err
	}
	return poll(ctx, func() bool { return f.Rollout(ctx, name).Status.Phase == fleetv1.RolloutSucceeded })
}

// replaceForNewImage replaces the machines of a cluster once the hub has written NewImage to its variable.
func (f *Fleet) replaceForNewImage(ctx context.Context, cluster string) error {
	if err := poll(ctx, func() bool { return f.Image(ctx, cluster) == NewImage }); err != nil {
		return err
	}
	return f.replaceWithNewImage(ctx, cluster)
}

func (f *Fleet) replaceWithNewImage(ctx context.Context, cluster string) error {
	err := errors.Join(f.SetImage(ctx, cluster+"-cp", NewImage), f.SetImage(ctx, cluster+"-a", NewImage))
	for _, machine := range []string{"-cp-0", "-cp-1", "-cp-2", "-a-0"} {
		err = errors.Join(err, f.ReplaceMachine(ctx, cluster+machine, clusterSpec(cluster).Version()))
	}
	return err
}

// backdateMachines makes the Machines of a cluster older than the recorded start of its upgrade. The time is fixed, so that
// they are never newer than the newest machine of the record, however long it takes to restore that.
func (f *Fleet) backdateMachines(ctx context.Context, cluster string) error {
	m, all := f.Members[Provider], capi.List(clusterv1.GroupVersion.WithKind("Machine"))
	err := m.Client.List(ctx, all, client.MatchingLabels{clusterv1.ClusterNameLabel: cluster})
	for _, o := range all.Items {
		o.SetCreationTimestamp(metav1.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC))
		err = errors.Join(err, f.World.Store(ctx, m.Server, &o))
	}
	return err
}

var poolKind = clusterv1.GroupVersion.WithKind("MachineDeployment")

// patch merges JSON with one quoted value into an object of Provider.
func (f *Fleet) patch(ctx context.Context, kind schema.GroupVersionKind, name, format, value string) error {
	return f.Members[Provider].Client.Patch(ctx, capi.Named(kind, namespace, name), client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, value)))
}

// SetImage gives a node group the machine template with an image, as the topology controller does.
func (f *Fleet) SetImage(ctx context.Context, group, image string) error {
	template := capi.Named(machineTemplateKind, namespace, group+"-"+image)
	if err := unstructured.SetNestedField(template.Object, image, "spec", "template", "spec", "image"); err != nil {
		return err
	}
	if err := f.Members[Provider].Client.Create(ctx, template); client.IgnoreAlreadyExists(err) != nil { // A rollback returns to one.
		return err
	}
	if strings.HasSuffix(group, "-cp") {
		return f.patch(ctx, build.ControlPlaneGVK(), group, `{"spec":{"machineTemplate":{"infrastructureTemplate":{"name":%q}}}}`, template.GetName())
	}
	return f.patch(ctx, poolKind, group, `{"spec":{"template":{"spec":{"infrastructureRef":{"name":%q}}}}}`, template.GetName())
}

// Sync gives all node groups of a cluster the version in Git, as a GitOps tool does.
func (f *Fleet) Sync(ctx context.Context, cluster string) error {
	version := strings.Fields(f.Git.Read(valuesFile(cluster)))[1]
	return errors.Join(
		f.patch(ctx, build.ControlPlaneGVK(), cluster+"-cp", `{"spec":{"version":%q}}`, version),
		f.patch(ctx, poolKind, cluster+"-a", `{"spec":{"template":{"spec":{"version":%q}}}}`, version))
}

// awaitValues waits until the hub has pushed its commit and written the variable.
func (f *Fleet) awaitValues(ctx context.Context) error {
	if f.Git == nil {
		return nil
	}
	return poll(ctx, func() bool {
		return f.Git.Read(valuesFile(Committed)) != initialValues && f.Image(ctx, Imaged) == NewImage
	})
}

// Image returns the value of a cluster's variable. It is empty if the Cluster cannot be read.
func (f *Fleet) Image(ctx context.Context, cluster string) string {
	var c clusterv1.Cluster
	if err := f.Members[Provider].Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: cluster}, &c); err != nil {
		return ""
	}
	return strings.Trim(string(c.Spec.Topology.Variables[0].Value.Raw), `"`)
}
