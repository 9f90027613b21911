// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// ErrCopyDiffers is wrapped by the error about another template with the name of a copy.
var ErrCopyDiffers = errors.New("exists with another spec than the hub would give it, or is being deleted")

// CreateCopy returns the name of a machine template with the spec of a copy, and creates that copy if there is none. Repeating it
// is safe.
func (m Member) CreateCopy(ctx context.Context, seen capi.Cluster, wanted *unstructured.Unstructured) (string, error) {
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return "", err
	}
	if err := m.MayWrite(); err != nil {
		return "", fmt.Errorf("creating %s %s: %w", wanted.GetKind(), wanted.GetName(), err)
	}
	return m.createCopy(ctx, wanted)
}

// TryCopy is a dry run of CreateCopy.
func (m Member) TryCopy(ctx context.Context, wanted *unstructured.Unstructured) error {
	_, err := m.createCopy(ctx, wanted, client.DryRunAll)
	return err
}

// createCopy prefers the original, whose remaining machines Cluster API then keeps.
func (m Member) createCopy(ctx context.Context, wanted *unstructured.Unstructured, options ...client.CreateOption) (string, error) {
	for _, name := range [...]string{nodeimage.Original(wanted), wanted.GetName()} {
		ref := capi.Ref{Group: wanted.GroupVersionKind().Group, Kind: wanted.GetKind(), Name: name}
		switch existing, err := m.Config(ctx, wanted.GetNamespace(), ref); {
		case err != nil:
			return "", err
		case existing == nil:
		case nodeimage.Equal(existing, wanted):
			return name, nil
		case name == wanted.GetName():
			return "", fmt.Errorf("%s %s/%s %w", ref.Kind, wanted.GetNamespace(), name, ErrCopyDiffers)
		}
	}
	switch err := m.Client.Create(ctx, wanted.DeepCopy(), append(options, client.FieldOwner(fieldOwner))...); {
	case apierrors.IsAlreadyExists(err): // An earlier request has arrived late.
		return "", fmt.Errorf("creating %s %s: %w", wanted.GetKind(), wanted.GetName(), ErrStale)
	case err != nil:
		return "", fmt.Errorf("creating %s %s: %w", wanted.GetKind(), wanted.GetName(), err)
	}
	return wanted.GetName(), nil
}

// DeleteCopies deletes the copies of one kind that the hub has created for a cluster, except those to keep and those that are in use.
func (m Member) DeleteCopies(ctx context.Context, seen capi.Cluster, kind schema.GroupVersionKind, keep func(*unstructured.Unstructured) bool) error {
	list := capi.List(kind)
	if err := m.Live.List(ctx, list, client.InNamespace(seen.Namespace), client.MatchingLabels{nodeimage.CopyLabel: seen.Name}); err != nil {
		return fmt.Errorf("listing %ss: %w", kind.Kind, err)
	}
	old := slices.DeleteFunc(list.Items, func(o unstructured.Unstructured) bool { return !nodeimage.IsCopy(&o) || keep(&o) })
	if len(old) == 0 {
		return nil
	}
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	used, err := m.usedNames(ctx, seen.Namespace)
	if err := cmp.Or(err, m.MayWrite()); err != nil {
		return err
	}
	for _, o := range old {
		if used[o.GetName()] {
			continue
		}
		if err := m.Client.Delete(ctx, &o, client.Preconditions{UID: new(o.GetUID())}); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("deleting %s %s: %w", kind.Kind, o.GetName(), err)
		}
	}
	return nil
}

// usedNames returns the strings in the specs of all control planes, MachineDeployments and MachineSets of a namespace. That covers the
// references of providers that keep them in fields of their own.
func (m Member) usedNames(ctx context.Context, namespace string) (map[string]bool, error) {
	used := map[string]bool{}
	pools := []schema.GroupVersionKind{m.Kinds.MachineDeployment, m.Kinds.MachineSet}
	for _, kind := range slices.Concat(pools, m.Kinds.ControlPlanes, m.Kinds.OtherControlPlanes) {
		list := capi.List(kind)
		if err := m.Live.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, fmt.Errorf("listing %ss: %w", kind.Kind, err)
		}
		for i := range list.Items {
			for _, l := range capi.Leaves(&list.Items[i], "spec") {
				used[l.Value] = true
			}
		}
	}
	return used, nil
}
