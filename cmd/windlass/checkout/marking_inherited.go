// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A marker in a base would upgrade every cluster that uses it. A cluster that inherits its version or its image therefore gets a
// patch with the same value, and the marker goes there.

// inheritanceError means that the user has to give a cluster its own value. patch is nil if it has no kustomization.
type inheritanceError struct {
	target target
	patch  *patch
}

func (e *inheritanceError) Error() string {
	return fmt.Sprintf("it inherits %s from a file that other clusters can use too; set it to %s in a file of its own", e.target, e.target.current)
}

// patchInherited adds a patch for each target that has no marker yet, and fails for one that is not inherited.
func (j *job) patchInherited() error {
	missing := slices.DeleteFunc(slices.Clone(j.targets), func(t target) bool { return j.reached[t.field] })
	for _, t := range missing {
		if !j.inherited[t.field] {
			return fmt.Errorf("no line that can have a marker sets %s to %s", t, t.current)
		}
		added := j.addPatch(t, t.template)
		if added == nil {
			return &inheritanceError{t, j.suggestPatch(missing)}
		}
		j.noteValue(t)
		switch {
		case j.outcome.Patch == nil:
			j.outcome.Patch = added
		case j.outcome.Patch.Path == added.Path:
			j.outcome.Patch.Text += added.Text
		}
	}
	return nil
}

// suggestPatch returns the patch for a kustomization that cannot be edited, such as one in flow style. It has no markers, so that the
// cluster is marked as a whole by the next run.
func (j *job) suggestPatch(targets []target) *patch {
	own := slices.DeleteFunc(slices.Clone(j.scope.baseline.Files), func(file string) bool {
		return !isKustomization(file) || j.isBase(file) || places{j}.isShared(file)
	})
	if len(own) == 0 {
		return nil
	}
	var lines []string
	for _, t := range targets {
		lines = append(lines, jsonPatch{t, t.id.Name, t.current}.item(t.current)...)
	}
	nearest := slices.MaxFunc(own, func(a, b string) int { return cmp.Compare(j.nearness(a), j.nearness(b)) })
	return &patch{Path: nearest, Text: strings.Join(lines, "\n") + "\n"}
}
