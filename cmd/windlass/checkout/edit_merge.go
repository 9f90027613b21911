// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// mergeInto returns the edits that give a document the values of a patch, which is YAML too. They follow the style of the document, and
// keep its comments and every other byte. It reports false if the two have different structures.
func mergeInto(document *yaml.Node, lines []line, patch string) ([]edit, bool) {
	var parsed yaml.Node
	if yaml.Unmarshal([]byte(patch), &parsed) != nil || len(parsed.Content) == 0 {
		return nil, false
	}
	return mergeNode(nil, document, parsed.Content[0], lines)
}

// mergeNode merges a patch into the value of a key. The key is nil for a whole document.
func mergeNode(key, value, patch *yaml.Node, lines []line) (all []edit, ok bool) {
	if value.Kind != patch.Kind {
		return nil, false
	}
	missing := &yaml.Node{Kind: patch.Kind}
	switch patch.Kind {
	case yaml.MappingNode:
		for pair := range slices.Chunk(patch.Content, 2) {
			ownKey, ownValue := entry(value, pair[0].Value)
			if ownKey == nil {
				missing.Content = append(missing.Content, pair...)
				continue
			}
			edits, merged := mergeNode(ownKey, ownValue, pair[1], lines)
			if !merged {
				return nil, false
			}
			all = append(all, edits...)
		}
	case yaml.SequenceNode:
		missing.Content = slices.DeleteFunc(slices.Clone(patch.Content), func(item *yaml.Node) bool {
			return slices.ContainsFunc(value.Content, func(own *yaml.Node) bool { return own.Value == item.Value })
		})
	case yaml.ScalarNode:
		return replaceScalar(value, patch.Value, lines)
	case yaml.DocumentNode, yaml.AliasNode:
		return nil, false
	}
	if len(missing.Content) == 0 {
		return all, true
	}
	add, ok := insertInto(key, value, missing, lines)
	return append(all, add), ok
}

func replaceScalar(scalar *yaml.Node, text string, lines []line) ([]edit, bool) {
	if scalar.Value == text {
		return nil, true
	}
	l, start := positionOf(scalar, lines)
	at := strings.Index(l.text[start:], scalar.Value)
	return []edit{occurrence{l, start + at, scalar.Value}.replace(text)}, at >= 0 && scalar.Value != ""
}

// positionOf returns the line of a node, and its offset in that. The parser counts characters instead of bytes.
func positionOf(n *yaml.Node, lines []line) (line, int) {
	l := lines[n.Line-1]
	characters := []rune(l.text)
	return l, min(len(string(characters[:min(n.Column-1, len(characters))])), len(l.text))
}

// insertInto adds the entries or the items of a node at the start of a mapping or a list. At the top of a document, they go last.
func insertInto(key, parent, added *yaml.Node, lines []line) (edit, bool) {
	resetStyle(added)
	added.Style = parent.Style & yaml.FlowStyle
	var b strings.Builder
	encoder := yaml.NewEncoder(&b)
	encoder.SetIndent(2)
	if encoder.Encode(added) != nil || encoder.Close() != nil {
		return edit{}, false
	}
	text := strings.TrimSuffix(b.String(), "\n")
	if added.Style == yaml.FlowStyle {
		return prependInFlow(parent, lines, text[1:len(text)-1])
	}
	indent := lines[parent.Content[0].Line-1].indent()
	if key == nil {
		return endOfEntry(parent.Content[len(parent.Content)-2], lines).appendLines(indent, strings.Split(text, "\n")...), true
	}
	return lines[key.Line-1].appendLines(indent, strings.Split(text, "\n")...), true
}

func resetStyle(n *yaml.Node) {
	n.Style = 0
	for _, child := range n.Content {
		resetStyle(child)
	}
}

// prependInFlow adds text after the opening bracket of a mapping or a list in flow style.
func prependInFlow(parent *yaml.Node, lines []line, text string) (edit, bool) {
	l, start := positionOf(parent, lines)
	bracket := strings.IndexAny(l.text[start:], "{[")
	if len(parent.Content) > 0 {
		text += ", "
	}
	return edit{path: l.path, offset: l.offset + start + bracket + 1, text: text}, bracket >= 0
}
