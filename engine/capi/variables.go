// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// controlPlanePool is the Variable.Pool of the control plane.
const controlPlanePool = "control-plane"

// maxVariableDepth is the number of keys in the longest path inside a variable that is read.
const maxVariableDepth = 3

var (
	clusterVariables      = []string{"spec", "topology", "variables"}
	controlPlaneOverrides = []string{"spec", "topology", "controlPlane", "variables", "overrides"}
	poolOverrides         = []string{"variables", "overrides"}
)

// Variable is a variable of a Cluster, or an override, which replaces its whole value for one node group.
type Variable struct {
	Name string
	// Pool is the name of a pool in spec.topology, or control-plane. It is empty for a variable of the Cluster.
	Pool string
	// Strings has the strings in its value that are empty or plain names, by paths such as image.name. The path of the value itself is empty.
	Strings map[string]string
}

// variableList is a list of variables in a Cluster, with its JSON pointer and its path in an entry of managedFields.
type variableList struct {
	pool, pointer string
	managed       []string
	entries       []any
}

func (o object) variableLists() (all []variableList) {
	if entries, is := sliceAt(o.fields, clusterVariables...); is {
		all = append(all, variableList{"", pointer(clusterVariables), fieldsPath(clusterVariables), entries})
	}
	if entries, is := sliceAt(o.fields, controlPlaneOverrides...); is {
		all = append(all, variableList{controlPlanePool, pointer(controlPlaneOverrides), fieldsPath(controlPlaneOverrides), entries})
	}
	for _, path := range [...][]string{poolsOfTopology, machinePoolsOfTopology} {
		pools, _ := sliceAt(o.fields, path...)
		for i, pool := range pools {
			if entries, is := sliceAt(asObject(pool).fields, poolOverrides...); is {
				name := asObject(pool).text("name")
				all = append(all, variableList{
					name, pointer(path) + "/" + strconv.Itoa(i) + pointer(poolOverrides),
					append(fieldsPath(path), entryKey(name), "f:variables", "f:overrides"), entries,
				})
			}
		}
	}
	return all
}

func pointer(path []string) string { return "/" + strings.Join(path, "/") }

// entryKey identifies the entry of a list in managedFields.
func entryKey(name string) string { return fmt.Sprintf(`k:{"name":%q}`, name) }

// valuePath returns the keys of a string in the entry of a variable.
func valuePath(path string) []string {
	return strings.Split(strings.TrimSuffix("value."+path, "."), ".")
}

func (o object) variables() (all []Variable) {
	for _, list := range o.variableLists() {
		for _, entry := range list.entries {
			all = append(all, asObject(entry).variable(list.pool))
		}
	}
	return all
}

func (o object) variable(pool string) Variable {
	v := Variable{Name: o.text("name"), Pool: pool, Strings: map[string]string{}}
	o.collectStrings("value", nil, v.Strings)
	return v
}

// collectStrings adds the plain strings in one field, whose path inside the variable is given.
func (o object) collectStrings(field string, path []string, into map[string]string) {
	if s, is := o.fields[field].(string); is && isPlain(s, "-._:/@+") && strings.IndexAny(s, "-._:@+") != 0 {
		into[strings.Join(path, ".")] = s
	}
	inner := asObject(o.fields[field])
	for key := range inner.fields {
		if len(path) < maxVariableDepth && key != "" && isPlain(key, "-_") {
			inner.collectStrings(key, append(path, key), into)
		}
	}
}

// isPlain reports whether a string is short, and has only letters, digits and the given punctuation.
func isPlain(s, punctuation string) bool {
	const longest = 253
	return len(s) <= longest && !strings.ContainsFunc(s, func(r rune) bool {
		alphanumeric := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
		return !alphanumeric && !strings.ContainsRune(punctuation, r)
	})
}

// keepVariables copies a list of variables, reduced to their names and Variable.Strings.
func (o object) keepVariables(into object, list []string) {
	entries, is := sliceAt(o.fields, list...)
	if !is {
		return
	}
	entries = slices.Clone(entries)
	for i, entry := range entries {
		v := asObject(entry).variable("")
		kept := map[string]any{"name": v.Name}
		for path, value := range v.Strings {
			setField(kept, value, valuePath(path)...)
		}
		entries[i] = kept
	}
	setField(into.fields, entries, list...)
}

// VariablePointers returns the JSON pointers of a string in the variables of a Cluster. v1beta1 allows several entries with one name.
func VariablePointers(cluster *unstructured.Unstructured, pool, name, path string) (all []string) {
	for _, list := range (object{cluster.Object}).variableLists() {
		for i, entry := range list.entries {
			if e := asObject(entry); list.pool == pool && e.text("name") == name && e.has(valuePath(path)...) {
				all = append(all, list.pointer+"/"+strconv.Itoa(i)+pointer(valuePath(path)))
			}
		}
	}
	return all
}

// VariableManagers returns the field managers that own a string in the variables of a Cluster, or an atomic value that contains it. The
// owner of a map without its fields looks like that of an atomic value, so only the innermost owners count.
func VariableManagers(cluster *unstructured.Unstructured, pool, name, path string) (managers []string) {
	lists := object{cluster.Object}.variableLists()
	i := slices.IndexFunc(lists, func(l variableList) bool { return l.pool == pool })
	if i < 0 {
		return nil
	}
	entries, _ := sliceAt(cluster.Object, "metadata", "managedFields")
	field := slices.Concat(lists[i].managed, []string{entryKey(name)}, fieldsPath(valuePath(path))[1:])
	for ; len(field) > 1 && len(managers) == 0; field = field[:len(field)-1] {
		for _, entry := range entries {
			if set, found, _ := unstructured.NestedFieldNoCopy(asObject(entry).fields, field...); found && len(asObject(set).fields) == 0 {
				managers = append(managers, asObject(entry).text("manager"))
			}
		}
	}
	return managers
}
