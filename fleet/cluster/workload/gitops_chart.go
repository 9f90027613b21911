// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"
)

// By default, Flux packages a chart from Git only when the version in its Chart.yaml changes. A commit to its values then has no effect,
// until a later version of the chart delivers it, and replaces the control plane at any time.

// ChartSpec is spec.chart.spec of a HelmRelease.
type ChartSpec struct {
	Chart             string   `json:"chart"`
	SourceRef         ToolRef  `json:"sourceRef"`
	ValuesFiles       []string `json:"valuesFiles"`
	ReconcileStrategy string   `json:"reconcileStrategy"`
}

func (c ChartSpec) keepsPackage() bool {
	return c.SourceRef.Kind == gitRepository && c.ReconcileStrategy != "Revision"
}

// Ignores explains why a commit to some files of the chart's repository would not be applied. It continues the name of the HelmRelease,
// and is empty if the commit would be.
func (c ChartSpec) Ignores(files []string) string {
	i := slices.IndexFunc(files, c.packages)
	if i < 0 || !c.keepsPackage() || slices.Contains(files, path.Join(".", c.Chart, "Chart.yaml")) {
		return ""
	}
	return "ignores a commit to " + files[i] + " until the version of its chart changes; set its spec.chart.spec.reconcileStrategy to Revision"
}

// packages omits the other files in the chart's directory, which may be the root of the repository.
func (c ChartSpec) packages(file string) bool {
	inChart := func(name string) string { return path.Join(".", c.Chart, name) }
	return slices.ContainsFunc(c.ValuesFiles, func(name string) bool { return path.Join(".", name) == file }) ||
		len(c.ValuesFiles) == 0 && file == inChart("values.yaml") ||
		strings.HasPrefix(file, inChart("templates")+"/") || strings.HasPrefix(file, inChart("charts")+"/")
}

// keepsOwnChart reports whether a HelmRelease keeps the package of a chart that is known to be in the hub's repository.
func (t Tool) keepsOwnChart(ctx context.Context, get Getter, release object) (bool, error) {
	chart := release.Spec.Chart.Spec
	if !chart.keepsPackage() {
		return false, nil
	}
	chart.SourceRef.Namespace = cmp.Or(chart.SourceRef.Namespace, release.ref.Namespace)
	u, _, err := get.object(ctx, chart.SourceRef)
	if u == nil {
		return false, err
	}
	source, err := decode(chart.SourceRef, u)
	return len(t.ownSources(source)) > 0, err
}

// Ignores names a HelmRelease that would not apply a commit to some files, and the fix.
func (t Tool) Ignores(files []string) string {
	return t.first(func(o object) string {
		if !o.keepsOwnChart {
			return ""
		}
		return o.Spec.Chart.Spec.Ignores(files)
	})
}
