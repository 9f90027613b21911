// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// The code in appliers*.go reads the objects of Flux and Argo CD that apply a cluster, with the user's credentials. The hub reads
// the same objects to check their settings, but keeps none of the values that are needed to render a checkout. No Secret is read.

const (
	helmRelease       = "HelmRelease"
	kustomization     = "Kustomization"
	gitRepositoryKind = "GitRepository"
	applicationKind   = "Application"
	configMap         = "ConfigMap"
	clusterKind       = "Cluster"
	crdKind           = "CustomResourceDefinition"

	longestChain = 8
)

var groups = map[string]string{
	helmRelease: "helm.toolkit.fluxcd.io", kustomization: "kustomize.toolkit.fluxcd.io", gitRepositoryKind: "source.toolkit.fluxcd.io",
	applicationKind: "argoproj.io", configMap: "", clusterKind: capi.Group, crdKind: "apiextensions.k8s.io",
}

// errOtherCluster means that the client is not for the management cluster of a WorkloadCluster.
var errOtherCluster = errors.New("it does not have this Cluster")

// Applier is a Kustomization, a HelmRelease or an Application.
type Applier struct {
	Object *unstructured.Unstructured
	// Origins is empty if it reads no Git repository itself, as with a chart from a registry.
	Origins []Origin
	// Known has the GitRepositories and ConfigMaps to which it refers.
	Known []*unstructured.Unstructured
	// hasValues means that its own manifest can contain the version of a cluster.
	hasValues bool
}

func (a Applier) String() string { return refOf(a.Object).String() }

// applierOf is zero for an object whose labels and annotations name no tool.
func applierOf(o *unstructured.Unstructured) workload.ToolRef {
	return workload.ToolRefOf(o.GetLabels(), o.GetAnnotations())
}

func refOf(o *unstructured.Unstructured) workload.ToolRef {
	return workload.ToolRef{Kind: o.GetKind(), Namespace: o.GetNamespace(), Name: o.GetName()}
}

func clusterRef(wc *fleetv1.WorkloadCluster) workload.ToolRef {
	return workload.ToolRef{Kind: clusterKind, Namespace: wc.Spec.Cluster.Namespace, Name: wc.Spec.Cluster.Name}
}

// ApplierReader reads one management cluster, and each object only once.
type ApplierReader struct {
	Client client.Client

	read map[workload.ToolRef]*unstructured.Unstructured
}

// Chain starts with the object that applies a cluster. While an object has values of its own, such as postBuild, the one that
// applies it follows. The chain is empty if the first object does not exist, as when Argo CD runs in another cluster.
func (r *ApplierReader) Chain(ctx context.Context, wc *fleetv1.WorkloadCluster) ([]Applier, error) {
	o, err := r.get(ctx, clusterRef(wc))
	if err != nil {
		return nil, err
	}
	if o == nil || o.GetUID() != wc.Spec.Cluster.UID {
		return nil, errOtherCluster
	}
	return r.chainOf(ctx, o)
}

func (r *ApplierReader) chainOf(ctx context.Context, o *unstructured.Unstructured) (chain []Applier, err error) {
	for len(chain) < longestChain {
		o, err = r.get(ctx, applierOf(o))
		if o == nil || slices.ContainsFunc(chain, func(a Applier) bool { return a.Object == o }) { // Flux applies its own Kustomization.
			return chain, err
		}
		a, err := r.applier(ctx, o)
		if err != nil {
			return nil, err
		}
		chain = append(chain, a)
		if !a.hasValues {
			break
		}
	}
	return chain, nil
}

// spec has the fields of all three kinds. present is one whose content does not matter.
type (
	present struct{}
	spec    struct {
		SourceRef workload.ToolRef `json:"sourceRef"`
		Chart     struct {
			Spec struct {
				SourceRef workload.ToolRef `json:"sourceRef"`
			} `json:"spec"`
		} `json:"chart"`
		ValuesFrom []workload.ToolRef `json:"valuesFrom"`
		PostBuild  *struct {
			SubstituteFrom []workload.ToolRef `json:"substituteFrom"`
		} `json:"postBuild"`
		Patches []present           `json:"patches"`
		Source  *applicationSource  `json:"source"`
		Sources []applicationSource `json:"sources"`
	}
)

func (r *ApplierReader) applier(ctx context.Context, o *unstructured.Unstructured) (Applier, error) {
	a := Applier{Object: o}
	var typed struct {
		Spec spec `json:"spec"`
	}
	data, _ := o.MarshalJSON() // It was decoded from JSON.
	if err := json.Unmarshal(data, &typed); err != nil {
		return a, fmt.Errorf("decoding %s: %w", a, err)
	}
	s := typed.Spec
	a.hasValues = o.GetKind() == helmRelease || s.PostBuild != nil || len(s.Patches) > 0
	for _, source := range s.applicationSources() {
		a.hasValues = a.hasValues || source.Helm != nil || source.Kustomize != nil
		if source.Chart == "" {
			a.Origins = append(a.Origins, source.origin())
		}
	}
	for _, named := range s.references() {
		named.Namespace = cmp.Or(named.Namespace, o.GetNamespace())
		known, err := r.get(ctx, named)
		if err != nil {
			return a, err
		}
		if known == nil {
			continue
		}
		a.Known = append(a.Known, known)
		if named.Kind == gitRepositoryKind {
			a.Origins = append(a.Origins, fluxOrigin(known))
		}
	}
	return a, nil
}

func (s spec) applicationSources() []applicationSource {
	if len(s.Sources) == 0 && s.Source != nil {
		return []applicationSource{*s.Source}
	}
	return s.Sources
}

// references returns the GitRepositories and ConfigMaps that a Flux object names.
func (s spec) references() []workload.ToolRef {
	all := append([]workload.ToolRef{s.SourceRef, s.Chart.Spec.SourceRef}, s.ValuesFrom...)
	if s.PostBuild != nil {
		all = append(all, s.PostBuild.SubstituteFrom...)
	}
	return slices.DeleteFunc(all, func(r workload.ToolRef) bool { return r.Kind != gitRepositoryKind && r.Kind != configMap })
}

// get returns nil if the object or its kind does not exist.
func (r *ApplierReader) get(ctx context.Context, named workload.ToolRef) (*unstructured.Unstructured, error) {
	if o, found := r.read[named]; found || named.Name == "" {
		return o, nil
	}
	o := &unstructured.Unstructured{}
	mapping, err := r.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: groups[named.Kind], Kind: named.Kind})
	if err == nil {
		o.SetGroupVersionKind(mapping.GroupVersionKind)
		err = r.Client.Get(ctx, client.ObjectKey{Namespace: named.Namespace, Name: named.Name}, o)
	}
	switch {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		o = nil
	case err != nil:
		return nil, fmt.Errorf("reading %s: %w", named, err)
	}
	if r.read == nil {
		r.read = map[workload.ToolRef]*unstructured.Unstructured{}
	}
	r.read[named] = o
	return o, nil
}

func text(o *unstructured.Unstructured, path ...string) string {
	value, _, _ := unstructured.NestedString(o.Object, path...)
	return value
}
