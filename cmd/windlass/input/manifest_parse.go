// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"

	yaml "go.yaml.in/yaml/v2"
	nodes "go.yaml.in/yaml/v3"
	kjson "sigs.k8s.io/json"
)

// Document is one value of a file.
type Document struct {
	// Place names the file, the document and the item, for errors.
	Place string
	// Value has the types of unstructured Kubernetes objects.
	Value any

	source []byte
	// path leads from the root of source to Value.
	path string
}

var step = regexp.MustCompile(`[^.\[\]]+`)

// Written returns a scalar field, such as spec.waves[0].percent, as the file spells it: 1.30 rather than 1.3.
func (d Document) Written(field string) (string, bool) {
	var root nodes.Node
	if nodes.Unmarshal(d.source, &root) != nil || len(root.Content) == 0 {
		return "", false
	}
	at := root.Content[0]
	for _, name := range step.FindAllString(d.path+field, -1) {
		if at = child(at, name); at == nil {
			return "", false
		}
	}
	return at.Value, at.Kind == nodes.ScalarNode
}

func child(parent *nodes.Node, name string) *nodes.Node {
	for i, node := range parent.Content {
		switch {
		case parent.Kind == nodes.SequenceNode && strconv.Itoa(i) == name:
			return node
		case parent.Kind == nodes.MappingNode && i%2 == 0 && node.Value == name:
			return parent.Content[i+1]
		}
	}
	return nil
}

// parse returns nil for a document that has only comments.
func parse(p part) (any, error) {
	var value any
	if p.json {
		duplicates, err := kjson.UnmarshalStrict(p.text, &value, kjson.DisallowDuplicateFields)
		return value, errors.Join(err, errors.Join(duplicates...))
	}
	err := parseYAML(p.text, true, &value)
	if duplicates := (*yaml.TypeError)(nil); errors.As(err, &duplicates) && bytes.Contains(p.text, []byte("<<")) {
		// Strict parsing takes a key that overrides a merged one for a duplicate.
		var root nodes.Node
		value = nil
		if err = errors.Join(nodes.Unmarshal(p.text, &root), duplicateKey(&root)); err == nil {
			err = parseYAML(p.text, false, &value)
		}
	}
	if err != nil {
		return nil, explain(err, p)
	}
	return asUnstructured(value), nil
}

var errIgnored = errors.New(`kubectl ignores the end of this document, after "..." or a top-level value; write --- between documents`)

func parseYAML(text []byte, strict bool, into *any) error {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.SetStrict(strict)
	switch err := decoder.Decode(into); {
	case errors.Is(err, io.EOF):
		return nil
	case err != nil:
		return err
	case !errors.Is(decoder.Decode(new(any)), io.EOF):
		return errIgnored
	}
	return nil
}

func duplicateKey(node *nodes.Node) error {
	seen := map[string]bool{}
	for i, c := range node.Content {
		if node.Kind == nodes.MappingNode && i%2 == 0 {
			if seen[c.Value] {
				return fmt.Errorf("yaml: line %d: key %q already set in map", c.Line, c.Value)
			}
			seen[c.Value] = true
		}
		if err := duplicateKey(c); err != nil {
			return err
		}
	}
	return nil
}

var (
	lineNumber = regexp.MustCompile(`\bline (\d+):`)
	tabbed     = regexp.MustCompile(`(?m)^ *\t+ *[^\s#]`)
	starred    = regexp.MustCompile(`(?m)(?::|-) +\*[^\w-]`)
)

// explain gives a parser error the line numbers of the file, and adds the fix for common mistakes.
func explain(err error, p part) error {
	text := err.Error()
	if !errors.Is(err, errIgnored) && !lineNumber.MatchString(text) && !strings.Contains(text, "anchor") {
		text = strings.Replace(text, "yaml: ", "yaml: line 1: ", 1) // the parser omits that one
	}
	text = lineNumber.ReplaceAllStringFunc(text, func(match string) string {
		n, _ := strconv.Atoi(match[len("line ") : len(match)-1])
		return fmt.Sprintf("line %d:", n+p.line-1)
	})
	switch {
	case strings.Contains(text, "cannot start any token") && tabbed.Match(p.text):
		text += ": YAML does not allow tabs for indentation; use spaces"
	case strings.Contains(text, "expected alphabetic or numeric") && starred.Match(p.text):
		text += `: a value that starts with * needs quotes, for example schedule: "*/30 22 * * 1-5"`
	}
	return errors.New(text)
}

// asUnstructured converts a YAML value as a round trip through JSON would.
func asUnstructured(value any) any {
	switch v := value.(type) {
	case map[any]any:
		object := make(map[string]any, len(v))
		for key, field := range v {
			name, is := key.(string)
			if !is {
				name = fmt.Sprint(key)
			}
			object[name] = asUnstructured(field)
		}
		return object
	case []any:
		for i := range v {
			v[i] = asUnstructured(v[i])
		}
	case int:
		return int64(v)
	case uint64:
		return float64(v)
	case float64:
		if v == math.Trunc(v) && math.Abs(v) < 1<<53 {
			return int64(v)
		}
	}
	return value
}
