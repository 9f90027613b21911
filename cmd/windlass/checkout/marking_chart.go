// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"errors"
	"slices"

	"go.yaml.in/yaml/v3"
)

const (
	strategyKey   = "reconcileStrategy"
	strategyEntry = strategyKey + ": Revision"
)

// repackageCharts makes Flux read the marked files of a chart at each commit. It fails unless it can edit each HelmRelease that does not.
func (j *job) repackageCharts() error {
	current := j.baseline()
	for {
		release, cause := current.ignoring(j.markedFiles)
		if release == "" {
			return nil
		}
		if j.edits, current = j.withStrategy(j.index, release, j.edits); j.edits == nil {
			return errors.New(cause + ", and run the command again")
		}
		j.outcome.Repackaged = append(j.outcome.Repackaged, release)
	}
}

// withStrategy adds the edit for a HelmRelease to the earlier ones, and renders them. They are nil if there is no such edit. It tries
// each HelmRelease in the files of a cluster, since the one that is rendered may come from a base and a patch.
func (w *workspace) withStrategy(cluster int, release string, earlier []edit) ([]edit, Rendering) {
	for _, file := range w.baselines[cluster].Files {
		for _, root := range w.documents(file) {
			add, found := strategyEdit(root, w.linesOf(file))
			if !found {
				continue
			}
			edits := append(slices.Clip(earlier), add)
			after, err := w.checkout.Render(w.clusters[cluster].Source, w.apply(edits))
			if err == nil && after.charts[release].ReconcileStrategy == "Revision" {
				return edits, after
			}
		}
	}
	return nil, Rendering{}
}

// strategyEdit adds the strategy to the chart of a HelmRelease that has none, in the style of that mapping.
func strategyEdit(root *yaml.Node, lines []line) (edit, bool) {
	key, chart := root, root
	for _, name := range []string{"spec", "chart", "spec"} {
		key, chart = entry(chart, name)
	}
	switch {
	case valueOf(root, "kind") != helmRelease, chart == nil, chart.Kind != yaml.MappingNode, valueOf(chart, strategyKey) != "":
		return edit{}, false
	case isBlockMapping(chart):
		return lines[key.Line-1].appendLines(chart.Content[0].Column-1, strategyEntry), true
	}
	return prependInFlow(chart, lines, strategyEntry)
}
