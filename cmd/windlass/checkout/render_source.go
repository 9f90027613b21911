// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// The code in render*.go turns the files of a checkout into the objects that Flux or Argo CD would apply. A marked line can be in a
// patch, a variable or a values file, so only the rendered objects show what an edit does.
//
// Whoever can open a pull request controls those files. Rendering therefore fetches nothing, runs no plugin, reads nothing
// outside the checkout and writes nothing. A source that needs more than that is reported with an Error that is not Broken.

// Tool is a GitOps tool. It is empty if it is unknown.
type Tool string

// The tools whose behavior is known.
const (
	Flux   Tool = "Flux"
	ArgoCD Tool = "Argo CD"
)

// Source says how a GitOps tool turns a checkout into objects. Its paths have slashes and start at the root of the checkout.
type Source struct {
	// Tool decides how a directory is read. Without one, a directory is a chart, a kustomization, or else all manifests,
	// kustomizations and charts below it.
	Tool Tool
	// Name is for messages, such as "Kustomization flux-system/web". It defaults to Path.
	Name string
	// Path is a directory, or one file of manifests.
	Path string
	// Namespace replaces that of each object in a Flux Kustomization. Elsewhere it is the default.
	Namespace string
	// Prune reports whether the tool deletes the objects that are no longer rendered.
	Prune bool

	// Recurse, Include and Exclude select the files of an Application's directory.
	Recurse          bool
	Include, Exclude string

	Overlay   Overlay
	PostBuild *PostBuild
	Helm      *Helm

	// Known are objects of the management cluster that references can name. A rendered object of the same name wins.
	Known []*unstructured.Unstructured `json:"-"`

	// repository is the GitRepository that a source of Flux names.
	repository ObjectID
	// application is the name of an Application.
	application string
	// origin is what a source of an Application follows.
	origin Origin
	// chart is the chart that a HelmRelease installs.
	chart workload.ChartSpec
	// focus also applies to the sources that this one leads to.
	focus focus
}

// Overlay is what the tool adds to a kustomization, or applies to the output of a chart.
type Overlay struct {
	NamePrefix string        `json:"namePrefix,omitempty"`
	NameSuffix string        `json:"nameSuffix,omitempty"`
	Namespace  string        `json:"namespace,omitempty"`
	Patches    []types.Patch `json:"patches,omitempty"`
	Components []string      `json:"components,omitempty"`
	Images     []types.Image `json:"images,omitempty"`

	IgnoreMissingComponents bool `json:"ignoreMissingComponents,omitempty"`
}

func (o Overlay) empty() bool {
	return o.NamePrefix+o.NameSuffix+o.Namespace == "" && len(o.Patches)+len(o.Components)+len(o.Images) == 0
}

// PostBuild is the variable substitution of a Flux Kustomization.
type PostBuild struct {
	// Strategy is Always if defaults apply even without any variable.
	Strategy   string            `json:"substituteStrategy,omitempty"`
	Substitute map[string]string `json:"substitute,omitempty"`
	From       []Reference       `json:"substituteFrom,omitempty"`
}

// Reference names a ConfigMap or a Secret.
type Reference struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	Optional  bool   `json:"optional,omitempty"`
	// ValuesKey, TargetPath and Literal are set only in valuesFrom of a HelmRelease.
	ValuesKey  string `json:"valuesKey,omitempty"`
	TargetPath string `json:"targetPath,omitempty"`
	Literal    bool   `json:"literal,omitempty"`
}

func (r Reference) id() ObjectID { return ObjectID{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name} }

// Helm has the values for the chart at a Source's Path. Later fields override earlier ones.
type Helm struct {
	Release     string
	ValuesFiles []string
	// SkipMissingFiles tolerates ValuesFiles that do not exist.
	SkipMissingFiles bool
	From             []Reference
	// Values is YAML.
	Values     string
	Parameters []Parameter
}

// Parameter is a value as for helm --set.
type Parameter struct {
	Name        string `json:"name"`
	Value       string `json:"value"`
	ForceString bool   `json:"forceString,omitempty"`
	// isLiteral is as for helm --set-literal.
	isLiteral bool
}

// Rendering is what a Source renders to. Its objects are shared with a cache, and must not be modified.
type Rendering struct {
	// Objects include those of the Kustomizations, HelmReleases and Applications among them.
	Objects []Object
	// Files lists each file that was read, sorted.
	Files []string
	// Failures are the nested sources whose objects are missing.
	Failures []*RenderError
	// Missing lists the inputs that only the management cluster has, such as "Secret flux-system/settings". The objects were
	// rendered without them.
	Missing []string
	// charts has the chart that each HelmRelease installs, by the Name of its Source.
	charts map[string]workload.ChartSpec
}

// ignoring returns the first HelmRelease that would not apply a commit to some files, and why. Both are empty if there is none.
func (r Rendering) ignoring(files []string) (release, cause string) {
	for _, name := range slices.Sorted(maps.Keys(r.charts)) {
		if cause := r.charts[name].Ignores(files); cause != "" {
			return name, name + " " + cause
		}
	}
	return "", ""
}

// Object is a rendered object with its origin.
type Object struct {
	*unstructured.Unstructured
	// File declares the object. For a chart it is a template, and for a generated object a kustomization.
	File string
	// Source is the Name of the Source that renders the object.
	Source string
	Tool   Tool
	// Pruned reports whether the tool deletes the object once it is no longer rendered.
	Pruned bool
}

// ObjectID identifies an object in a cluster.
type ObjectID struct{ Group, Kind, Namespace, Name string }

// ID returns the identity of the object.
func (o Object) ID() ObjectID { return idOf(o.Unstructured) }

func idOf(o *unstructured.Unstructured) ObjectID {
	return ObjectID{Group: o.GroupVersionKind().Group, Kind: o.GetKind(), Namespace: o.GetNamespace(), Name: o.GetName()}
}

func (id ObjectID) String() string { return id.Kind + " " + path.Join(id.Namespace, id.Name) }

// RenderError says why a Source has no objects.
type RenderError struct {
	// Source is the Name of the Source.
	Source string
	// Broken reports that the tool would fail too. Otherwise the source needs something that this package does not do.
	Broken bool
	Cause  string
}

func (e *RenderError) Error() string {
	if e.Broken {
		return fmt.Sprintf("%s does not build: %s", e.Source, e.Cause)
	}
	return fmt.Sprintf("could not render %s, because %s", e.Source, e.Cause)
}

// isBroken reports whether err says that the GitOps tool would fail too.
func isBroken(err error) bool {
	failure, is := errors.AsType[*RenderError](err)
	return is && failure.Broken
}

func unsupported(format string, args ...any) *RenderError {
	return &RenderError{Cause: fmt.Sprintf(format, args...)}
}
