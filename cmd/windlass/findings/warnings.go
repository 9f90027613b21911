// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
)

// The code in warnings*.go lists warnings about many clusters.

// WarningsByText groups the clusters that have the same warning.
type WarningsByText struct {
	texts    []string
	clusters map[string][]string
}

// Add ignores empty texts.
func (w *WarningsByText) Add(cluster string, texts ...string) {
	if w.clusters == nil {
		w.clusters = map[string][]string{}
	}
	for _, text := range texts {
		if w.clusters[text] = append(w.clusters[text], cluster); text != "" && len(w.clusters[text]) == 1 {
			w.texts = append(w.texts, text)
		}
	}
}

// Lines returns each text once, after the names of its first clusters.
func (w *WarningsByText) Lines() []string { return w.lines(policy.JoinNames) }

// FullLines is Lines with all names.
func (w *WarningsByText) FullLines() []string {
	return w.lines(func(names []string) string { return strings.Join(names, ", ") })
}

func (w *WarningsByText) lines(join func([]string) string) (lines []string) {
	for _, text := range w.texts {
		lines = append(lines, join(w.clusters[text])+": "+term.Line(text))
	}
	return lines
}
