// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// writeOptions are the options of an update or patch. status is set for the status subresource.
type writeOptions struct {
	manager               string
	dryRun, force, status bool
}

// Create implements client.Writer.
func (c *Client) Create(_ context.Context, o client.Object, opts ...client.CreateOption) error {
	dryRun := len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0
	return c.Hooks.Write(Request{Verb: "creates", Object: o, DryRun: dryRun}, func(o client.Object) error {
		next, err := merged(o, nil)
		if err != nil {
			return err
		}
		return c.create(o, next, dryRun)
	})
}

func (c *Client) create(into, next client.Object, dryRun bool) error {
	if next.GetName() == "" && next.GetGenerateName() != "" {
		next.SetName(fmt.Sprintf("%s%05d", next.GetGenerateName(), *c.Storage.Revision))
	}
	switch {
	case next.GetName() == "":
		return invalid(next, field.Required(field.NewPath("metadata", "name"), "name or generateName is required"))
	case next.GetResourceVersion() != "":
		return errors.New("resourceVersion should not be set on objects to be created")
	case c.Storage.get(next) != nil:
		return apierrors.NewAlreadyExists(c.resourceOf(next), next.GetName())
	}
	next.SetDeletionTimestamp(nil)
	if c.hasStatus(next) {
		copyStatus(next, empty(next))
	}
	if !dryRun {
		c.Storage.Create(next)
	}
	return c.assign(into, clone(next))
}

// Delete implements client.Writer.
func (c *Client) Delete(ctx context.Context, o client.Object, opts ...client.DeleteOption) error {
	options := (&client.DeleteOptions{}).ApplyOptions(opts)
	must, dryRun := cmp.Or(options.Preconditions, &metav1.Preconditions{}), len(options.DryRun) > 0
	return c.Hooks.Write(Request{Verb: "deletes", Object: o, DryRun: dryRun}, func(o client.Object) error {
		now := c.Storage.get(o)
		switch {
		case now == nil:
			return apierrors.NewNotFound(c.resourceOf(o), o.GetName())
		case must.UID != nil && *must.UID != now.GetUID(), must.ResourceVersion != nil && *must.ResourceVersion != now.GetResourceVersion():
			return c.conflict(o, "precondition failed")
		}
		if err := c.Hooks.Admit(ctx, now, nil); err != nil || dryRun {
			return err
		}
		c.Storage.Delete(now)
		return nil
	})
}

// DeleteAllOf implements client.Writer.
func (c *Client) DeleteAllOf(ctx context.Context, kind client.Object, opts ...client.DeleteAllOfOption) error {
	options := (&client.DeleteAllOfOptions{}).ApplyOptions(opts)
	found, _, err := c.selected(kind, &options.ListOptions)
	for _, o := range found {
		err = errors.Join(err, client.IgnoreNotFound(c.Delete(ctx, o, &options.DeleteOptions)))
	}
	return err
}

// Update implements client.Writer.
func (c *Client) Update(ctx context.Context, o client.Object, opts ...client.UpdateOption) error {
	return c.update(ctx, o, (&client.UpdateOptions{}).ApplyOptions(opts), false)
}

func (c *Client) update(ctx context.Context, o client.Object, options *client.UpdateOptions, status bool) error {
	w := writeOptions{manager: options.FieldManager, dryRun: len(options.DryRun) > 0, status: status}
	return c.Hooks.Write(Request{Verb: "updates", Object: o, DryRun: w.dryRun}, func(o client.Object) error {
		return c.replace(ctx, o, w, func(now client.Object) (client.Object, error) {
			switch {
			case o.GetUID() != "" && o.GetUID() != now.GetUID():
				return nil, c.conflict(o, "precondition failed")
			case o.GetResourceVersion() == "" && !c.isCore(o):
				return nil, invalid(o, field.Required(field.NewPath("metadata", "resourceVersion"), "must be specified for an update"))
			}
			next, err := merged(o, nil)
			if err == nil {
				next, err = c.convert(next, now)
			}
			if err != nil {
				return nil, err
			}
			return c.tracked(now, next, w), nil
		})
	})
}

// isCore reports whether an object is in the core group, which accepts updates without a resourceVersion.
func (c *Client) isCore(o client.Object) bool {
	kind, err := c.GroupVersionKindFor(o)
	return err == nil && kind.Group == ""
}

// replace stores the next state of an object, unless its resourceVersion is stale.
func (c *Client) replace(ctx context.Context, into client.Object, w writeOptions, change func(client.Object) (client.Object, error)) error {
	now := c.Storage.get(into)
	if now == nil || w.status && !c.hasStatus(now) {
		return apierrors.NewNotFound(c.resourceOf(into), into.GetName())
	}
	next, err := change(now)
	switch {
	case err != nil:
		return err
	case next.GetResourceVersion() != "" && next.GetResourceVersion() != now.GetResourceVersion():
		return c.conflict(now, "the object has been modified")
	case w.status:
		next = withStatus(now, next)
	case c.hasStatus(now):
		copyStatus(next, now)
	}
	if err := keepMetadata(now, next); err != nil {
		return err
	}
	if err := c.Hooks.Admit(ctx, now, next); err != nil {
		return err
	}
	if !w.dryRun {
		c.Storage.Update(now, next)
	}
	return c.assign(into, clone(next))
}

// keepMetadata rejects or reverts changes of the metadata that the API server owns.
func keepMetadata(now, next client.Object) error {
	deleted := now.GetDeletionTimestamp()
	isNew := func(finalizer string) bool { return !slices.Contains(now.GetFinalizers(), finalizer) }
	switch {
	case next.GetUID() != "" && next.GetUID() != now.GetUID():
		return invalid(now, field.Invalid(field.NewPath("metadata", "uid"), next.GetUID(), "field is immutable"))
	case deleted == nil && next.GetDeletionTimestamp() != nil:
		return invalid(now, field.Invalid(field.NewPath("metadata", "deletionTimestamp"), next.GetDeletionTimestamp(), "field is immutable"))
	case deleted != nil && slices.ContainsFunc(next.GetFinalizers(), isNew):
		return invalid(now, field.Forbidden(field.NewPath("metadata", "finalizers"), "no new finalizers can be added if the object is being deleted"))
	}
	next.SetUID(now.GetUID())
	next.SetResourceVersion(now.GetResourceVersion())
	next.SetGeneration(now.GetGeneration())
	next.SetCreationTimestamp(now.GetCreationTimestamp())
	next.SetDeletionTimestamp(deleted)
	return nil
}
