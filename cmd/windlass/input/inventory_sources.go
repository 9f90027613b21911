// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// ContextSource is a source that lists the objects of some namespaces, or of all if there are none.
func ContextSource(name string, namespaces []string, connect func() (client.Client, error)) Source {
	if len(namespaces) == 0 || slices.Contains(namespaces, "*") {
		namespaces = []string{""}
	}
	return Source{Label: "context " + name, Name: name, Read: func(ctx context.Context) ([]*unstructured.Unstructured, []string, error) {
		c, err := connect()
		if err != nil {
			return nil, nil, err
		}
		l := lister{client: c, namespaces: slices.Compact(slices.Sorted(slices.Values(namespaces)))}
		err = l.listAll(ctx)
		if apierrors.IsForbidden(err) && namespaces[0] == "" {
			err = fmt.Errorf("%w; if you may read only some namespaces, specify them with --namespaces", err)
		}
		return l.objects, l.notes, err
	}}
}

type lister struct {
	client     client.Client
	namespaces []string
	objects    []*unstructured.Unstructured
	notes      []string
}

func (l *lister) listAll(ctx context.Context) error {
	kinds, err := capi.Discover(l.client.RESTMapper(), nil)
	if meta.IsNoMatchError(err) {
		return errors.New("this cluster does not serve Cluster API v1beta1 or v1beta2; choose a management cluster")
	}
	if err != nil {
		return err
	}
	for _, kind := range []schema.GroupVersionKind{kinds.Cluster, kinds.MachineDeployment, kinds.Machine} {
		if err := l.list(ctx, kind); err != nil {
			return err
		}
	}
	for _, kind := range append(controlPlaneKinds(l.objects), schema.GroupKind{Group: capi.Group, Kind: "MachinePool"}) {
		if err := l.listOptional(ctx, kind, "their clusters are reported as unsupported"); err != nil {
			return err
		}
	}
	l.listInstallation(ctx)
	if err := l.listConfigs(ctx); err != nil {
		return err
	}
	l.listImages(ctx)
	return nil
}

// listImages adds the objects that name node images. The inventory is useful without them, as when a provider's webhook is down.
func (l *lister) listImages(ctx context.Context) {
	const consequence = "their node images are unknown"
	for _, kind := range imageKinds(l.objects) {
		if hasKind(l.objects, kind) {
			continue
		}
		if err := l.listOptional(ctx, kind, consequence); err != nil {
			l.notes = append(l.notes, err.Error()+"; "+consequence)
		}
	}
}

// imageKinds returns the kinds of the ClusterClasses, machine templates and infrastructure pools that the objects refer to.
func imageKinds(objects []*unstructured.Unstructured) (kinds []schema.GroupKind) {
	controlPlanes := controlPlaneKinds(objects)
	for _, o := range objects {
		var ref capi.Ref
		switch {
		case isKind(o, "Cluster") && capi.ParseCluster(o).Class != "":
			ref = capi.Ref{Group: capi.Group, Kind: "ClusterClass"}
		case isKind(o, "MachineDeployment"), isKind(o, capi.MachinePoolKind):
			ref = capi.ParseMachinePool(o).Infrastructure // both kinds have the same template
		case slices.Contains(controlPlanes, o.GroupVersionKind().GroupKind()):
			ref = capi.ParseControlPlane(o).Template.Ref
		}
		if kind := (schema.GroupKind{Group: ref.Group, Kind: ref.Kind}); ref.Group != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func hasKind(objects []*unstructured.Unstructured, kind schema.GroupKind) bool {
	return slices.ContainsFunc(objects, func(o *unstructured.Unstructured) bool { return o.GroupVersionKind().GroupKind() == kind })
}

// listInstallation adds the objects with the release of Cluster API, and the Nodes of the control plane. Both are optional.
func (l *lister) listInstallation(ctx context.Context) {
	sources, err := member.ReadReleaseSources(ctx, l.client)
	if l.objects = append(l.objects, sources...); err != nil {
		l.notes = append(l.notes, "the release of Cluster API is unknown: "+err.Error())
	}
	nodes := capi.List(schema.GroupVersionKind{Version: "v1", Kind: "Node"})
	if err := l.client.List(ctx, nodes, client.HasLabels{capi.ControlPlaneNodeLabel}); err != nil && !apierrors.IsForbidden(err) {
		l.notes = append(l.notes, "it is not detected as a workload cluster: "+err.Error())
	}
	for i := range nodes.Items {
		l.objects = append(l.objects, &nodes.Items[i])
	}
}

// listConfigs lists the kinds that workers refer to and that can pin a version or set flags.
func (l *lister) listConfigs(ctx context.Context) error {
	var kinds []schema.GroupKind
	for _, o := range l.objects {
		if !isKind(o, "MachineDeployment") && !isKind(o, capi.MachinePoolKind) {
			continue
		}
		workers := capi.ParseMachinePool(o) // both kinds have the same template
		for _, ref := range [...]capi.Ref{workers.Bootstrap, workers.Infrastructure} {
			needed := capi.CanPin(ref.Kind) || capi.HasFlags(ref.Kind)
			if kind := (schema.GroupKind{Group: ref.Group, Kind: ref.Kind}); needed && !slices.Contains(kinds, kind) {
				kinds = append(kinds, kind)
			}
		}
	}
	for _, kind := range kinds {
		consequence := "versions that they pin are not found"
		if capi.HasFlags(kind.Kind) {
			consequence = "their flags are unknown"
		}
		if kind.Kind == capi.SnapConfigKind {
			consequence += ", and the snaps of new workers are unknown"
		}
		if err := l.listOptional(ctx, kind, consequence); err != nil {
			return err
		}
	}
	return nil
}

// listOptional lists a kind if it is served, and notes the consequence if that is forbidden.
func (l *lister) listOptional(ctx context.Context, kind schema.GroupKind, consequence string) error {
	mapping, err := l.client.RESTMapper().RESTMapping(kind)
	if err == nil {
		err = l.list(ctx, mapping.GroupVersionKind)
	}
	switch {
	case apierrors.IsForbidden(err):
		l.notes = append(l.notes, fmt.Sprintf("you may not list %s objects, so %s", kind.Kind, consequence))
	case !meta.IsNoMatchError(err):
		return err
	}
	return nil
}

func (l *lister) list(ctx context.Context, kind schema.GroupVersionKind) error {
	const pageSize = 500
	for _, namespace := range l.namespaces {
		for next, more := "", true; more; more = next != "" {
			page := capi.List(kind)
			if err := l.client.List(ctx, page, client.InNamespace(namespace), client.Limit(pageSize), client.Continue(next)); err != nil {
				return fmt.Errorf("listing %s objects: %w", kind.Kind, err)
			}
			for i := range page.Items {
				l.objects = append(l.objects, &page.Items[i])
			}
			next = page.GetContinue()
		}
	}
	return nil
}

func isKind(o *unstructured.Unstructured, kind string) bool {
	return o.GroupVersionKind().GroupKind() == schema.GroupKind{Group: capi.Group, Kind: kind}
}

// controlPlaneKinds returns the kinds that the Clusters among the objects refer to.
func controlPlaneKinds(objects []*unstructured.Unstructured) []schema.GroupKind {
	var kinds []schema.GroupKind
	for _, o := range objects {
		if !isKind(o, "Cluster") {
			continue
		}
		ref := capi.ParseCluster(o).ControlPlaneRef
		if kind := (schema.GroupKind{Group: ref.Group, Kind: ref.Kind}); ref.Kind != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

const dumpCommand = "kubectl --context=… get clusters.cluster.x-k8s.io,machinedeployments,machinepools,machines,clusterclasses," +
	"<control plane, bootstrap and machine template resources> -A -o yaml"

// DumpSource is a source that reads a file or directory with the output of kubectl get.
func DumpSource(path string, stdin io.Reader) Source {
	label, name := path, strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	if path == Stdin {
		label = "standard input"
	}
	return Source{Label: label, Name: name, Read: func(context.Context) ([]*unstructured.Unstructured, []string, error) {
		var objects []*unstructured.Unstructured
		seen, reader := map[string]string{}, ManifestReader{Stdin: stdin}
		err := reader.Read(func(d Document) error {
			values, _ := d.Value.(map[string]any)
			o := &unstructured.Unstructured{Object: values}
			if o.GetKind() == "" || o.GetName() == "" {
				return fmt.Errorf("%s: not a Kubernetes object; it needs apiVersion, kind and metadata.name", d.Place)
			}
			key := fmt.Sprint(o.GroupVersionKind().GroupKind(), " ", o.GetNamespace(), "/", o.GetName())
			if before, twice := seen[key]; twice {
				return fmt.Errorf("%s: %s is also in %s; use one -f for each management cluster", d.Place, key, before)
			}
			seen[key], objects = d.Place, append(objects, o)
			return nil
		}, path)
		if err == nil && !slices.ContainsFunc(objects, func(o *unstructured.Unstructured) bool { return isKind(o, "Cluster") }) {
			err = errors.New("it has no Cluster API Cluster; create the file with: " + dumpCommand)
		}
		return objects, append(reader.Notes, missingKinds(objects)...), err
	}}
}

// missingKinds returns a note for each kind that the Clusters of a dump need and that it lacks.
func missingKinds(objects []*unstructured.Unstructured) []string {
	var notes []string
	for _, kind := range append(controlPlaneKinds(objects), schema.GroupKind{Group: capi.Group, Kind: "Machine"}) {
		if !hasKind(objects, kind) {
			notes = append(notes, fmt.Sprintf("it has no %s objects, so the inventory is incomplete; include them in: %s", kind.Kind, dumpCommand))
		}
	}
	return notes
}
