// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// Operator returns a user's client of the hub. Objects that it creates are validated and defaulted by their CRDs.
func (e *Env) Operator() client.WithWatch { return operator{newClient(hooks{env: e}), e} }

// Client returns a client of a management cluster that is not part of Windlass.
func (e *Env) Client(managementCluster string) client.Client {
	return newClient(hooks{env: e, server: managementCluster})
}

type operator struct {
	client.Client

	env *Env
}

// Watch sends no events. The watch of a single object returns when the hub has reacted to it.
func (c operator) Watch(_ context.Context, _ client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
	if (&client.ListOptions{}).ApplyOptions(opts).FieldSelector != nil {
		c.env.Run(2 * kube.WriteInterval)
	}
	return watch.NewFake(), nil
}

// List fails for kinds that the environment does not model, such as CRDs. A command that polls for its CheckRuns lets the hub work.
func (c operator) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	if _, err := c.GroupVersionKindFor(into); err != nil {
		return err
	}
	if _, is := into.(*fleetv1.CheckRunList); is && strings.HasPrefix(fmt.Sprint((&client.ListOptions{}).ApplyOptions(opts).LabelSelector), "fleet.windlass.dev/trial=") {
		c.env.Settle()
	}
	return c.Client.List(ctx, into, opts...)
}

// Get fails for the same kinds as List. The hub's Lease exists while a hub is running.
func (c operator) Get(ctx context.Context, name client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	if lease, is := into.(*coordinationv1.Lease); is {
		if c.env.Hub == nil {
			return apierrors.NewNotFound(coordinationv1.Resource("leases"), name.Name)
		}
		lease.Spec = coordinationv1.LeaseSpec{HolderIdentity: new(HubID), RenewTime: new(metav1.NewMicroTime(c.env.Clock.Now()))}
		return nil
	}
	if _, err := c.GroupVersionKindFor(into); err != nil {
		return err
	}
	return c.Client.Get(ctx, name, into, opts...)
}

// Create implements client.Writer.
func (c operator) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if review, is := o.(*authenticationv1.SelfSubjectReview); is {
		review.Status.UserInfo.Username = c.env.User
		return nil
	}
	if _, isSecret := o.(*corev1.Secret); isSecret { // It has no CRD to validate it.
		return c.Client.Create(ctx, o, opts...)
	}
	kind, err := c.GroupVersionKindFor(o)
	if err != nil {
		return err
	}
	o.GetObjectKind().SetGroupVersionKind(kind)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return err
	}
	errs, err := input.AdmitSchema(content)
	if err != nil || len(errs) > 0 {
		return fmt.Errorf("%w%w", err, apierrors.NewInvalid(kind.GroupKind(), o.GetName(), errs))
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, o); err != nil { // with the defaults
		return err
	}
	return c.Client.Create(ctx, o, opts...)
}

// Create creates objects in the fleet's namespace, as an operator does.
func (e *Env) Create(all ...client.Object) {
	e.t.Helper()
	for _, o := range all {
		o.SetNamespace(Namespace)
		e.must(e.Operator().Create(context.Background(), o))
	}
}

// Delete deletes an object on the hub.
func (e *Env) Delete(o client.Object) {
	e.t.Helper()
	e.must(e.Operator().Delete(context.Background(), o))
}

// List returns the objects of a kind on the hub. They must not be modified.
func List[P client.Object](e *Env) []P {
	var all []P
	for _, o := range e.objects[hubServer][reflect.TypeFor[P]().Elem().Name()] {
		all = append(all, o.(P))
	}
	return all
}

// Edit changes an object in the fleet's namespace.
func Edit[P client.Object](e *Env, name string, edit func(P)) {
	e.t.Helper()
	before := e.objects.get(key{hubServer, reflect.TypeFor[P]().Elem().Name(), Namespace, name})
	if before == nil {
		e.t.Fatalf("there is no %s %s", reflect.TypeFor[P](), name)
		return
	}
	after := before.DeepCopyObject().(P)
	edit(after)
	e.update(hubServer, before, after)
}

// authorPolicy is the admission policy that verifies the authors of actions, as far as the hub reads it.
func authorPolicy(installed time.Time) []client.Object {
	meta := metav1.ObjectMeta{Name: approval.AdmissionPolicy, CreationTimestamp: metav1.NewTime(installed)}
	rule := admissionv1.NamedRuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.OperationAll},
		APIGroups:  []string{fleetv1.GroupVersion.Group}, APIVersions: []string{fleetv1.GroupVersion.Version},
		Resources: []string{"*"},
	}
	p := &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: meta}
	p.Spec.MatchConstraints = &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{rule}}
	p.Spec.Validations = []admissionv1.Validation{{Expression: "object.spec.by == request.userInfo.username"}}
	b := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: meta}
	b.Spec.PolicyName = approval.AdmissionPolicy
	b.Spec.ValidationActions = []admissionv1.ValidationAction{admissionv1.Deny}
	return []client.Object{p, b}
}
