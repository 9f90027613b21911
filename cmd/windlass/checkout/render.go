// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

const (
	// maxDepth and maxSources end a chain of sources that generate each other.
	maxDepth   = 10
	maxSources = 10_000
	// keptBuilds is how many builds of one source are cached beside the first, which usually is that of the unchanged files.
	keptBuilds = 3
)

// Render returns the objects of a source, with the files in replaced instead of those of the checkout. The error is a *RenderError.
func (c *Checkout) Render(source Source, replaced map[string][]byte) (Rendering, error) {
	r := &rendering{view: c.view(replaced), objects: map[ObjectID]*unstructured.Unstructured{}, started: map[string]bool{}}
	r.view.focus = source.focus
	r.result.charts = map[string]workload.ChartSpec{}
	for _, known := range source.Known {
		r.objects[idOf(known)] = known
	}
	source.Path = clean(source.Path)
	source.Name = cmp.Or(source.Name, source.Path)
	if failure := r.render(nested{Source: source}); failure != nil {
		return Rendering{}, failure
	}
	for len(r.queue) > 0 {
		// One source can render the ConfigMap that another reads, so those that lack an input go last.
		i := max(0, slices.IndexFunc(r.queue, func(n nested) bool { return r.hasInputs(n.Source) }))
		next := r.queue[i]
		r.queue = slices.Delete(r.queue, i, i+1)
		if failure := r.render(next); failure != nil {
			r.result.Failures = append(r.result.Failures, failure)
		}
	}
	slices.Sort(r.result.Files)
	slices.Sort(r.result.Missing)
	r.result.Files = slices.Compact(r.result.Files)
	r.result.Missing = slices.Compact(r.result.Missing)
	return r.result, nil
}

// rendering is one call of Render.
type rendering struct {
	view    *view
	queue   []nested
	started map[string]bool
	// objects has what references can name.
	objects map[ObjectID]*unstructured.Unstructured
	result  Rendering
}

// nested is a source with the names of those that have led to it.
type nested struct {
	Source
	parents []string
}

// render adds the objects of one source to the result, and queues the sources among them.
func (r *rendering) render(n nested) *RenderError {
	if len(n.parents) > maxDepth || len(r.started) > maxSources {
		return failureOf(n.Name, unsupported("too many sources lead to it"))
	}
	repository, err := r.inCheckout(n)
	if err != nil {
		return failureOf(n.Name, err)
	}
	in := r.inputsOf(n.Source, repository)
	key, err := json.Marshal(in)
	if err != nil {
		return failureOf(n.Name, err)
	}
	if r.started[string(key)] {
		return nil
	}
	r.started[string(key)] = true
	b := r.view.cached(r.view.focus.id+string(key), in)
	r.result.Files = slices.AppendSeq(r.result.Files, maps.Keys(b.seen))
	r.result.Missing = append(r.result.Missing, b.missing...)
	if b.failure != nil {
		return b.failure
	}

	sources, failures := r.sourcesAmong(b)
	// A bootstrapped directory has the Kustomization that applies it, which knows better how.
	if i := slices.IndexFunc(sources, func(s Source) bool { return s.Path == n.Path && s.Tool != "" }); i >= 0 && n.Tool == "" {
		return r.render(nested{Source: sources[i], parents: n.parents})
	}
	if n.chart.Chart != "" {
		r.result.charts[n.Name] = n.chart
	}
	r.result.Objects = append(r.result.Objects, b.objects...)
	r.result.Failures = append(r.result.Failures, failures...)
	parents := append(slices.Clone(n.parents), n.Name)
	for _, source := range sources {
		if !slices.Contains(parents, source.Name) {
			r.queue = append(r.queue, nested{Source: source, parents: parents})
		}
	}
	return nil
}

func (r *rendering) sourcesAmong(b *build) (sources []Source, failures []*RenderError) {
	sources = slices.Clone(b.below)
	for _, object := range b.objects {
		r.objects[object.ID()] = object.Unstructured
		found, err := r.view.SourcesOf(object.Unstructured)
		if err != nil {
			failures = append(failures, failureOf(object.ID().String(), err))
		}
		sources = append(sources, found...)
	}
	return sources, failures
}

// inCheckout returns the settings of a source's GitRepository, or an error if its files are elsewhere.
func (r *rendering) inCheckout(n nested) (repository gitRepositorySettings, err error) {
	if o := r.objects[n.repository]; o != nil {
		repository, err = decodeSpec[gitRepositorySettings](o)
	}
	probe := r.view.fresh()
	switch exists, _ := probe.stat(n.Path); {
	case r.view.isOther(repository.URL):
		return repository, unsupported("its files are in another repository")
	case err != nil:
		return repository, unsupported("%v", failureOf(n.repository.String(), err))
	case exists:
		return repository, nil
	case probe.refusal != nil:
		return repository, probe.refusal
	}
	return repository, unsupported("%s is not in the checkout", n.Path)
}

func failureOf(source string, err error) *RenderError {
	if failure, is := errors.AsType[*RenderError](err); is {
		return &RenderError{Source: source, Broken: failure.Broken, Cause: failure.Cause}
	}
	return &RenderError{Source: source, Broken: true, Cause: strings.Join(strings.Fields(err.Error()), " ")}
}

// build is the output of one source, without that of the sources in it.
type build struct {
	objects []Object
	// below are the kustomizations and charts in a directory that no known tool reads.
	below   []Source
	missing []string
	failure *RenderError
	// seen and added are the files on which the output depends.
	seen  map[string][]byte
	added []string
}

// cached returns the build of a source, and repeats it only if a file that it has read differs.
func (v *view) cached(key string, in inputs) *build {
	builds := v.builds[key]
	if i := slices.IndexFunc(builds, v.matches); i >= 0 {
		return builds[i]
	}
	if len(builds) > keptBuilds {
		builds = slices.Delete(builds, 1, 2)
	}
	b := v.fresh().build(in)
	v.builds[key] = append(builds, b)
	return b
}

func (v *view) matches(b *build) bool {
	for name, seen := range b.seen {
		now, replaced := v.replaced[name]
		if !replaced {
			now = v.files[name]
		}
		if !bytes.Equal(now, seen) {
			return false
		}
	}
	return slices.Equal(v.added, b.added)
}

func (v *view) build(in inputs) *build {
	b := &build{seen: v.seen, added: v.added, missing: slices.Clone(in.Missing)}
	err := v.fill(b, in)
	if err == nil && in.PostBuild != nil {
		b.objects, err = substituteAll(b.objects, in)
	}
	switch other := in.otherFiles(v.seen, err != nil); {
	case other != nil:
		b.failure = failureOf(in.Name, other)
	case v.refusal != nil:
		b.failure = failureOf(in.Name, v.refusal)
	case err != nil:
		b.failure = failureOf(in.Name, err)
	}
	for i, object := range b.objects {
		b.objects[i] = in.adopt(object)
	}
	return b
}

// fill chooses how to read the source's path, as its tool does.
func (v *view) fill(b *build, in inputs) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = unsupported("its files crash the renderer: %v", cause)
		}
	}()
	switch override := v.overrideOf(in.Source); {
	case override != "":
		return unsupported("%s overrides its settings; move them to the Application", override)
	case in.Helm != nil, in.Tool != Flux && v.isChart(in.Path):
		err = v.chart(b, in)
	case v.isFile(in.Path):
		b.objects, err = v.manifests(in.Path, false)
	case v.kustomizationIn(in.Path) != "":
		b.objects, err = v.kustomize(in.Source, nil)
	case in.Tool == Flux:
		b.objects, err = v.fluxDirectory(in.Source, in.Repository.Ignore)
	case in.Tool == ArgoCD:
		b.objects, err = v.argoDirectory(in.Source)
	default:
		b.objects, b.below, err = v.anyDirectory(in.Path)
	}
	if err != nil {
		return err
	}
	for _, object := range b.objects {
		if object.GetName() == "" && in.Tool == Flux {
			return fmt.Errorf("a %s in %s has no name", object.GetKind(), object.File)
		}
	}
	return nil
}

// overrideOf returns a file that Argo CD merges into the source of an Application, or "".
func (v *view) overrideOf(s Source) string {
	for _, name := range []string{".argocd-source.yaml", ".argocd-source-" + s.application + ".yaml"} {
		if name = path.Join(s.Path, name); s.Tool == ArgoCD && v.isFile(name) {
			return name
		}
	}
	return ""
}

// adopt adds what the source says about one of its objects.
func (s Source) adopt(o Object) Object {
	if s.Namespace != "" && o.GetNamespace() == "" && !clusterScoped(o) {
		o.Unstructured = o.DeepCopy()
		o.SetNamespace(s.Namespace)
	}
	o.Source = s.Name
	o.Tool = s.Tool
	o.Pruned = s.Prune && !s.keeps(o)
	return o
}

// keeps reports whether an object tells the source's tool not to delete it.
func (s Source) keeps(o Object) bool {
	annotations := o.GetAnnotations()
	switch {
	case s.Tool == ArgoCD:
		options := strings.Split(strings.ReplaceAll(annotations["argocd.argoproj.io/sync-options"], " ", ""), ",")
		return slices.Contains(options, "Prune=false") || slices.Contains(options, "Prune=confirm")
	case s.Helm != nil:
		return annotations["helm.sh/resource-policy"] == "keep"
	}
	return o.disables("kustomize.toolkit.fluxcd.io/prune") || o.disables("kustomize.toolkit.fluxcd.io/reconcile")
}

// disables reports whether the object has a setting of Flux as "disabled", which can be an annotation or a label.
func (o Object) disables(key string) bool {
	return strings.EqualFold(o.GetAnnotations()[key], "disabled") || strings.EqualFold(o.GetLabels()[key], "disabled")
}
