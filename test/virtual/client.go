// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// hubServer is the name of the hub's API server. The API server of a management cluster is named after that cluster.
const hubServer = ""

var errKilled = errors.New("the process was killed")

// apiClient is a client of one API server. Methods that no controller uses are not implemented.
//
// It does not build on the fake client of controller-runtime, which test/fakeapi configures. That client serializes objects
// on every request, which is too slow for the property test, whereas this store is immutable and cheap to fork.
type apiClient struct {
	client.Client

	env    *Env
	server string
	// cache is read instead of the API server, if it is set.
	cache store
	// process is nil for clients that are not part of Windlass.
	process *Process
}

// connect returns an error if the client cannot reach its API server.
func (c *apiClient) connect() error {
	if c.process == nil {
		return nil
	}
	if c.process.BeforeCall(); c.process.killed {
		return errKilled
	}
	if why := c.env.members[c.server].Unreachable; why != "" {
		return errors.New(why)
	}
	return nil
}

func (c *apiClient) source() (store, error) {
	if c.cache != nil {
		return c.cache, nil
	}
	return c.env.objects, c.connect()
}

// assign gives an object the content of another one.
func assign(o client.Object, from runtime.Object) {
	if partial, is := o.(*metav1.PartialObjectMetadata); is {
		partial.ObjectMeta = meta.AsPartialObjectMetadata(from.(client.Object)).ObjectMeta
		return
	}
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(from).Elem())
}

func shared(o client.Object, unsafe *bool) runtime.Object {
	if unsafe != nil && *unsafe {
		return o
	}
	return o.DeepCopyObject()
}

func resourceOf(k key) schema.GroupResource { return schema.GroupResource{Resource: k.kind} }

// Get implements client.Reader.
func (c *apiClient) Get(_ context.Context, name client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	from, err := c.source()
	if err != nil {
		return err
	}
	k := key{c.server, kindOf(into), name.Namespace, name.Name}
	c.env.tasks.read(k)
	found := from.get(k)
	if found == nil {
		return apierrors.NewNotFound(resourceOf(k), k.name)
	}
	assign(into, shared(found, (&client.GetOptions{}).ApplyOptions(opts).UnsafeDisableDeepCopy))
	return nil
}

// List implements client.Reader.
func (c *apiClient) List(_ context.Context, into client.ObjectList, opts ...client.ListOption) error {
	from, err := c.source()
	if err != nil {
		return err
	}
	o := (&client.ListOptions{}).ApplyOptions(opts)
	list, values := key{server: c.server, kind: strings.TrimSuffix(kindOf(into), "List")}, indexValues(o)
	if len(values) > 0 {
		c.env.tasks.read(list.index(values[0]))
	} else {
		c.env.tasks.read(list)
	}
	_, partial := into.(*metav1.PartialObjectMetadataList)
	var found []runtime.Object
	for _, one := range from[list] {
		switch {
		case !matches(one, o, values):
		case partial:
			found = append(found, meta.AsPartialObjectMetadata(one))
		default:
			found = append(found, shared(one, o.UnsafeDisableDeepCopy))
		}
	}
	into.SetResourceVersion(strconv.Itoa(c.env.version))
	return meta.SetList(into, found)
}

func indexValues(o *client.ListOptions) []string {
	var values []string
	if o.FieldSelector != nil {
		for _, r := range o.FieldSelector.Requirements() {
			values = append(values, r.Value)
		}
	}
	if o.LabelSelector != nil {
		if name, found := o.LabelSelector.RequiresExactMatch(capi.ClusterNameLabel); found {
			values = append(values, name)
		}
	}
	return values
}

func matches(one client.Object, o *client.ListOptions, values []string) bool {
	missing := func(value string) bool { return !slices.Contains(indexed(one), value) }
	return (o.Namespace == "" || one.GetNamespace() == o.Namespace) && !slices.ContainsFunc(values, missing) &&
		(o.LabelSelector == nil || o.LabelSelector.Matches(labels.Set(one.GetLabels())))
}

// Scheme implements client.Client.
func (*apiClient) Scheme() *runtime.Scheme { return scheme() }

// GroupVersionKindFor implements client.Client.
func (*apiClient) GroupVersionKindFor(o runtime.Object) (schema.GroupVersionKind, error) {
	return apiutil.GVKForObject(o, scheme())
}

// RESTMapper maps the kinds that the hub looks up.
func (*apiClient) RESTMapper() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{templateKind.GroupVersion(), configKind.GroupVersion()})
	for _, kind := range bootstrapKinds {
		mapper.Add(configKind.GroupVersion().WithKind(kind), meta.RESTScopeNamespace)
	}
	mapper.Add(templateKind.GroupVersion().WithKind("AzureASOManagedMachinePool"), meta.RESTScopeNamespace)
	mapper.Add(templateKind, meta.RESTScopeNamespace)
	return mapper
}

var scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(errors.Join(fleetv1.AddToScheme(s), corev1.AddToScheme(s), admissionv1.AddToScheme(s)))
	return s
})
