// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// MissingTemplate describes the first machine template that a node group cannot switch to, and the fix. It returns
// an empty string if all exist. Cluster API accepts the name of a missing template, and then creates no machine.
func (m Member) MissingTemplate(ctx context.Context, groups []NodeGroup) (string, error) {
	for _, o := range groups {
		t := o.Template
		if t.Name == "" {
			continue
		}
		if len(t.Field) == 0 {
			return fmt.Sprintf("%s %s has no machine template reference to change: remove it from target.clusterAPI.templates",
				o.GVK.Kind, o.Key()), nil
		}
		key := types.NamespacedName{Namespace: o.Namespace, Name: t.Name}
		mapping, err := m.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: t.Group, Kind: t.Kind})
		if err == nil {
			err = m.Live.Get(ctx, key, capi.Object(mapping.GroupVersionKind))
		}
		switch {
		case apierrors.IsNotFound(err):
			return fmt.Sprintf("%s %s, the machine template for %s, does not exist: create it, or change target.clusterAPI.templates", t.Kind, key, o.Name), nil
		case apierrors.IsForbidden(err):
			return fmt.Sprintf("the hub is not allowed to check whether %s %s exists: %v", t.Kind, key, err), nil
		case err != nil:
			return "", fmt.Errorf("checking whether %s %s exists: %w", t.Kind, key, err)
		}
	}
	return "", nil
}

// Config reads a bootstrap config or an infrastructure object. It returns nil if the object or its kind does not exist.
func (m Member) Config(ctx context.Context, namespace string, ref capi.Ref) (*unstructured.Unstructured, error) {
	var o *unstructured.Unstructured
	mapping, err := m.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: ref.Group, Kind: ref.Kind})
	if err == nil {
		o = capi.Object(mapping.GroupVersionKind)
		err = m.Live.Get(ctx, types.NamespacedName{Namespace: namespace, Name: ref.Name}, o)
	}
	switch {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, nil //nolint:nilnil // it does not exist
	case err != nil:
		return nil, fmt.Errorf("reading %s/%s: %w", ref.Kind, ref.Name, err)
	}
	return o, nil
}

// Facts reads an object like Config, and summarizes it. A missing permission is no error.
func (m Member) Facts(ctx context.Context, namespace string, ref capi.Ref, named []fleetv1.TemplateImage) (nodeimage.Facts, error) {
	switch o, err := m.Config(ctx, namespace, ref); {
	case apierrors.IsForbidden(err):
		return nodeimage.Facts{Unread: true}, nil
	case err != nil:
		return nodeimage.Facts{Unread: true}, err
	default:
		return nodeimage.Read(o, named), nil
	}
}

// withTemplate adds the name of a machine template to a patch of a node group's spec.
func withTemplate(spec object, t capi.Template) object {
	if t.Name != "" {
		_ = unstructured.SetNestedField(object{"spec": spec}, t.Name, append(slices.Clone(t.Field), "name")...)
	}
	return spec
}
