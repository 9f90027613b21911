// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"path"

	"go.yaml.in/yaml/v3"
)

// documents returns the top nodes of a YAML file, up to the first document that cannot be parsed.
func (w *workspace) documents(file string) []*yaml.Node {
	if _, found := w.parsed[file]; !found {
		w.parsed[file] = documentsOf(file, w.read(file))
	}
	return w.parsed[file]
}

func documentsOf(file string, data []byte) (all []*yaml.Node) {
	// After a lone CR, the parser counts other lines than splitLines does.
	if !mayHaveMarkers(path.Base(file)) || bytes.Count(data, []byte("\r")) != bytes.Count(data, []byte("\r\n")) || bytes.ContainsAny(data, "\u0085\u2028\u2029") {
		return nil
	}
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document yaml.Node
		if decoder.Decode(&document) != nil {
			return all
		}
		all = append(all, document.Content...)
	}
}

// entry returns a key of a mapping and its value; both are nil if there is none.
func entry(mapping *yaml.Node, name string) (key, value *yaml.Node) {
	for i := 1; mapping != nil && mapping.Kind == yaml.MappingNode && i < len(mapping.Content); i += 2 {
		if mapping.Content[i-1].Value == name {
			return mapping.Content[i-1], mapping.Content[i]
		}
	}
	return nil, nil
}

func valueOf(mapping *yaml.Node, name string) string {
	if _, value := entry(mapping, name); value != nil {
		return value.Value
	}
	return ""
}

func isBlockMapping(n *yaml.Node) bool {
	return n != nil && n.Kind == yaml.MappingNode && n.Style&yaml.FlowStyle == 0
}

func isBlockSequence(n *yaml.Node) bool {
	return n.Kind == yaml.SequenceNode && n.Style&yaml.FlowStyle == 0
}
