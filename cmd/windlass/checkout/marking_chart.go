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
		var found bool
		if current, found = j.setStrategy(release); !found {
			return errors.New(cause + ", and run the command again")
		}
		j.outcome.Repackaged = append(j.outcome.Repackaged, release)
	}
}

// setStrategy tries each HelmRelease in the files, since the one that is rendered may come from a base and a patch.
func (j *job) setStrategy(release string) (Rendering, bool) {
	for _, file := range j.baseline().Files {
		for _, root := range j.documents(file) {
			add, found := strategyEdit(root, j.linesOf(file))
			if !found {
				continue
			}
			edits := append(slices.Clip(j.edits), add)
			after, err := j.checkout.Render(j.clusters[j.index].Source, j.apply(edits))
			if err == nil && after.charts[release].ReconcileStrategy == "Revision" {
				j.edits = edits
				return after, true
			}
		}
	}
	return Rendering{}, false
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
