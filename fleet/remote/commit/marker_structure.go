// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"path"
	"sort"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Document describes a YAML document. Helm values have at most a Cluster and a Release.
type Document struct {
	// Line is its first.
	Line                  int
	Kind, Namespace, Name string
	// Cluster is the name of the Cluster that it is, or says that it belongs to.
	Cluster string
	// Release is the name that Helm values in it give their cluster or their release.
	Release string
}

// role is the use of a value, where that limits what can be written.
type role uint8

const (
	anyValue role = iota
	// ownName is metadata.name, and otherName the name in a reference.
	ownName
	otherName
	labelValue
	shellCommand
)

// restricted reports whether Kubernetes restricts the characters of the value.
func (r role) restricted() bool { return r == ownName || r == otherName || r == labelValue }

// leaf is a scalar, an alias or a flow collection.
type leaf struct {
	*yaml.Node

	document *Document
	role     role
}

// addStructure sets the document and the role of each marker. It refuses lines that only look like a marked value, because they continue a
// string or a flow collection. In block scalars, and in files that are not YAML until they are rendered, the line alone decides that.
func addStructure(content []byte, markers []Marker) error {
	leaves, isYAML := leavesOf(content)
	if !isYAML {
		return nil
	}
	var documents []*Document
	blocks := map[*yaml.Node][]leaf{}
	for i, m := range markers {
		last, found := leafAt(leaves, m.Line)
		switch {
		case found && last.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0:
			if _, parsed := blocks[last.Node]; !parsed {
				blocks[last.Node], _ = leavesOf([]byte(last.Value))
			}
			if inner, found := leafAt(blocks[last.Node], m.Line-last.Line); found && inner.Value == m.Value {
				last.role = inner.role
				last.document.Release = cmp.Or(last.document.Release, inner.document.Release)
			}
		case !found, last.Line != m.Line, !m.isIn(last.Value):
			return m.locate(errAmbiguous)
		}
		markers[i].role = last.role
		documents = append(documents, last.document)
	}
	for i, d := range documents { // A later block may have completed it.
		markers[i].Document = *d
	}
	return nil
}

// isIn reports whether the marker is on a scalar that YAML has parsed.
func (m Marker) isIn(scalar string) bool {
	if m.inCommand {
		return strings.Contains(scalar, m.Value)
	}
	return scalar == m.Value
}

// leafAt returns the last leaf that starts on a line or before it.
func leafAt(leaves []leaf, line int) (leaf, bool) {
	if after := sort.Search(len(leaves), func(i int) bool { return leaves[i].Line > line }); after > 0 {
		return leaves[after-1], true
	}
	return leaf{}, false
}

// leavesOf returns the leaves of all documents, in order. Each item of a List counts as a document.
func leavesOf(content []byte) (leaves []leaf, isYAML bool) {
	for decoder := yaml.NewDecoder(bytes.NewReader(content)); ; {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return leaves, errors.Is(err, io.EOF)
		}
		objects := document.Content
		if len(objects) == 1 && field(objects[0], "kind").Value == "List" {
			objects = field(objects[0], "items").Content
		}
		for _, root := range objects {
			leaves = appendLeaves(leaves, root, describe(root), "", "")
		}
	}
}

// appendLeaves gets the last two keys that lead to a node.
func appendLeaves(leaves []leaf, node *yaml.Node, in *Document, parent, key string) []leaf {
	if len(node.Content) == 0 || node.Style&yaml.FlowStyle != 0 {
		return append(leaves, leaf{node, in, roleOf(parent, key)})
	}
	patched := field(node, "path").Value
	for i, child := range node.Content {
		switch {
		case node.Kind == yaml.SequenceNode && commandList.MatchString(key):
			leaves = appendLeaves(leaves, child, in, key, "-")
		case node.Kind != yaml.MappingNode, i%2 == 0:
			leaves = appendLeaves(leaves, child, in, "", "")
		case patched != "" && node.Content[i-1].Value == "value": // a JSON patch
			leaves = appendLeaves(leaves, child, in, path.Base(path.Dir(patched)), path.Base(patched))
		default:
			leaves = appendLeaves(leaves, child, in, key, node.Content[i-1].Value)
		}
	}
	return leaves
}

func roleOf(parent, key string) role {
	switch {
	case commandList.MatchString(parent) && strings.Trim(key, "-0123456789") == "":
		return shellCommand
	case parent == "labels", parent == "matchLabels":
		return labelValue
	case parent == "metadata" && key == "name":
		return ownName
	case parent == "topology" && key == "class", key == "name" && (strings.HasSuffix(parent, "Ref") || parent == "infrastructureTemplate"):
		return otherName
	}
	return anyValue
}

func describe(root *yaml.Node) *Document {
	meta := field(root, "metadata")
	d := &Document{Line: root.Line, Kind: field(root, "kind").Value, Namespace: field(meta, "namespace").Value, Name: field(meta, "name").Value}
	d.Cluster = cmp.Or(field(field(root, "spec"), "clusterName").Value, field(field(meta, "labels"), "cluster.x-k8s.io/cluster-name").Value, field(root, "clusterName").Value)
	if d.Kind == "Cluster" {
		d.Cluster = d.Name
	}
	d.Release = releaseName(root)
	return d
}

// releaseName searches a values file, a HelmRelease or an Application for the keys with which charts name a cluster.
func releaseName(root *yaml.Node) string {
	for _, values := range []string{"", "global.", "spec.values.", "spec.values.global.", "spec.source.helm.valuesObject.", "spec.source.helm.", "spec."} {
		for _, name := range []string{"clusterName", "cluster.name", "global.metadata.name", "fullnameOverride", "nameOverride", "releaseName", "name"} {
			node := root
			for key := range strings.SplitSeq(values+name, ".") {
				node = field(node, key)
			}
			if node.Value != "" {
				return node.Value
			}
		}
	}
	return ""
}

// field returns the value under a key of a mapping, or an empty node.
func field(node *yaml.Node, key string) *yaml.Node {
	for i := 1; node.Kind == yaml.MappingNode && i < len(node.Content); i += 2 {
		if node.Content[i-1].Value == key {
			return node.Content[i]
		}
	}
	return &yaml.Node{}
}
