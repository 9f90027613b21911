// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"text/template"
	"time"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	"helm.sh/helm/v4/pkg/ignore"
	"helm.sh/helm/v4/pkg/strvals"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/windlass-dev/windlass/engine/capi"
)

// chart renders the chart at a source's path, as for a first installation.
func (v *view) chart(b *build, in inputs) error {
	helm := cmp.Or(in.Helm, &Helm{})
	c, err := v.loadChart(in.Path, 0)
	if err != nil {
		return err
	}
	values, err := v.values(c, helm, in)
	if err != nil {
		return err
	}
	release := common.ReleaseOptions{
		Name: cmp.Or(helm.Release, path.Base(in.Path)), Namespace: cmp.Or(in.Namespace, "default"), IsInstall: true, Revision: 1,
	}
	files, err := b.template(c, values, release)
	switch {
	case err != nil && len(b.missing) > 0:
		return unsupported("its chart fails without %s", b.missing[0])
	case err != nil && in.Tool == "":
		return unsupported("no HelmRelease or Application gives the chart its values, and it fails without them")
	case err != nil:
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, "NOTES.txt") {
			continue
		}
		file := path.Join(in.Path, relative(name, c.Name()))
		objects, err := parse(file, []byte(files[name])).result(file, true)
		if err != nil {
			return err
		}
		b.objects = append(b.objects, objects...)
	}
	if in.Overlay.empty() {
		return nil
	}
	b.objects, err = v.postRender(b.objects, in.Overlay)
	return err
}

func (b *build) template(c *chart.Chart, values map[string]any, release common.ReleaseOptions) (map[string]string, error) {
	if err := chartutil.ProcessDependencies(c, values); err != nil {
		return nil, err
	}
	// The values are not validated, because a schema can refer to URLs and to files outside the checkout.
	all, err := util.ToRenderValuesWithSchemaValidation(c, values, release, capabilities(), true)
	if err != nil {
		return nil, err
	}
	// Random values and the time are fixed, so that two builds differ only if their files do.
	fixed := func(length int) string { return strings.Repeat("0", min(max(length, 0), 1<<16)) }
	functions := template.FuncMap{
		"randAlphaNum": fixed, "randAlpha": fixed, "randAscii": fixed, "randNumeric": fixed,
		"randBytes": func(length int) string { return fixed((length + 2) / 3 * 4) },
		"randInt":   func(lowest, _ int) int { return lowest },
		"uuidv4":    func() string { return "00000000-0000-4000-8000-000000000000" },
		"now":       func() time.Time { return time.Unix(0, 0).UTC() },
		"lookup": func(_, _, _, _ string) map[string]any {
			b.missing = append(b.missing, "the Helm function lookup")
			return map[string]any{}
		},
	}
	return engine.Engine{CustomTemplateFuncs: functions}.RenderWithContext(context.Background(), c, all) // Only lookup would use it.
}

// capabilities returns the APIs that a chart finds in a management cluster. It may render nothing, or fail, without Cluster API.
func capabilities() *common.Capabilities {
	all := common.DefaultCapabilities.Copy()
	all.APIVersions = slices.Clone(all.APIVersions)
	for _, version := range []string{capi.Group + "/v1beta1", capi.Group + "/v1beta2"} {
		for _, group := range []string{"", "controlplane.", "bootstrap.", "infrastructure.", "addons."} {
			all.APIVersions = append(all.APIVersions, group+version)
		}
		for _, kind := range []string{clusterKind, "ClusterClass", "MachineDeployment", "MachineHealthCheck"} {
			all.APIVersions = append(all.APIVersions, version+"/"+kind)
		}
	}
	return all
}

// loadChart reads a chart with those of its dependencies that are in the checkout.
func (v *view) loadChart(dir string, depth int) (*chart.Chart, error) {
	if !v.isFile(path.Join(dir, "Chart.yaml")) || depth > maxDepth {
		return nil, unsupported("%s is not the directory of a chart", dir)
	}
	files, err := v.chartFiles(dir)
	if err != nil {
		return nil, err
	}
	c, err := loader.LoadFiles(files)
	if err != nil {
		return nil, err
	}
	for _, dependency := range c.Metadata.Dependencies {
		if slices.ContainsFunc(c.Dependencies(), func(sub *chart.Chart) bool { return sub.Name() == dependency.Name }) {
			continue
		}
		local, isLocal := strings.CutPrefix(dependency.Repository, "file://")
		if !isLocal {
			return nil, unsupported("the chart %s depends on %s, which is not in the checkout", dir, dependency.Name)
		}
		sub, err := v.loadChart(path.Join(dir, local), depth+1)
		if err != nil {
			return nil, err
		}
		c.AddDependency(sub)
	}
	return c, nil
}

func (v *view) chartFiles(dir string) (files []*archive.BufferedFile, err error) {
	patterns, _ := v.read(path.Join(dir, ignore.HelmIgnore)) // it is optional
	rules, err := ignore.Parse(bytes.NewReader(patterns))
	if err != nil {
		return nil, err
	}
	rules.AddDefaults()
	v.walk(dir, func(name string, isDir bool) bool {
		if err != nil || rules.Ignore(relative(name, dir), entryKind{isDir: isDir}) {
			return false
		}
		if isDir {
			return true
		}
		if !v.isFile(name) {
			err = unsupported("%s is a link to something other than a file", name)
			return false
		}
		var data []byte
		data, err = v.read(name)
		files = append(files, &archive.BufferedFile{Name: relative(name, dir), Data: bytes.TrimPrefix(data, []byte("\ufeff"))})
		return false
	})
	return files, err
}

// entryKind is as much of a FileInfo as the rules of .helmignore read.
type entryKind struct {
	fs.FileInfo
	isDir bool
}

func (k entryKind) IsDir() bool { return k.isDir }

func (v *view) values(c *chart.Chart, helm *Helm, in inputs) (map[string]any, error) {
	var documents []string
	for _, name := range helm.ValuesFiles {
		if helm.SkipMissingFiles && !v.isFile(name) {
			continue
		}
		data, err := v.read(name)
		if err != nil {
			return nil, err
		}
		documents = append(documents, string(data))
	}
	// Flux uses the files instead of the chart's values.yaml. Argo CD adds them to it.
	if in.Tool == Flux && len(documents) > 0 {
		c.Values = map[string]any{}
	}
	values := map[string]any{}
	for _, document := range slices.Concat(documents, in.Documents, []string{helm.Values}) {
		more, err := loader.LoadValues(strings.NewReader(document))
		if err != nil {
			return nil, fmt.Errorf("reading the values: %w", err)
		}
		values = loader.MergeMaps(values, more)
	}
	for _, parameter := range slices.Concat(in.Targeted, helm.Parameters) {
		if err := parameter.setIn(values); err != nil {
			return nil, fmt.Errorf("setting the value %s: %w", parameter.Name, err)
		}
	}
	return values, nil
}

func (p Parameter) setIn(values map[string]any) error {
	if p.isLiteral {
		return strvals.ParseLiteralInto(p.Name+"="+p.Value, values)
	}
	value := p.Value
	if !strings.HasPrefix(value, "{") {
		value = strings.NewReplacer(`\,`, `\,`, ",", `\,`).Replace(value)
	}
	if p.ForceString {
		return strvals.ParseIntoString(p.Name+"="+value, values)
	}
	return strvals.ParseInto(p.Name+"="+value, values)
}

// postRender applies an overlay to the output of a chart.
func (v *view) postRender(objects []Object, overlay Overlay) ([]Object, error) {
	var top types.Kustomization
	generated, templates := map[string][]byte{}, map[string]string{}
	for i, object := range objects {
		data, err := object.MarshalJSON()
		if err != nil {
			return nil, err
		}
		name := fmt.Sprintf("rendered-%d.json", i)
		generated[name] = data
		templates[name] = object.File
		top.Resources = append(top.Resources, name)
	}
	objects, err := v.run("kustomization.yaml", overlay.addTo(top), generated)
	for i := range objects {
		objects[i].File = templates[objects[i].File]
	}
	return objects, err
}
