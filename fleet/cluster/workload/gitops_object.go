// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
)

// The code in gitops*.go reads the objects of Flux and Argo CD that apply a cluster, and decides what they mean for a commit. It
// decodes only the fields that it needs, and so never keeps Helm values.

// These are the kinds of Ref. plainHelm has no object.
const (
	helmRelease   = "HelmRelease"
	kustomization = "Kustomization"
	gitRepository = "GitRepository"
	application   = "Application"
	configMap     = "ConfigMap"
	plainHelm     = "Helm release"
)

var groups = map[string]string{
	helmRelease: "helm.toolkit.fluxcd.io", kustomization: "kustomize.toolkit.fluxcd.io", gitRepository: "source.toolkit.fluxcd.io", application: "argoproj.io",
	configMap: "",
}

// ToolRef names an object of a tool.
type ToolRef struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

func (r ToolRef) String() string { return r.Kind + " " + r.Namespace + "/" + r.Name }

// ToolRefOf returns the object that applies another one, from the labels and annotations of that. It is zero if they name none.
func ToolRefOf(labels, annotations map[string]string) ToolRef {
	for _, kind := range [...]string{helmRelease, kustomization} {
		if name := labels[groups[kind]+"/name"]; name != "" {
			return ToolRef{kind, labels[groups[kind]+"/namespace"], name}
		}
	}
	if app, _, found := strings.Cut(annotations["argocd.argoproj.io/tracking-id"], ":"); found {
		if namespace, name, elsewhere := strings.Cut(app, "_"); elsewhere {
			return ToolRef{application, namespace, name}
		}
		return ToolRef{application, "argocd", app} // The annotation omits the namespace of Argo CD itself.
	}
	if name := annotations["meta.helm.sh/release-name"]; name != "" {
		return ToolRef{plainHelm, annotations["meta.helm.sh/release-namespace"], name}
	}
	return ToolRef{}
}

func (r ToolRef) isReadable() bool {
	_, known := groups[r.Kind]
	return known && len(validation.IsDNS1123Label(r.Namespace))+len(validation.IsDNS1123Subdomain(r.Name)) == 0
}

// object has the fields of all kinds.
type object struct {
	// parent applies the object.
	ref, parent ToolRef
	Spec        struct {
		helmReleaseSpec
		kustomizationSpec
		gitRepositorySpec
		applicationSpec

		Suspend  bool            `json:"suspend"`
		Interval metav1.Duration `json:"interval"`
		Timeout  metav1.Duration `json:"timeout"`
	} `json:"spec"`
	Operation *present `json:"operation"`
	Status    struct {
		Conditions          []metav1.Condition `json:"conditions"`
		LastAppliedRevision string             `json:"lastAppliedRevision"`
		// LastAttemptedRevision is that of a Kustomization's last build, whether that has failed or not.
		LastAttemptedRevision string `json:"lastAttemptedRevision"`
		Sync                  struct {
			Status    string   `json:"status"`
			Revision  string   `json:"revision"`
			Revisions []string `json:"revisions"`
		} `json:"sync"`
		OperationState struct {
			Phase      string `json:"phase"`
			Message    string `json:"message"`
			RetryCount int    `json:"retryCount"`
		} `json:"operationState"`
	} `json:"status"`

	// values are the ConfigMaps of a HelmRelease that have markers, or were not read.
	values []valuesSource
	// keepsOwnChart is the result of Tool.keepsOwnChart.
	keepsOwnChart bool
	stamp         Stamp
}

type helmReleaseSpec struct {
	Chart struct {
		Spec ChartSpec `json:"spec"`
	} `json:"chart"`
	ValuesFrom   []ToolRef `json:"valuesFrom"`
	WaitStrategy named     `json:"waitStrategy"`
	Upgrade      struct {
		Timeout         metav1.Duration `json:"timeout"`
		DisableWait     bool            `json:"disableWait"`
		ServerSideApply string          `json:"serverSideApply"`
		Strategy        named           `json:"strategy"`
		Remediation     struct {
			Retries              int    `json:"retries"`
			RemediateLastFailure bool   `json:"remediateLastFailure"`
			Strategy             string `json:"strategy"`
		} `json:"remediation"`
	} `json:"upgrade"`
}

type kustomizationSpec struct {
	SourceRef ToolRef   `json:"sourceRef"`
	Path      string    `json:"path"`
	Wait      bool      `json:"wait"`
	Prune     bool      `json:"prune"`
	PostBuild *present  `json:"postBuild"`
	Patches   []present `json:"patches"`
}

type gitRepositorySpec struct {
	URL string `json:"url"`
	Ref struct {
		Branch string `json:"branch"`
		Tag    string `json:"tag"`
		SemVer string `json:"semver"`
		Name   string `json:"name"`
		Commit string `json:"commit"`
	} `json:"ref"`
	Verify *struct {
		Mode string `json:"mode"`
	} `json:"verify"`
}

type applicationSpec struct {
	Source            *applicationSource  `json:"source"`
	Sources           []applicationSource `json:"sources"`
	IgnoreDifferences []ignoreRule        `json:"ignoreDifferences"`
	SyncPolicy        struct {
		SyncOptions []string `json:"syncOptions"`
		Automated   *struct {
			Enabled *bool `json:"enabled"`
		} `json:"automated"`
	} `json:"syncPolicy"`
}

type applicationSource struct {
	RepoURL        string   `json:"repoURL"`
	TargetRevision string   `json:"targetRevision"`
	Path           string   `json:"path"`
	Chart          string   `json:"chart"`
	Ref            string   `json:"ref"`
	Helm           *present `json:"helm"`
	Kustomize      *present `json:"kustomize"`
	Plugin         *present `json:"plugin"`
}

// present is a field whose content does not matter.
type present struct{}

type named struct {
	Name string `json:"name"`
}

func decode(ref ToolRef, u *unstructured.Unstructured) (object, error) {
	o := object{ref: ref, parent: ToolRefOf(u.GetLabels(), u.GetAnnotations())}
	data, err := u.MarshalJSON()
	if err == nil {
		err = json.Unmarshal(data, &o)
	}
	if automated := o.Spec.SyncPolicy.Automated; ref.Kind == application {
		disabled := automated != nil && !ptr.Deref(automated.Enabled, true)
		o.Spec.Suspend = disabled || u.GetAnnotations()["argocd.argoproj.io/skip-reconcile"] == "true"
	}
	if len(o.Spec.Sources) == 0 && o.Spec.Source != nil {
		o.Spec.Sources = []applicationSource{*o.Spec.Source}
	}
	o.stamp = o.stampOf(u)
	return o, err
}
