// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/types"
)

// argoApplication is what the sources of an Application have in common.
type argoApplication struct {
	name, namespace string
	// entries are its sources. One can take its values files from another.
	entries []applicationSource
}

// ofApplication returns the sources that can be rendered, and the first cause for one that cannot.
func (c *Checkout) ofApplication(o *unstructured.Unstructured) (sources []Source, failure error) {
	spec, err := decodeSpec[applicationSettings](o)
	if err != nil {
		return nil, err
	}
	at, encoded := "spec.sources[]", spec.Sources
	if len(encoded) == 0 {
		at, encoded = "spec.source", []json.RawMessage{spec.Source}
	}
	app := argoApplication{name: o.GetName(), namespace: spec.Destination.Namespace, entries: make([]applicationSource, len(encoded))}
	problems := make([]error, len(encoded))
	for i, data := range encoded {
		app.entries[i], problems[i] = decodeSettings[applicationSource](at, data)
	}
	for i, entry := range app.entries {
		if entry.Ref != "" && entry.Path == "" {
			continue // It only provides values files.
		}
		source, err := c.sourceOfEntry(app, entry)
		if err = cmp.Or(err, problems[i]); err != nil {
			failure = cmp.Or(failure, err)
			continue
		}
		source.Prune = spec.SyncPolicy.Automated.Prune
		sources = append(sources, source)
	}
	return sources, failure
}

// imageOverride is an image as for "kustomize edit set image": [old=]name[:tag][@digest].
var imageOverride = regexp.MustCompile(`^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$`)

func (c *Checkout) sourceOfEntry(app argoApplication, a applicationSource) (source Source, err error) {
	switch {
	case a.Chart != "":
		return Source{}, unsupported("its chart %s is not in the checkout", a.Chart)
	case c.isOther(a.RepoURL):
		return Source{}, unsupported("it has files in another repository")
	}
	source = Source{
		Tool: ArgoCD, Path: clean(a.Path), Namespace: app.namespace, application: app.name, origin: a.origin(),
		Recurse: a.Directory.Recurse, Include: a.Directory.Include, Exclude: a.Directory.Exclude,
	}
	if a.Kustomize != nil {
		source.Overlay = a.Kustomize.Overlay
		for _, image := range a.Kustomize.Images {
			if parts := imageOverride.FindStringSubmatch(app.expand(image)); parts != nil {
				source.Overlay.Images = append(source.Overlay.Images,
					types.Image{Name: cmp.Or(parts[1], parts[2]), NewName: parts[2], NewTag: parts[3], Digest: parts[4]})
			}
		}
	}
	switch {
	case a.Helm != nil:
		source.Helm, err = c.helmOf(app, a)
	case c.view(nil).isChart(source.Path):
		source.Helm = &Helm{Release: app.name}
	}
	return source, err
}

func (c *Checkout) helmOf(app argoApplication, a applicationSource) (*Helm, error) {
	helm := &Helm{
		Release: cmp.Or(a.Helm.ReleaseName, app.name), SkipMissingFiles: a.Helm.IgnoreMissingValueFiles,
		Values: cmp.Or(string(a.Helm.ValuesObject), a.Helm.Values),
	}
	for _, parameter := range a.Helm.Parameters {
		parameter.Value = app.expand(parameter.Value)
		helm.Parameters = append(helm.Parameters, parameter)
	}
	for _, name := range a.Helm.ValueFiles {
		file, err := c.valuesFile(app, a, app.expand(name))
		if err != nil {
			return nil, err
		}
		helm.ValuesFiles = append(helm.ValuesFiles, file)
	}
	return helm, nil
}

// expand replaces those variables of Argo CD's build environment that are the same for each commit.
func (app argoApplication) expand(text string) string {
	return strings.NewReplacer("$ARGOCD_APP_NAMESPACE", app.namespace, "${ARGOCD_APP_NAMESPACE}", app.namespace,
		"$ARGOCD_APP_NAME", app.name, "${ARGOCD_APP_NAME}", app.name).Replace(text)
}

// valuesFile returns the path in the checkout of an entry of valueFiles.
func (c *Checkout) valuesFile(app argoApplication, a applicationSource, file string) (string, error) {
	first, rest, _ := strings.Cut(file, "/")
	i := slices.IndexFunc(app.entries, func(other applicationSource) bool { return other.Ref != "" && "$"+other.Ref == first })
	switch {
	case strings.Contains(file, "ARGOCD_"), strings.ContainsAny(file, "*?[{"):
		return "", unsupported("its valueFiles has the pattern or variable %s; list the files by name", file)
	case strings.Contains(file, "://"):
		return "", unsupported("it downloads a values file")
	case path.IsAbs(file):
		return rest, nil
	case i < 0:
		return path.Join(clean(a.Path), file), nil
	case c.isOther(app.entries[i].RepoURL):
		return "", unsupported("it has files in another repository")
	}
	// Argo CD accepts two revisions of one repository only while they are the same commit, which ends with the first push.
	// HEAD may be the other branch.
	if chart, values := a.origin().Revision, app.entries[i].origin().Revision; chart != values && chart != "" && values != "" {
		return "", unsupported("its chart follows %q and its values %q, but Argo CD refuses two revisions of one repository; give both sources the same branch",
			chart, values)
	}
	return rest, nil
}
