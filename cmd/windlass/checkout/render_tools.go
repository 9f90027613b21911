// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// SourcesOf returns the sources of a Flux Kustomization, a HelmRelease or an Argo CD Application, and none for another kind.
// The error is a *RenderError, and says why a source is not among them.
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
	for i := range sources {
		sources[i].Name = id.String()
	}
	if err != nil {
		return sources, failureOf(id.String(), err)
	}
	return sources, nil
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
	spec, err := decodeSpec[kustomizationSettings](o)
	repository, elsewhere := gitRepository(spec.SourceRef, o.GetNamespace())
	if err != nil || elsewhere != nil {
		return nil, firstCause(err, elsewhere)
	}
	for _, rule := range spec.Ignore {
		if i := slices.IndexFunc(rule.Paths, coversVersion); i >= 0 {
			return nil, unsupported("its spec.ignore has %q, so Flux may not apply a new version", rule.Paths[i])
		}
	}
	source := Source{
		Tool: Flux, Path: clean(spec.Path), Namespace: spec.TargetNamespace, Prune: spec.Prune, Overlay: spec.Overlay, PostBuild: spec.PostBuild,
	}
	if spec.PostBuild != nil {
		spec.PostBuild.From = inNamespace(spec.PostBuild.From, o.GetNamespace())
	}
	source.repository = repository
	return []Source{source}, nil
}

// coversVersion reports whether a JSON pointer is that of a version, or of one of its parents.
func coversVersion(ignored string) bool {
	return slices.ContainsFunc(versionPaths, func(path string) bool { return within(pointer(path), ignored) })
}

// firstCause prefers an invalid spec to a source that is not Git, and that to a setting which is not supported.
func firstCause(decoding, elsewhere error) error {
	if _, isUnsupported := errors.AsType[*RenderError](decoding); isUnsupported {
		return cmp.Or(elsewhere, decoding)
	}
	return cmp.Or(decoding, elsewhere)
}

func ofHelmRelease(o *unstructured.Unstructured) ([]Source, error) {
	spec, err := decodeSpec[helmReleaseSettings](o)
	chart := spec.Chart.Spec
	repository, elsewhere := gitRepository(chart.SourceRef, o.GetNamespace())
	if err != nil || elsewhere != nil {
		return nil, firstCause(err, elsewhere)
	}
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
	source.repository = repository
	return []Source{source}, nil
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
