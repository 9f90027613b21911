// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

// Groups collects the names that share a text.
type Groups struct {
	texts []string
	names map[string][]string
}

// Add ignores an empty text.
func (g *Groups) Add(name, text string) {
	if g.names == nil {
		g.names = map[string][]string{}
	}
	if g.names[text] = append(g.names[text], name); text != "" && len(g.names[text]) == 1 {
		g.texts = append(g.texts, text)
	}
}

// Lines returns each text once, after its names as a function joins them.
func (g *Groups) Lines(join func([]string) string) (lines []string) {
	for _, text := range g.texts {
		lines = append(lines, join(g.names[text])+": "+Line(text))
	}
	return lines
}
