// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

var errTemplated = errors.New("it is a template; put the values that explain prints without --manifest into its inputs")

// document is a YAML document with its separator and comments. An encoder would change its layout, so values are replaced in the text.
type document struct {
	text string
	// firstLine counts the lines of the file before it.
	firstLine int
	root      node
	edits     []manifestEdit
	// replacements take its place, or follow it if isKept.
	replacements []*document
	isKept       bool
}

// manifestEdit replaces the text from start to end.
type manifestEdit struct {
	start, end int
	text       string
}

var (
	separator          = regexp.MustCompile(`(?m)^---(\s|$)`)
	templateExpression = regexp.MustCompile(`\$\{|\{\{|\$\(`)
	integer            = regexp.MustCompile(`^(0|[1-9][0-9]*)$`)
)

func split(content string) (all []*document, err error) {
	start := 0
	for _, next := range append(separator.FindAllStringIndex(content, -1), []int{len(content)}) {
		d := &document{text: content[start:next[0]], firstLine: strings.Count(content[:start], "\n"), root: node{&yaml.Node{}}}
		var parsed yaml.Node
		if err := yaml.Unmarshal([]byte(d.text), &parsed); err != nil {
			if templateExpression.MatchString(d.text) {
				return nil, fmt.Errorf("the document at line %d is not YAML, probably because %w", d.firstLine+1, errTemplated)
			}
			return nil, fmt.Errorf("the document at line %d: %w", d.firstLine+1, err)
		}
		if len(parsed.Content) > 0 {
			d.root = node{parsed.Content[0]}
		}
		if d.root.at("metadata.name").isTemplated() || d.root.at("metadata.namespace").isTemplated() {
			return nil, errTemplated
		}
		all = append(all, d)
		start = next[0]
	}
	return all, nil
}

func (d *document) id() string {
	return d.root.at("kind").Value + " " + d.root.at("metadata.name").Value
}

// set replaces a value, and keeps its quotes and its type.
func (d *document) set(n node, field, value string) error {
	switch {
	case !n.exists():
		return fmt.Errorf("%s has no %s; add it, with the value %s", d.id(), field, value)
	case n.isTemplated():
		return errTemplated
	case n.Value == value:
		return nil
	}
	quote := map[yaml.Style]string{yaml.SingleQuotedStyle: "'", yaml.DoubleQuotedStyle: `"`}[n.Style]
	start, old := d.offset(n), quote+n.Value+quote
	if old == "" || !strings.HasPrefix(d.text[start:], old) {
		return fmt.Errorf("line %d: %s must be a value on one line, without an anchor, an alias or a tag", d.firstLine+n.Line, field)
	}
	d.edits = append(d.edits, manifestEdit{start, start + len(old), spell(value, quote, n.Tag == "!!int")})
	return nil
}

func spell(value, quote string, wasInteger bool) string {
	encoded, err := yaml.Marshal(value)
	isPlain := err == nil && string(encoded) == value+"\n" && !strings.ContainsAny(value, ",?[]{}")
	switch {
	case quote == "'":
		return quote + strings.ReplaceAll(value, "'", "''") + quote
	case quote == "" && isPlain, wasInteger && integer.MatchString(value):
		return value
	}
	return strconv.Quote(value)
}

// offset converts the line and the column of a node, which counts characters.
func (d *document) offset(n node) int {
	lines := strings.SplitAfter(d.text, "\n")
	if n.Line > len(lines) {
		return len(d.text)
	}
	line := []rune(lines[n.Line-1])
	return len(strings.Join(lines[:n.Line-1], "")) + len(string(line[:min(n.Column-1, len(line))]))
}

// String returns the edited text.
func (d *document) String() string {
	text := d.text
	for _, e := range slices.SortedFunc(slices.Values(d.edits), func(a, b manifestEdit) int { return cmp.Compare(b.start, a.start) }) {
		text = text[:e.start] + e.text + text[e.end:]
	}
	newline := "\n"
	if strings.Contains(text, "\r\n") {
		newline = "\r\n"
	}
	for i, r := range d.replacements {
		if i == 0 && !d.isKept {
			text = r.String()
			continue
		}
		text = strings.TrimSuffix(text, newline) + newline
		if !strings.HasPrefix(r.text, "---") {
			text += "---" + newline
		}
		text += r.String()
	}
	return text
}

// node is empty for a field that does not exist.
type node struct{ *yaml.Node }

func (n node) exists() bool { return n.Kind != 0 }

// isTemplated applies to a place that needs a scalar. YAML reads an unquoted {{ .Values.x }} as a mapping.
func (n node) isTemplated() bool {
	return n.Kind == yaml.MappingNode || templateExpression.MatchString(n.Value)
}

// at returns the first of some paths, such as volumes[0].image, that exists.
func (n node) at(paths ...string) node {
	for _, path := range paths {
		found := n
		for key := range strings.FieldsFuncSeq(path, func(r rune) bool { return strings.ContainsRune(".[]", r) }) {
			found = found.child(key)
		}
		if found.exists() {
			return found
		}
	}
	return node{&yaml.Node{}}
}

func (n node) child(key string) node {
	for i, child := range n.Content {
		isValue := n.Kind == yaml.MappingNode && i%2 == 1 && n.Content[i-1].Value == key
		isItem := n.Kind == yaml.SequenceNode && strconv.Itoa(i) == key
		if isValue || isItem {
			return node{child}
		}
	}
	return node{&yaml.Node{}}
}

// named returns the item of a list that has a name.
func (n node) named(name string) node {
	for _, item := range n.Content {
		if (node{item}).at("name").Value == name {
			return node{item}
		}
	}
	return node{&yaml.Node{}}
}
