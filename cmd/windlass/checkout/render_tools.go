// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// SourcesOf returns the sources of a Flux Kustomization, a HelmRelease or an Argo CD Application, and none for another kind.
// The error is an *Error, and says why the object's files cannot be rendered from the checkout.
func (c *Checkout) SourcesOf(o *unstructured.Unstructured) ([]Source, error) {
	var sources []Source
	var err error
	id := idOf(o)
	switch id.Kind + "." + id.Group {
	case "Kustomization.kustomize.toolkit.fluxcd.io":
		sources, err = ofKustomization(o)
	case "HelmRelease.helm.toolkit.fluxcd.io":
		sources, err = ofHelmRelease(o)
	case "Application.argoproj.io":
		sources, err = c.ofApplication(o)
	case "ApplicationSet.argoproj.io":
		err = unsupported("only Argo CD can generate its Applications")
	}
	if err != nil {
		return nil, failureOf(id.String(), err)
	}
	for i := range sources {
		sources[i].Name = id.String()
	}
	return sources, nil
}

func decodeSpec[T any](o *unstructured.Unstructured) (spec T, err error) {
	data, err := json.Marshal(o.Object["spec"])
	if err == nil {
		err = json.Unmarshal(data, &spec)
	}
	if err != nil {
		return spec, fmt.Errorf("its spec is invalid: %w", err)
	}
	return spec, nil
}

func gitRepository(ref workload.ToolRef, namespace string) (ObjectID, error) {
	if ref.Kind != "GitRepository" {
		return ObjectID{}, unsupported("its files do not come from a GitRepository")
	}
	return ObjectID{Group: "source.toolkit.fluxcd.io", Kind: ref.Kind, Namespace: cmp.Or(ref.Namespace, namespace), Name: ref.Name}, nil
}

func inNamespace(references []Reference, namespace string) []Reference {
	for i := range references {
		references[i].Namespace = namespace
	}
	return references
}

func ofKustomization(o *unstructured.Unstructured) ([]Source, error) {
	spec, err := decodeSpec[struct {
		Overlay
		Path, TargetNamespace string
		Prune                 bool
		SourceRef             workload.ToolRef
		PostBuild             *PostBuild
	}](o)
	if err != nil {
		return nil, err
	}
	source := Source{
		Tool: Flux, Path: clean(spec.Path), Namespace: spec.TargetNamespace, Prune: spec.Prune, Overlay: spec.Overlay, PostBuild: spec.PostBuild,
	}
	if spec.PostBuild != nil {
		spec.PostBuild.From = inNamespace(spec.PostBuild.From, o.GetNamespace())
	}
	source.repository, err = gitRepository(spec.SourceRef, o.GetNamespace())
	return []Source{source}, err
}

func ofHelmRelease(o *unstructured.Unstructured) ([]Source, error) {
	spec, err := decodeSpec[struct {
		ReleaseName, TargetNamespace string
		Chart                        struct {
			Spec struct {
				workload.ChartSpec
				IgnoreMissingValuesFiles bool
			}
		}
		Values        json.RawMessage
		ValuesFrom    []Reference
		PostRenderers []struct{ Kustomize Overlay }
	}](o)
	if err != nil {
		return nil, err
	}
	chart := spec.Chart.Spec
	source := Source{Tool: Flux, Path: clean(chart.Chart), Namespace: cmp.Or(spec.TargetNamespace, o.GetNamespace()), Prune: true}
	source.Helm = &Helm{
		Release:     cmp.Or(spec.ReleaseName, strings.TrimPrefix(spec.TargetNamespace+"-"+o.GetName(), "-")),
		ValuesFiles: chart.ValuesFiles, SkipMissingFiles: chart.IgnoreMissingValuesFiles,
		From: inNamespace(spec.ValuesFrom, o.GetNamespace()), Values: string(spec.Values),
	}
	source.chart = chart.ChartSpec
	for _, renderer := range spec.PostRenderers {
		source.Overlay.Patches = append(source.Overlay.Patches, renderer.Kustomize.Patches...)
		source.Overlay.Images = append(source.Overlay.Images, renderer.Kustomize.Images...)
	}
	source.repository, err = gitRepository(chart.SourceRef, o.GetNamespace())
	return []Source{source}, err
}

// applicationSource is an entry of an Application's spec.sources.
type applicationSource struct {
	RepoURL, Path, Chart, Ref string
	Plugin                    *struct{}
	Directory                 struct {
		Recurse          bool
		Include, Exclude string
	}
	Kustomize struct {
		Overlay
		Images []string `json:"images"`
	}
	Helm *struct {
		ReleaseName, Values     string
		ValueFiles              []string
		IgnoreMissingValueFiles bool
		ValuesObject            json.RawMessage
		Parameters              []Parameter
		FileParameters          []struct{}
	}
}

func (c *Checkout) ofApplication(o *unstructured.Unstructured) ([]Source, error) {
	spec, err := decodeSpec[struct {
		Source      applicationSource
		Sources     []applicationSource
		Destination struct{ Namespace string }
		SyncPolicy  struct{ Automated struct{ Prune bool } }
	}](o)
	if err != nil {
		return nil, err
	}
	if len(spec.Sources) == 0 {
		spec.Sources = []applicationSource{spec.Source}
	}
	var sources []Source
	for _, entry := range spec.Sources {
		switch {
		case entry.Chart != "":
			return nil, unsupported("its chart %s is not in the checkout", entry.Chart)
		case entry.Plugin != nil:
			return nil, unsupported("it runs a plugin")
		case c.isOther(entry.RepoURL):
			return nil, unsupported("it has files in another repository")
		case entry.Ref != "" && entry.Path == "":
			continue // it only provides values files
		}
		source, err := entry.source(o.GetName(), spec.Destination.Namespace)
		if err != nil {
			return nil, err
		}
		source.Prune = spec.SyncPolicy.Automated.Prune
		if source.Helm == nil && c.view(nil).isChart(source.Path) {
			source.Helm = &Helm{Release: o.GetName()}
		}
		sources = append(sources, source)
	}
	return sources, nil
}

// imageOverride is an image as for "kustomize edit set image": [old=]name[:tag][@digest].
var imageOverride = regexp.MustCompile(`^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$`)

func (a applicationSource) source(application, namespace string) (Source, error) {
	source := Source{
		Tool: ArgoCD, Path: clean(a.Path), Namespace: namespace, Overlay: a.Kustomize.Overlay, application: application,
		Recurse: a.Directory.Recurse, Include: a.Directory.Include, Exclude: a.Directory.Exclude,
	}
	for _, image := range a.Kustomize.Images {
		if parts := imageOverride.FindStringSubmatch(image); parts != nil {
			source.Overlay.Images = append(source.Overlay.Images,
				types.Image{Name: cmp.Or(parts[1], parts[2]), NewName: parts[2], NewTag: parts[3], Digest: parts[4]})
		}
	}
	if a.Helm == nil {
		return source, nil
	}
	if len(a.Helm.FileParameters) > 0 {
		return Source{}, unsupported("helm.fileParameters is not supported")
	}
	source.Helm = &Helm{
		Release: cmp.Or(a.Helm.ReleaseName, application), SkipMissingFiles: a.Helm.IgnoreMissingValueFiles,
		Values: cmp.Or(string(a.Helm.ValuesObject), a.Helm.Values), Parameters: a.Helm.Parameters,
	}
	variables := strings.NewReplacer("$ARGOCD_APP_NAMESPACE", namespace, "${ARGOCD_APP_NAMESPACE}", namespace,
		"$ARGOCD_APP_NAME", application, "${ARGOCD_APP_NAME}", application)
	for _, file := range a.Helm.ValueFiles {
		switch file = variables.Replace(file); {
		case strings.Contains(file, "ARGOCD_"), strings.ContainsAny(file, "*?[{"):
			return Source{}, unsupported("its valueFiles has the pattern or variable %s; list the files by name", file)
		case strings.Contains(file, "://"):
			return Source{}, unsupported("it downloads a values file")
		case strings.HasPrefix(file, "$"), path.IsAbs(file):
			_, file, _ = strings.Cut(file, "/")
		default:
			file = path.Join(source.Path, file)
		}
		source.Helm.ValuesFiles = append(source.Helm.ValuesFiles, file)
	}
	return source, nil
}

// isOther reports whether a URL is certain to be that of another repository than the checkout's. Only the paths are compared,
// because a server can have different names for SSH and HTTPS.
func (c *Checkout) isOther(repository string) bool {
	if c.URL == "" || repository == "" || strings.Contains(repository, "${") {
		return false
	}
	ours, theirs := repositoryPath(c.URL), repositoryPath(repository)
	return !strings.HasSuffix(ours, theirs) && !strings.HasSuffix(theirs, ours)
}

func repositoryPath(repository string) string {
	if parsed, err := url.Parse(repository); err == nil && parsed.Host != "" {
		repository = parsed.Path
	} else if _, after, isSCP := strings.Cut(repository, ":"); isSCP {
		repository = after
	}
	return "/" + strings.ToLower(strings.TrimSuffix(strings.Trim(repository, "/"), ".git"))
}
