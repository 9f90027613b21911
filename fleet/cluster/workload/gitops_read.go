// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// maxObjects limits a chain, and the ConfigMaps that are read for one HelmRelease.
const maxObjects = 8

// Getter returns an object of a management cluster, or nil if it or its kind does not exist.
type Getter func(ctx context.Context, namespace string, ref capi.Ref) (*unstructured.Unstructured, error)

// object also returns nil if the hub may not read it.
func (get Getter) object(ctx context.Context, ref ToolRef) (u *unstructured.Unstructured, forbidden bool, err error) {
	if ref.isReadable() {
		u, err = get(ctx, ref.Namespace, capi.Ref{Group: groups[ref.Kind], Kind: ref.Kind, Name: ref.Name})
	}
	if apierrors.IsForbidden(err) {
		return nil, true, nil
	}
	return u, false, err
}

// ReadTool follows the way of a commit backward, from a Cluster to the branch of a ClusterRepository. It ends early at an object that is
// missing, or that the hub may not read.
func ReadTool(ctx context.Context, get Getter, cluster capi.Cluster, hub client.Reader, repository client.ObjectKey) (Tool, error) {
	if !ToolRefOf(cluster.Labels, cluster.Annotations).isReadable() {
		return Tool{}, nil
	}
	repo := &fleetv1.ClusterRepository{}
	if err := hub.Get(ctx, repository, repo); client.IgnoreNotFound(err) != nil {
		return Tool{}, err
	}
	t, err := PreviewTool(ctx, get, cluster, repo.Spec)
	if err == nil && slices.ContainsFunc(t.chain, object.verifiesCommits) {
		t.unsigned, err = lacksSigningKey(ctx, hub, repo)
	}
	if err != nil {
		return Tool{}, err
	}
	return t, nil
}

// PreviewTool is ReadTool for a ClusterRepository that no hub has yet, and so no Secret.
func PreviewTool(ctx context.Context, get Getter, cluster capi.Cluster, repository fleetv1.ClusterRepositorySpec) (Tool, error) {
	t := Tool{repository: repository}
	err := t.follow(ctx, get, ToolRefOf(cluster.Labels, cluster.Annotations))
	if err == nil {
		t.clientSide, err = t.readClientSide(ctx, get, cluster)
	}
	return t, err
}

// follow adds the objects from ref to the first source. If that is not the branch, the marked values may be in the manifest of its
// Kustomization or Application, so the parents of that are added too, provided that they lead to the branch.
func (t *Tool) follow(ctx context.Context, get Getter, ref ToolRef) error {
	var parent ToolRef
	for ref != (ToolRef{}) && len(t.chain) < maxObjects && !slices.ContainsFunc(t.chain, func(o object) bool { return o.ref == ref }) {
		u, forbidden, err := get.object(ctx, ref)
		if err != nil {
			return err
		}
		if forbidden {
			t.forbidden = ref
		}
		if u == nil {
			t.unread = ref
			break
		}
		o, err := decode(ref, u)
		if err == nil {
			o.values, err = readValues(ctx, get, o)
		}
		if err == nil {
			o.keepsOwnChart, err = t.keepsOwnChart(ctx, get, o)
		}
		if err != nil {
			return fmt.Errorf("reading %s: %w", ref, err)
		}
		if o.overridesSource() {
			parent = o.parent
		}
		t.chain = append(t.chain, o)
		ref = o.next()
	}
	if parent == (ToolRef{}) || t.reachesBranch() {
		return nil
	}
	longer := Tool{chain: slices.Clip(t.chain), repository: t.repository}
	err := longer.follow(ctx, get, parent)
	if longer.reachesBranch() {
		*t = longer
	}
	return err
}

// next returns the object from which this one gets a commit; zero for a source.
func (o object) next() ToolRef {
	for _, v := range o.values {
		if v.parent != (ToolRef{}) {
			return v.parent
		}
	}
	if o.ref.Kind == helmRelease {
		return o.parent
	}
	source := o.Spec.SourceRef
	if source.Name != "" {
		source.Namespace = cmp.Or(source.Namespace, o.ref.Namespace)
	}
	return source
}

// valuesSource is a ConfigMap in spec.valuesFrom.
type valuesSource struct {
	ref, parent ToolRef
	// prompt means that a change triggers the HelmRelease.
	read, prompt bool
}

var (
	// markerComment is part of the data of a ConfigMap, so it reaches the management cluster.
	markerComment = regexp.MustCompile(`#\s*windlass:`)
	// generatedName ends with Kustomize's hash of the content, so that a change also edits the HelmRelease.
	generatedName = regexp.MustCompile(`-[2456789bcdfghkmt]{10}$`)
)

const watchLabel = "reconcile.fluxcd.io/watch"

func readValues(ctx context.Context, get Getter, release object) (all []valuesSource, err error) {
	refs := slices.DeleteFunc(slices.Clone(release.Spec.ValuesFrom), func(r ToolRef) bool { return r.Kind != configMap || generatedName.MatchString(r.Name) })
	for _, ref := range refs[:min(len(refs), maxObjects)] {
		ref.Namespace = release.ref.Namespace
		u, _, err := get.object(ctx, ref)
		if err != nil {
			return nil, err
		}
		if u == nil {
			all = append(all, valuesSource{ref: ref})
			continue
		}
		data, _, _ := unstructured.NestedStringMap(u.Object, "data")
		if slices.ContainsFunc(slices.Collect(maps.Values(data)), markerComment.MatchString) {
			all = append(all, valuesSource{ref: ref, parent: ToolRefOf(u.GetLabels(), u.GetAnnotations()), read: true, prompt: u.GetLabels()[watchLabel] == "Enabled"})
		}
	}
	return all, nil
}

// readClientSide reports whether a Cluster with a ClusterClass is applied on the client side.
func (t Tool) readClientSide(ctx context.Context, get Getter, cluster capi.Cluster) (bool, error) {
	if cluster.Class == "" || len(t.chain) == 0 {
		return false, nil
	}
	switch o := t.chain[0]; {
	case o.ref.Kind == application:
		return !o.syncsServerSide(cluster.Meta), nil
	case o.ref.Kind != helmRelease, o.Spec.Upgrade.ServerSideApply == "enabled":
		return false, nil
	case o.Spec.Upgrade.ServerSideApply == "disabled":
		return true, nil
	}
	// Helm keeps the method of the previous release. The hub's cache lacks the managed fields that show it.
	u, err := get(ctx, cluster.Namespace, capi.Ref{Group: capi.Group, Kind: "Cluster", Name: cluster.Name})
	if u == nil {
		return false, err
	}
	used := map[metav1.ManagedFieldsOperationType]bool{}
	for _, entry := range u.GetManagedFields() {
		if entry.Manager == "helm-controller" || entry.Manager == "helm" {
			used[entry.Operation] = true
		}
	}
	return used[metav1.ManagedFieldsOperationUpdate] && !used[metav1.ManagedFieldsOperationApply], nil
}

// lacksSigningKey is false for a Secret that the hub cannot use, which the fetch reports.
func lacksSigningKey(ctx context.Context, hub client.Reader, repo *fleetv1.ClusterRepository) (bool, error) {
	if repo.Spec.SecretRef.Name == "" { // The ClusterRepository was deleted.
		return false, nil
	}
	secret := &corev1.Secret{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: repo.Namespace, Name: repo.Spec.SecretRef.Name}, secret)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return false, nil
	}
	_, signs := secret.Data["signingKey"]
	return !signs && secret.Labels[fleetv1.CredentialLabel] == "true", err
}
