// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
)

// The hub edits marked lines, and renders nothing. One such line can reach much further than it seems: a variable that two clusters share
// upgrades both, and a renamed template leaves behind each reference that lacks a marker. This file compares the rendered objects before
// and after a commit, and reports what has changed besides the release of its cluster, or should have changed with it.

// objectChange is a changed object. Before is zero if the commit adds it, and After if the commit removes it.
type objectChange struct{ Change }

func (c objectChange) isAdded() bool   { return c.Before.Unstructured == nil }
func (c objectChange) isRemoved() bool { return c.After.Unstructured == nil }

func (c objectChange) isRenamed() bool { return !c.isAdded() && !c.isRemoved() && c.Renamed() }

func (c objectChange) changesMachineTemplate() bool {
	inSpec := func(f Field) bool { return strings.HasPrefix(f.Path, "spec.") }
	return strings.HasSuffix(c.object().GetKind(), "MachineTemplate") && slices.ContainsFunc(c.Fields, inSpec)
}

func (c objectChange) object() Object {
	if c.isAdded() {
		return c.After
	}
	return c.Before
}

func (c objectChange) id() ObjectID { return c.object().ID() }

func (c objectChange) String() string {
	switch {
	case c.isAdded():
		return "adds " + nameOf(c.After)
	case c.isRemoved():
		return "removes " + nameOf(c.Before)
	case c.Renamed():
		return "renames " + nameOf(c.Before) + " to " + c.After.GetName()
	}
	return "changes " + c.Fields[0].Path + " of " + nameOf(c.Before)
}

// commitEffect is what a commit does to the objects of one build.
type commitEffect struct {
	commit        findings.CommitPrediction
	before, after Rendering
	// changes omits the objects that only carry values.
	changes []objectChange
	owners  map[ObjectID][]string
}

func newEffect(commit findings.CommitPrediction, before, after Rendering, diff Diff) commitEffect {
	e := commitEffect{commit: commit, before: before, after: after, owners: ownersOf(before.Objects)}
	for _, c := range diff.Changed {
		e.changes = append(e.changes, objectChange{c})
	}
	for _, o := range diff.Removed {
		e.changes = append(e.changes, objectChange{Change{Before: o}})
	}
	for _, o := range diff.Added {
		e.changes = append(e.changes, objectChange{Change{After: o}})
	}
	e.changes = slices.DeleteFunc(e.changes, func(c objectChange) bool { return carriesValues(c.object(), before.Objects) })
	return e
}

func (e commitEffect) has(id ObjectID) bool {
	return slices.ContainsFunc(e.changes, func(c objectChange) bool { return c.id() == id })
}

func (e commitEffect) addFindings(r *findings.Rendering) {
	var renamed []Object
	var others, extras []string
	for _, c := range e.changes {
		o := c.object()
		isAbandoned := c.isRemoved() || c.isRenamed()
		switch other := e.otherOwner(c); {
		case other != "" && !slices.Contains(others, other):
			others = append(others, other)
			r.Warnings = append(r.Warnings, reachesCluster(other, c))
		case other != "":
		case isAbandoned && hasMachines(o):
			r.Warnings = append(r.Warnings, "the commit "+c.String()+", which abandons its machines or deletes them; keep the marked values out of that name")
		case isAbandoned && isTemplateKind(o.GetKind()):
			renamed = append(renamed, o)
		case c.changesMachineTemplate():
			r.Warnings = append(r.Warnings, commit.KeptName("the commit", o.GetKind(), o.GetName()))
		default:
			extras = append(extras, e.extrasOf(c)...)
		}
	}
	r.Warnings = slices.Concat(r.Warnings, e.staleReferences(renamed), e.staleScripts())
	addPruning(r, e.commit.Cluster, e.before.Objects, renamed)
	if len(extras) > 0 {
		r.Notes = append(r.Notes, "besides versions, images and template names, the commit "+policy.JoinNames(extras))
	}
	if missing := slices.Compact(slices.Sorted(slices.Values(e.after.Missing))); len(missing) > 0 {
		r.Notes = append(r.Notes, "the commit is rendered without "+policy.JoinNames(missing))
	}
}

// otherOwner returns another cluster to which a changed object belongs. If none of the rendered clusters has the expected name, the
// tool changes that later, so the first cluster that changes is taken for it.
func (e commitEffect) otherOwner(c objectChange) string {
	own := e.commit.Cluster.Spec.Cluster.Name
	if !slices.Contains(slices.Concat(slices.Collect(maps.Values(e.owners))...), own) {
		if i := slices.IndexFunc(e.changes, func(first objectChange) bool { return len(e.owners[first.id()]) > 0 }); i >= 0 {
			own = e.owners[e.changes[i].id()][0]
		}
	}
	for _, owner := range e.owners[c.id()] {
		if owner != own {
			return owner
		}
	}
	return ""
}

func reachesCluster(name string, c objectChange) string {
	return fmt.Sprintf("the commit also reaches cluster %s: it %s. Give each cluster its own marked lines", name, c)
}

// releaseField matches the paths in which a chart may put what it derives from a release.
var releaseField = regexp.MustCompile(`(?i)version|image|\bami|Ref\.name$|^metadata\.`)

// extrasOf describes the parts of a change that are neither marked themselves nor expected of a release.
func (e commitEffect) extrasOf(c objectChange) (all []string) {
	o := c.object()
	isMarked := slices.ContainsFunc(e.commit.Edits, func(edit commit.Edit) bool { return edit.Document.Kind == o.GetKind() })
	isOfCluster := len(e.owners[c.id()]) > 0 || isTemplateKind(o.GetKind())
	switch {
	case c.isAdded() && isTemplateKind(o.GetKind()):
		return nil
	case c.isAdded(), c.isRemoved(), !isMarked && !isOfCluster:
		return []string{c.String()}
	}
	for _, f := range c.Fields {
		hasValue := slices.ContainsFunc(e.commit.Edits, func(edit commit.Edit) bool {
			return strings.Contains(f.Before, strings.TrimPrefix(edit.Bare(), "v"))
		})
		if !hasValue && !releaseField.MatchString(f.Path) {
			all = append(all, "changes "+f.Path+" of "+nameOf(o))
		}
	}
	return all
}

// staleReferences warns of each object that still names a template which is no longer rendered.
func (e commitEffect) staleReferences(renamed []Object) (all []string) {
	for _, template := range renamed {
		for _, o := range e.after.Objects {
			if slices.Contains(referencesOf(o), referenceTo(template)) {
				all = append(all, fmt.Sprintf("the commit renames %s, but %s still refers to that name; mark the reference too", nameOf(template), nameOf(o)))
			}
		}
	}
	return all
}

// staleScripts warns of bootstrap commands that would install the old version. The hub sees none that are outside the cluster's path.
func (e commitEffect) staleScripts() (all []string) {
	for _, group := range model.NodeGroupsOf(e.commit.Cluster, policy.ControlPlaneFirst) {
		source, number := group.KubeletSource, strings.TrimPrefix(group.Version, "v")
		isReplaced := slices.ContainsFunc(e.commit.Edits, func(edit commit.Edit) bool { return edit.Version() == group.Version })
		if source == nil || source.Type != fleetv1.KubeletScript || !isReplaced {
			continue
		}
		for _, o := range e.after.Objects {
			isSource := o.GetKind()+"/"+o.GetName() == source.Object && slices.Contains(e.owners[o.ID()], e.commit.Cluster.Spec.Cluster.Name)
			if isSource && strings.Contains(specOf(o)[source.Field], number) && !e.changesScriptOf(o) {
				all = append(all, fmt.Sprintf("after the commit, %s of %s still has %s, so new machines would keep the old kubelet; mark that command",
					source.Field, nameOf(o), number))
			}
		}
	}
	return slices.Compact(all)
}

var scriptField = regexp.MustCompile(`\.(?:\w+Commands|files|ignition)\b`)

func (e commitEffect) changesScriptOf(o Object) bool {
	return slices.ContainsFunc(e.changes, func(c objectChange) bool {
		return c.id() == o.ID() && slices.ContainsFunc(c.Fields, func(f Field) bool { return scriptField.MatchString(f.Path) })
	})
}
