// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/fakeapi"
)

// Write is a request by Windlass to a management cluster.
type Write struct {
	// Verb is creates, updates, patches or deletes. Patch is the body of a patch.
	Verb, Kind, Name, Patch string
}

// WriteTimeout makes one write return HTTP 504.
type WriteTimeout struct {
	// Matches selects the write; nil selects the next one.
	Matches func(Write) bool
	// Delay is how long after the response the API server carries the write out, if its preconditions still hold. A fork loses such a write.
	Delay time.Duration
	// Dropped means that the write is never applied.
	Dropped bool
}

// TimeOutWrite adds a timeout for a future write to a management cluster. Dry runs are not affected.
func (e *Env) TimeOutWrite(managementCluster string, t WriteTimeout) {
	mc := e.members[managementCluster]
	mc.timeouts = append(slices.Clip(mc.timeouts), t)
	e.members[managementCluster] = mc
}

// ClearWriteTimeouts removes the timeouts that no write has matched yet, and returns their number.
func (e *Env) ClearWriteTimeouts(managementCluster string) int {
	mc := e.members[managementCluster]
	n := len(mc.timeouts)
	mc.timeouts = nil
	e.members[managementCluster] = mc
	return n
}

func (e *Env) takeTimeout(server string, w Write) (WriteTimeout, bool) {
	mc := e.members[server]
	i := slices.IndexFunc(mc.timeouts, func(t WriteTimeout) bool { return t.Matches == nil || t.Matches(w) })
	if i < 0 {
		return WriteTimeout{}, false
	}
	t := mc.timeouts[i]
	mc.timeouts = slices.Delete(slices.Clone(mc.timeouts), i, i+1)
	e.members[server] = mc
	return t, true
}

// timeOut simulates a write that returns a timeout to its client.
func (e *Env) timeOut(t WriteTimeout, do func()) error {
	switch {
	case t.Dropped:
	case t.Delay > 0:
		e.After(t.Delay, do)
	default:
		do()
	}
	return apierrors.NewTimeoutError("request did not complete within requested timeout - context deadline exceeded", 0)
}

// write makes a write between two points at which a process can be killed. do stores the response in its object.
func (c *apiClient) write(verb string, o client.Object, patch []byte, do func(key, client.Object) error) error {
	k := keyOf(c.server, o)
	if c.server == hubServer {
		c.env.writing.Lock() // the hub creates and deletes in parallel
		defer c.env.writing.Unlock()
	}
	if c.process == nil {
		return do(k, o)
	}
	if err := c.connect(); err != nil {
		return err
	}
	return c.process.effect(verb+" "+k.kind, k.name, func() error {
		if t, found := c.env.takeTimeout(c.server, Write{verb, k.kind, k.name, string(patch)}); found {
			sent := o.DeepCopyObject().(client.Object)
			return c.env.timeOut(t, func() { _ = c.env.judged(k, t.Delay > 0, func() error { return do(k, sent) }) })
		}
		err := c.env.judged(k, false, func() error { return do(k, o) })
		if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
			c.env.Conflicts++
		}
		return err
	})
}

// Create implements client.Writer.
func (c *apiClient) Create(_ context.Context, o client.Object, opts ...client.CreateOption) error {
	return c.write("creates", o, nil, func(k key, o client.Object) error {
		if c.env.objects.get(k) != nil {
			return apierrors.NewAlreadyExists(resourceOf(k), k.name)
		}
		next, err := merged(o, nil)
		if err != nil || len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0 {
			return err
		}
		c.env.create(c.server, next)
		assign(o, next.DeepCopyObject())
		return nil
	})
}

// Delete implements client.Writer.
func (c *apiClient) Delete(ctx context.Context, o client.Object, opts ...client.DeleteOption) error {
	return c.write("deletes", o, nil, func(k key, _ client.Object) error {
		options := (&client.DeleteOptions{}).ApplyOptions(opts)
		must := cmp.Or(options.Preconditions, &metav1.Preconditions{})
		now := c.env.objects.get(k)
		switch {
		case now == nil:
			return apierrors.NewNotFound(resourceOf(k), k.name)
		case must.UID != nil && *must.UID != now.GetUID(), must.ResourceVersion != nil && *must.ResourceVersion != now.GetResourceVersion():
			return apierrors.NewConflict(resourceOf(k), k.name, errors.New("precondition failed"))
		}
		if err := c.admit(ctx, now, nil); err != nil || len(options.DryRun) > 0 {
			return err
		}
		c.env.delete(c.server, now)
		return nil
	})
}

// Update implements client.Writer.
func (c *apiClient) Update(ctx context.Context, o client.Object, _ ...client.UpdateOption) error {
	return c.write("updates", o, nil, func(k key, o client.Object) error {
		return c.replace(ctx, k, o, false, func(client.Object) (client.Object, error) { return merged(o, nil) })
	})
}

// Patch implements client.Writer.
func (c *apiClient) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	options := (&client.PatchOptions{}).ApplyOptions(opts)
	body, err := p.Data(o)
	if err != nil {
		return err
	}
	do := func(k key, o client.Object) error {
		return c.replace(ctx, k, o, len(options.DryRun) > 0, func(now client.Object) (client.Object, error) {
			return patched(now, p.Type(), body, options.FieldManager)
		})
	}
	if len(options.DryRun) > 0 {
		if err := c.connect(); err != nil {
			return err
		}
		return do(keyOf(c.server, o), o)
	}
	return c.write("patches", o, body, do)
}

// Status implements client.StatusClient.
func (c *apiClient) Status() client.SubResourceWriter { return statusWriter{c: c} }

type statusWriter struct {
	client.SubResourceWriter

	c *apiClient
}

// Patch implements client.SubResourceWriter.
func (w statusWriter) Patch(ctx context.Context, o client.Object, p client.Patch, _ ...client.SubResourcePatchOption) error {
	return w.c.Patch(ctx, o, p)
}

// replace stores the next state of an object, unless its resourceVersion is stale.
func (c *apiClient) replace(ctx context.Context, k key, into client.Object, dryRun bool, change func(client.Object) (client.Object, error)) error {
	now := c.env.objects.get(k)
	if now == nil {
		return apierrors.NewNotFound(resourceOf(k), k.name)
	}
	next, err := change(now)
	if err != nil {
		return err
	}
	if next.GetResourceVersion() != now.GetResourceVersion() || next.GetUID() != now.GetUID() {
		return apierrors.NewConflict(resourceOf(k), k.name, errors.New("the object has been modified"))
	}
	if err := c.admit(ctx, now, next); err != nil {
		return err
	}
	if !dryRun {
		c.env.update(c.server, now, next)
	}
	assign(into, next.DeepCopyObject())
	return nil
}

func patched(now client.Object, kind types.PatchType, body []byte, manager string) (client.Object, error) {
	if kind == types.JSONPatchType {
		return jsonPatched(now, body)
	}
	change := map[string]any{}
	if err := utiljson.Unmarshal(body, &change); err != nil {
		return nil, err
	}
	gvk := now.GetObjectKind().GroupVersionKind()
	if kind == types.ApplyPatchType {
		next, err := managedfieldstest.NewFakeFieldManager(fakeapi.TypeConverter(), gvk).
			Apply(now.DeepCopyObject(), &unstructured.Unstructured{Object: change}, manager, true)
		o, _ := next.(client.Object)
		return o, err
	}
	next, err := merged(now, change)
	if err == nil && slices.Equal(next.GetManagedFields(), []metav1.ManagedFieldsEntry{{}}) {
		next.SetManagedFields(nil)
		return next, nil
	}
	if _, changesSpec := change["spec"]; err != nil || !changesSpec || len(now.GetManagedFields()) == 0 {
		return next, err
	}
	return managedfieldstest.NewFakeFieldManager(fakeapi.TypeConverter(), gvk).UpdateNoErrors(now.DeepCopyObject(), next, manager).(client.Object), nil
}

func jsonPatched(now client.Object, body []byte) (client.Object, error) {
	patch, err := jsonpatch.DecodePatch(body)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(now)
	if err != nil {
		return nil, err
	}
	if text, err = patch.Apply(text); err != nil {
		return nil, apierrors.NewInvalid(schema.GroupKind{Kind: kindOf(now)}, now.GetName(), field.ErrorList{field.InternalError(nil, err)})
	}
	next := empty(now)
	return next, json.Unmarshal(text, next)
}

func empty(like client.Object) client.Object {
	return reflect.New(reflect.TypeOf(like).Elem()).Interface().(client.Object)
}

// merged returns a copy of an object with a merge patch applied, with the precision of JSON.
func merged(o client.Object, change map[string]any) (client.Object, error) {
	if u, is := o.(*unstructured.Unstructured); is {
		u = u.DeepCopy()
		merge(u.Object, change)
		return u, nil
	}
	all, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	merge(all, change)
	next := empty(o)
	return next, runtime.DefaultUnstructuredConverter.FromUnstructured(all, next)
}

func merge(into, change map[string]any) {
	for key, value := range change {
		inner, isMap := value.(map[string]any)
		switch {
		case value == nil:
			delete(into, key)
		case isMap:
			if _, wasMap := into[key].(map[string]any); !wasMap {
				into[key] = map[string]any{}
			}
			merge(into[key].(map[string]any), inner)
		default:
			into[key] = value
		}
	}
}

func (e *Env) create(server string, o client.Object) {
	k := keyOf(server, o)
	e.incarnations[k]++
	o.SetUID(cmp.Or(o.GetUID(), types.UID(fmt.Sprintf("%s-%s-%d", k.kind, k.name, e.incarnations[k]))))
	o.SetGeneration(1)
	if created := o.GetCreationTimestamp(); created.IsZero() {
		o.SetCreationTimestamp(metav1.NewTime(e.Clock.Now().Truncate(time.Second)))
	}
	e.judgeCreation(k, o)
	e.put(k, o)
}

// update stores an object if it has changed.
func (e *Env) update(server string, before, after client.Object) {
	switch {
	case after.GetDeletionTimestamp() != nil && len(after.GetFinalizers()) == 0:
		e.put(keyOf(server, before), nil)
		return
	case reflect.DeepEqual(before, after):
		return
	case !reflect.DeepEqual(specOf(before), specOf(after)):
		after.SetGeneration(before.GetGeneration() + 1)
	}
	e.put(keyOf(server, before), after)
}

func (e *Env) delete(server string, o client.Object) {
	if o.GetDeletionTimestamp() == nil {
		next := o.DeepCopyObject().(client.Object)
		next.SetDeletionTimestamp(new(metav1.NewTime(e.Clock.Now().Truncate(time.Second))))
		e.update(server, o, next)
	}
}

func specOf(o client.Object) any {
	if u, is := o.(*unstructured.Unstructured); is {
		return u.Object["spec"]
	}
	if spec := reflect.ValueOf(o).Elem().FieldByName("Spec"); spec.IsValid() {
		return spec.Interface()
	}
	return nil
}
