// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"errors"
	"slices"
	"sync"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// hubServer is the name of the hub's API server. The API server of a management cluster is named after that cluster.
const hubServer = ""

var errKilled = errors.New("the process was killed")

// hooks connect a client of one API server to its process, its cache and the judge.
type hooks struct {
	env    *Env
	server string
	// cache is read instead of the API server, if it is set.
	cache store
	// process is nil for clients that are not part of Windlass.
	process *Process
}

func newClient(h hooks) *fakeapi.Client {
	c := &fakeapi.Client{Storage: h.env.storage(h.server), Hooks: &h, Types: scheme(), Mapper: restMapper(), Indexes: indexes(), TrackSpecOnly: true}
	c.StatusKinds = []string{K8sdUpgradeKind.Kind}
	if h.process != nil {
		c.StatusKinds = statusKinds()
	}
	return c
}

// connect returns an error if the client cannot reach its API server.
func (c *hooks) connect() error {
	if c.process == nil {
		return nil
	}
	if c.process.BeforeCall(); c.process.killed {
		return errKilled
	}
	if why := c.env.members[c.server].Unreachable; why != "" && !c.process.isAgent {
		return errors.New(why)
	}
	return nil
}

// Read implements fakeapi.Hooks. It records the query, so that the running task notices a change of its result.
func (c *hooks) Read(q fakeapi.Query) (fakeapi.Sorted, int, error) {
	from := c.cache
	if from == nil {
		if c.process != nil && c.server != hubServer {
			c.env.Reads[q.Kind]++
		}
		if err := cmp.Or(c.connect(), c.authorizeRead(q)); err != nil {
			return nil, 0, err
		}
		from = c.env.objects
	}
	c.env.tasks.read(queried(c.server, q))
	return from[c.server][q.Kind], c.env.version, nil
}

func (c *hooks) authorizeRead(q fakeapi.Query) error {
	switch denial := c.env.denials[c.server]; {
	case c.process == nil:
	case denial.Reads && denial.Kind == q.Kind:
		return denial.errorFor(Write{Kind: q.Kind})
	case q.Options != nil:
		return c.env.members[c.server].authorize("lists", q.Kind, "")
	}
	return nil
}

// Write implements fakeapi.Hooks. It makes a write between two points at which a process can be killed.
func (c *hooks) Write(r fakeapi.Request, do func(client.Object) error) error {
	o, k := r.Object, keyOf(c.server, r.Object)
	if c.server == hubServer {
		c.env.writing.Lock() // the hub creates and deletes in parallel
		defer c.env.writing.Unlock()
	}
	if c.process == nil {
		return do(o)
	}
	write := Write{r.Verb, k.kind, k.name, string(r.Patch)}
	if err := cmp.Or(c.connect(), c.env.members[c.server].authorize(r.Verb, k.kind, k.name), c.env.denials[c.server].errorFor(write)); err != nil {
		return err
	}
	if changesSpec := r.Patch != nil || isMachineTemplate(k.kind); r.DryRun && changesSpec {
		return do(o)
	}
	return c.process.effect(r.Verb+" "+k.kind, k.name, func() error {
		if t, found := c.env.takeTimeout(c.server, write); found {
			sent := o.DeepCopyObject().(client.Object)
			return c.env.timeOut(t, func() { _ = c.env.judged(k, t.Delay > 0, func() error { return do(sent) }) })
		}
		err := c.env.judged(k, false, func() error { return do(o) })
		if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
			c.env.Conflicts++
		}
		return err
	})
}

// clusterAPIKinds are the kinds that the hub watches in management clusters.
var clusterAPIKinds = sync.OnceValue(func() (names []string) {
	for _, kind := range Kinds.All() {
		names = append(names, kind.Kind)
	}
	return names
})

// statusKinds are the kinds of Cluster API and k8sd, whose status Windlass cannot change by writing the object.
var statusKinds = sync.OnceValue(func() []string { return append(slices.Clone(clusterAPIKinds()), K8sdUpgradeKind.Kind) })

// restMapper maps the kinds that the hub and the CLI look up.
var restMapper = sync.OnceValue(func() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{
		templateKind.GroupVersion(), configKind.GroupVersion(), Kinds.Cluster.GroupVersion(), kustomizationKind.GroupVersion(), helmReleaseKind.GroupVersion(),
		sourceKind.GroupVersion(), applicationKind.GroupVersion(), valuesKind.GroupVersion(),
	})
	for _, kind := range []schema.GroupVersionKind{templateKind, Kinds.Cluster, Kinds.MachineDeployment, Kinds.MachineSet, classKind} {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	for _, kind := range toolKinds {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	mapper.Add(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "DaemonSet"}, meta.RESTScopeNamespace)
	mapper.Add(K8sdUpgradeKind, meta.RESTScopeRoot)
	return providerMapper{mapper}
})

// providerMapper also maps any kind of an infrastructure or bootstrap provider, and KubeadmControlPlane.
type providerMapper struct{ meta.RESTMapper }

// RESTMapping implements meta.RESTMapper.
func (m providerMapper) RESTMapping(gk schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if gk.Group != templateKind.Group && gk.Group != configKind.Group && gk.Kind != Kubeadm {
		return m.RESTMapper.RESTMapping(gk, versions...)
	}
	gvk := gk.WithVersion(templateKind.Version)
	resource, _ := meta.UnsafeGuessKindToResource(gvk)
	return &meta.RESTMapping{Resource: resource, GroupVersionKind: gvk, Scope: meta.RESTScopeNamespace}, nil
}

var scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(errors.Join(fleetv1.AddToScheme(s), corev1.AddToScheme(s), appsv1.AddToScheme(s), admissionv1.AddToScheme(s)))
	return s
})
