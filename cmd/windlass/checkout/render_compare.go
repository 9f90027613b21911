// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Diff is how one result differs from another.
type Diff struct {
	Added, Removed []Object
	Changed        []Change
	// Failures are those that only the later result has. The objects that are missing because of them are in Removed.
	Failures []*RenderError
}

// Change is an object whose fields differ, which can include its name.
type Change struct {
	Before, After Object
	Fields        []Field
}

// Renamed reports whether the tool would create After and abandon Before.
func (c Change) Renamed() bool { return c.Before.GetName() != c.After.GetName() }

// Field is a changed value. A string is given as it is, another value as JSON, and one that is absent as "".
type Field struct {
	// Path locates the value in its object, for example spec.files[0].content.
	Path          string
	Before, After string
}

// compare returns what changes from before to after. An object counts as renamed if the same file has a new one of its kind.
func compare(before, after Rendering) Diff {
	var diff Diff
	type key struct {
		ObjectID
		source string
	}
	unmatched := map[key][]int{}
	for i, object := range after.Objects {
		unmatched[key{object.ID(), object.Source}] = append(unmatched[key{object.ID(), object.Source}], i)
	}
	matched := make([]bool, len(after.Objects))
	var gone []Object
	for _, object := range before.Objects {
		k := key{object.ID(), object.Source}
		if len(unmatched[k]) == 0 {
			gone = append(gone, object)
			continue
		}
		i := unmatched[k][0]
		unmatched[k] = unmatched[k][1:]
		matched[i] = true
		if change := changeOf(object, after.Objects[i]); len(change.Fields) > 0 {
			diff.Changed = append(diff.Changed, change)
		}
	}
	for i, object := range after.Objects {
		if !matched[i] {
			diff.Added = append(diff.Added, object)
		}
	}
	for _, object := range gone {
		i := renamedTo(object, diff.Added)
		if i < 0 {
			diff.Removed = append(diff.Removed, object)
			continue
		}
		diff.Changed = append(diff.Changed, changeOf(object, diff.Added[i]))
		diff.Added = slices.Delete(diff.Added, i, i+1)
	}
	for _, failure := range after.Failures {
		if !slices.ContainsFunc(before.Failures, func(e *RenderError) bool { return e.Source == failure.Source && e.Broken == failure.Broken }) {
			diff.Failures = append(diff.Failures, failure)
		}
	}
	return diff
}

// renamedTo returns the index of the added object that is most like one that is gone, or -1.
func renamedTo(gone Object, added []Object) int {
	best, fewest := -1, 0
	for i, candidate := range added {
		id := candidate.ID()
		id.Name = gone.GetName()
		if id != gone.ID() || candidate.File != gone.File || candidate.Source != gone.Source {
			continue
		}
		if count := len(changeOf(gone, candidate).Fields); best < 0 || count < fewest {
			best, fewest = i, count
		}
	}
	return best
}

func changeOf(before, after Object) Change {
	change := Change{Before: before, After: after}
	if before.Unstructured != after.Unstructured {
		change.Fields = differences("", before.Object, after.Object)
	}
	return change
}

// differences lists the leaves that differ. A map that is added or removed is listed by its entries.
func differences(at string, before, after any) []Field {
	var fields []Field
	beforeMap, wasMap := before.(map[string]any)
	afterMap, isMap := after.(map[string]any)
	wasMap = wasMap || before == nil
	isMap = isMap || after == nil
	if wasMap && isMap && len(beforeMap)+len(afterMap) > 0 {
		keys := slices.AppendSeq(slices.Collect(maps.Keys(beforeMap)), maps.Keys(afterMap))
		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			fields = append(fields, differences(strings.TrimPrefix(at+"."+key, "."), beforeMap[key], afterMap[key])...)
		}
		return fields
	}
	beforeList, _ := before.([]any)
	afterList, _ := after.([]any)
	if len(beforeList) > 0 && len(beforeList) == len(afterList) {
		for i := range beforeList {
			fields = append(fields, differences(fmt.Sprintf("%s[%d]", at, i), beforeList[i], afterList[i])...)
		}
		return fields
	}
	_, wasString := before.(string)
	_, isString := after.(string)
	if wasString == isString && show(before) == show(after) {
		return nil
	}
	return []Field{{Path: at, Before: show(before), After: show(after)}}
}

func show(value any) string {
	switch value := value.(type) {
	case nil:
		return ""
	case string:
		return value
	}
	data, _ := json.Marshal(value) // it was decoded from JSON
	return string(data)
}
