// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"context"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
)

// checkTools applies the hub's checks to the objects that apply the connected clusters. It notes the settings that those need, and gives
// each cluster the status that it is going to have with them.
func (r *Connection) checkTools(ctx context.Context, found []located, declared map[string]model.Declaration) error {
	readers := map[*fleetv1.WorkloadCluster]*ApplierReader{}
	for _, l := range found {
		readers[l.cluster] = l.reader
	}
	byObject := map[*unstructured.Unstructured]*setting{}
	for i, c := range r.connected {
		wc, reader, repository := c.Cluster, readers[c.Cluster], declared[c.Cluster.Name].Repository.Spec
		tool, _, err := reader.preview(ctx, wc, repository, byObject)
		if err != nil {
			return err
		}
		for _, fix := range tool.Fixes() {
			o := reader.read[fix.Object]
			if !reader.hasFields(ctx, o, patchedFields(o, fix.Patch)) {
				continue // The tool is too old for the fix, so its cause stays a finding.
			}
			if byObject[o] == nil {
				byObject[o] = &setting{cluster: wc, reader: reader, object: o, patch: "{}"}
				r.settings = append(r.settings, byObject[o])
			}
			byObject[o].add(fix)
		}
		if wc.Status.GitOps.Read && len(r.settings) == 0 { // Only the hub knows whether its Secret has a signing key.
			continue
		}
		tool, meta, err := reader.preview(ctx, wc, repository, byObject)
		if err != nil {
			return err
		}
		r.connected[i].Cluster = wc.DeepCopy()
		r.connected[i].Cluster.Status.GitOps = tool.Status(meta)
	}
	return nil
}

// preview reads the tool of a cluster as if some of its objects had their settings.
func (r *ApplierReader) preview(
	ctx context.Context, wc *fleetv1.WorkloadCluster, repository fleetv1.ClusterRepositorySpec, settings map[*unstructured.Unstructured]*setting,
) (workload.Tool, capi.Meta, error) {
	get := func(ctx context.Context, namespace string, named capi.Ref) (*unstructured.Unstructured, error) {
		o, err := r.get(ctx, workload.ToolRef{Kind: named.Kind, Namespace: namespace, Name: named.Name})
		if s := settings[o]; s != nil {
			o = patched(o, s.patch)
		}
		return o, err
	}
	o, err := r.get(ctx, clusterRef(wc))
	if err != nil {
		return workload.Tool{}, capi.Meta{}, err
	}
	meta := capi.Meta{Namespace: o.GetNamespace(), Name: o.GetName(), Labels: o.GetLabels(), Annotations: o.GetAnnotations()}
	tool, err := workload.PreviewTool(ctx, get, capi.Cluster{Meta: meta, Class: wc.Status.ClusterClass}, repository)
	return tool, meta, err
}

// hasFields reports false if the CRD of an object lacks one of some fields. Such a field in Git would fail each sync. A user who may not
// read CRDs is assumed to have a supported version of the tool.
func (r *ApplierReader) hasFields(ctx context.Context, o *unstructured.Unstructured, fields []Field) bool {
	kind := o.GroupVersionKind()
	found, _ := r.get(ctx, workload.ToolRef{Kind: crdKind, Name: strings.ToLower(kind.Kind) + "s." + kind.Group})
	var crd apiextensionsv1.CustomResourceDefinition
	if found == nil || runtime.DefaultUnstructuredConverter.FromUnstructured(found.Object, &crd) != nil {
		return true
	}
	for _, version := range crd.Spec.Versions {
		if version.Name == kind.Version && version.Schema != nil && version.Schema.OpenAPIV3Schema != nil {
			return !slices.ContainsFunc(fields, func(f Field) bool { return rejects(*version.Schema.OpenAPIV3Schema, f.Path) })
		}
	}
	return true
}

func rejects(schema apiextensionsv1.JSONSchemaProps, path string) bool {
	for name := range strings.SplitSeq(path, ".") {
		child, found := schema.Properties[name]
		if !found {
			return schema.XPreserveUnknownFields == nil
		}
		schema = child
	}
	return false
}
