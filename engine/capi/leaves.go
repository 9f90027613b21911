// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"hash/fnv"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Leaf is a string or a number in an object.
type Leaf struct {
	// Keys are its path. An entry of a list has a key such as [0].
	Keys   []string
	Value  string
	Number bool
}

var (
	imageName  = regexp.MustCompile(`(image|ami|template)s?((filter)?name|id|uuid|ref)?s?$`)
	nonLetters = regexp.MustCompile(`[^a-z]`)
)

// NamesImage reports whether a field, such as node.image.name, is named like a node image.
func NamesImage(field string) bool {
	return imageName.MatchString(nonLetters.ReplaceAllString(strings.ToLower(field), ""))
}

// Path returns the keys in the form images[0].name.
func (l Leaf) Path() string { return strings.ReplaceAll(strings.Join(l.Keys, "."), ".[", "[") }

// Leaves returns the strings and numbers below a path, with the keys that follow it.
func Leaves(u *unstructured.Unstructured, path ...string) []Leaf {
	last := len(path) - 1
	return object{u.Object}.descend(path[:last]).leaves(path[last])
}

// SetLeaf changes the value of one of the Leaves below a path. A number must be an integer.
func SetLeaf(u *unstructured.Unstructured, l Leaf, path ...string) {
	keys := slices.Concat(path, l.Keys)
	key, field := keys[len(keys)-1], keys[len(keys)-2]
	outer := object{u.Object}.descend(keys[:len(keys)-2])
	inner := outer.children(field)
	inner.fields[key] = l.Value
	if n, err := strconv.ParseInt(l.Value, 10, 64); l.Number && err == nil {
		inner.fields[key] = n
	}
	list, _ := sliceAt(outer.fields, field) // children has copied the entries of a list.
	for i := range list {
		list[i] = inner.fields[indexKey(i)]
	}
}

func (o object) descend(keys []string) object {
	for _, key := range keys {
		o = o.children(key)
	}
	return o
}

func indexKey(i int) string { return "[" + strconv.Itoa(i) + "]" }

// leaves returns the strings and numbers in one field, sorted by their keys, which follow the given ones.
func (o object) leaves(field string, keys ...string) (all []Leaf) {
	switch v := o.fields[field].(type) {
	case string:
		return []Leaf{{Keys: slices.Clone(keys), Value: v}}
	case int64:
		return []Leaf{{Keys: slices.Clone(keys), Value: strconv.FormatInt(v, 10), Number: true}}
	case float64:
		return []Leaf{{Keys: slices.Clone(keys), Value: strconv.FormatFloat(v, 'f', -1, 64), Number: true}}
	}
	inner := o.children(field)
	for _, key := range slices.Sorted(maps.Keys(inner.fields)) {
		all = append(all, inner.leaves(key, append(keys, key)...)...)
	}
	return all
}

// children returns the fields of a map, or the entries of a list as if they were fields.
func (o object) children(field string) object {
	list, isList := sliceAt(o.fields, field)
	if !isList {
		return asObject(o.fields[field])
	}
	entries := object{new(unstructured.Unstructured).UnstructuredContent()}
	for i, entry := range list {
		entries.fields[indexKey(i)] = entry
	}
	return entries
}

// notMachineConfig are the fields in the spec of a control plane that do not describe its machines, or only refer to what does.
var notMachineConfig = []string{
	"controlPlaneEndpoint", "infrastructureTemplate", "machineTemplate", "paused", "remediation", "remediationStrategy", "replicas", "rollout",
	"rolloutAfter", "rolloutBefore", "rolloutStrategy", "version",
}

// MachineConfig returns the strings and numbers from which a template, or the spec of a control plane, makes machines.
func MachineConfig(u *unstructured.Unstructured) (all []Leaf) {
	spec := asObject(u.Object["spec"])
	for _, field := range slices.Sorted(maps.Keys(spec.fields)) {
		if !slices.Contains(notMachineConfig, field) {
			all = append(all, spec.leaves(field, field)...)
		}
	}
	return all
}

// configHashField holds ControlPlane.ConfigHash in a trimmed object, which lacks most of its spec.
const configHashField = "configHash"

func configHash(u *unstructured.Unstructured) string {
	if kept, found := u.Object[configHashField].(string); found || !strings.HasSuffix(u.GetKind(), "ControlPlane") {
		return kept
	}
	leaves, hash := MachineConfig(u), fnv.New32a()
	if len(leaves) == 0 {
		return ""
	}
	for _, l := range leaves {
		_, _ = hash.Write([]byte(l.Path() + "=" + l.Value + "\n"))
	}
	return strconv.FormatUint(uint64(hash.Sum32()), 36)
}
