// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package marker

import (
	"bytes"
	"errors"
	"io"
	"sort"

	"go.yaml.in/yaml/v3"
)

// checkStructure refuses lines that only look like a marked value, because they continue a string or a flow collection. In block scalars,
// and in files that are not YAML until they are rendered, the line alone decides.
func checkStructure(content []byte, markers []Marker) error {
	if len(markers) == 0 {
		return nil
	}
	leaves, isYAML := leavesOf(content)
	if !isYAML {
		return nil
	}
	for _, m := range markers {
		after := sort.Search(len(leaves), func(i int) bool { return leaves[i].Line > m.Line })
		if after == 0 {
			return m.locate(errAmbiguous)
		}
		last := leaves[after-1]
		inBlock := last.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0
		if !inBlock && (last.Line != m.Line || last.Value != m.Value) {
			return m.locate(errAmbiguous)
		}
	}
	return nil
}

// leavesOf returns the scalars, aliases and flow collections of all documents, in order.
func leavesOf(content []byte) (leaves []*yaml.Node, isYAML bool) {
	for decoder := yaml.NewDecoder(bytes.NewReader(content)); ; {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return leaves, errors.Is(err, io.EOF)
		}
		leaves = appendLeaves(leaves, &document)
	}
}

func appendLeaves(leaves []*yaml.Node, node *yaml.Node) []*yaml.Node {
	if len(node.Content) == 0 || node.Style&yaml.FlowStyle != 0 {
		return append(leaves, node)
	}
	for _, child := range node.Content {
		leaves = appendLeaves(leaves, child)
	}
	return leaves
}
