// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// The code in declarers*.go tells users which other clients declare the versions of their clusters, and what those clusters need.

// DeclarerNote is a paragraph, and the manifest or the commands that it introduces.
type DeclarerNote struct {
	Warning  bool     `json:"warning,omitempty"`
	Message  string   `json:"message"`
	Manifest string   `json:"manifest,omitempty"`
	Commands []string `json:"commands,omitempty"`
}

// DeclarerText formats notes. With a prefix, such as that of a comment, each command stays on one line.
func DeclarerText(prefix string, notes []DeclarerNote) string {
	var b strings.Builder
	for _, n := range notes {
		text, end := term.Line(n.Message), "."
		if n.Warning {
			text = "Warning: " + text
		}
		if n.Manifest != "" || len(n.Commands) > 0 {
			end = ":"
		}
		b.WriteString(term.Wrap(term.DefaultWidth, prefix, prefix, text+end))
		for line := range strings.Lines(n.Manifest) {
			b.WriteString(prefix + "  " + line)
		}
		for _, command := range n.Commands {
			if prefix == "" {
				b.WriteString(term.Command("  ", command))
			} else {
				b.WriteString(prefix + "  " + term.Line(command) + "\n")
			}
		}
	}
	return b.String()
}

// DescribeDeclarer names the declarer of a cluster, and how it applies the version. It is empty if there is none.
func DescribeDeclarer(wc *fleetv1.WorkloadCluster) string {
	d := wc.Status.DeclaredBy
	if d == nil {
		return ""
	}
	name := d.Name
	if d.Tool != "" {
		name = d.Tool + " (" + d.Name + ")"
	}
	switch {
	case d.IgnoresVersion:
		name += ", which ignores changes of the version"
	case d.Continuous:
		name += ", which keeps applying it"
	case d.Tool == "":
		name += ", which is not a known tool"
	}
	return term.Line(name)
}

// DeclaredSelection has the clusters that some policies upgrade by replacement, and those that they omit.
type DeclaredSelection struct {
	Inventory         model.Snapshot
	Selected, Omitted []*fleetv1.WorkloadCluster
}

// SelectDeclared applies the policies of one namespace to its inventory. A cluster that one policy selects does not count as omitted.
func SelectDeclared(inv model.Snapshot, policies ...*fleetv1.RolloutPolicy) DeclaredSelection {
	inv.Policies = policies
	selected, omitted := map[*fleetv1.WorkloadCluster]bool{}, map[*fleetv1.WorkloadCluster]bool{}
	for _, p := range policies {
		if !model.Method(p.Spec.Target.ClusterAPI).Traits().WritesVersion {
			continue
		}
		series := inv.Series(p)
		for _, wc := range series.Selected() {
			selected[wc] = true
		}
		for _, wc := range series.Omitted() {
			omitted[wc] = true
		}
	}
	s := DeclaredSelection{Inventory: inv}
	for _, wc := range inv.WorkloadClusters {
		if selected[wc] {
			s.Selected = append(s.Selected, wc)
		} else if omitted[wc] {
			s.Omitted = append(s.Omitted, wc)
		}
	}
	return s
}

// Omission names the omitted clusters and their tools; nil if there is none.
func (s DeclaredSelection) Omission() []DeclarerNote {
	if len(s.Omitted) == 0 {
		return nil
	}
	return []DeclarerNote{{Warning: true, Message: "clusters.continuouslyApplied omits " + byTool(s.Omitted) + ". A tool that keeps applying a " +
		"version would undo an upgrade, so such a cluster needs a ClusterRepository (docs/platforms/gitops.md)"}}
}

// Files describes the selected clusters that are written directly, and whose files are applied again only on a command.
func (s DeclaredSelection) Files() (notes []DeclarerNote) {
	var known, unknown []*fleetv1.WorkloadCluster
	declared := model.Declarations(s.Inventory.Repositories, s.Selected)
	for _, wc := range s.Selected {
		switch d := wc.Status.DeclaredBy; {
		case d == nil, d.Continuous, d.IgnoresVersion, declared[wc.Name].Repository != nil:
		case d.Tool == "":
			unknown = append(unknown, wc)
		default:
			known = append(known, wc)
		}
	}
	if len(unknown) > 0 {
		notes = append(notes, DeclarerNote{Warning: true, Message: "an unknown client declares the version of " + byTool(unknown) +
			". If it applies that again, it undoes an upgrade (docs/platforms/original-files.md)"})
	}
	if len(known) > 0 {
		notes = append(notes, DeclarerNote{Message: "Update the files of " + byTool(known) + " after each upgrade (docs/platforms/original-files.md). " + s.guard(known)})
	}
	return notes
}

// guard states what happens if outdated files are applied.
func (s DeclaredSelection) guard(clusters []*fleetv1.WorkloadCluster) string {
	// With a ClusterClass, only the image in a variable can go back.
	exposed := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		return wc.Status.ClusterClass != "" && len(wc.Status.Variables) == 0
	})
	members := model.ByName(s.Inventory.ManagementClusters)
	unguarded, offline := map[string]bool{}, false
	for _, wc := range exposed {
		mc := members[wc.Spec.ManagementCluster]
		offline = offline || input.IsOffline(mc) // Its registration is assumed.
		if outdated := mc.Status.GuardOutdated && wc.Status.ClusterClass != ""; outdated || !mc.Spec.GuardVersions {
			unguarded[mc.Name] = true
		}
	}
	switch {
	case len(exposed) == 0:
		return "Cluster API rejects an outdated version"
	case offline:
		return "An outdated file downgrades the machines, unless you register with --guard-versions"
	case len(unguarded) == 0:
		return "The guard is registered, and rejects an outdated version"
	}
	return "An outdated file downgrades the machines, because the guard is not registered in " + policy.JoinNames(slices.Sorted(maps.Keys(unguarded))) +
		". To add it, register again with --guard-versions"
}

// byTool lists clusters, such as "a, b (Helm) and c (Terraform)".
func byTool(clusters []*fleetv1.WorkloadCluster) string {
	const shown = 4
	paths := map[string][]string{}
	for _, wc := range clusters {
		tool := cmp.Or(wc.Status.DeclaredBy.Tool, wc.Status.DeclaredBy.Name)
		paths[tool] = append(paths[tool], wc.Path())
	}
	var parts []string
	others := len(clusters)
	for _, tool := range slices.Sorted(maps.Keys(paths))[:min(len(paths), shown)] {
		parts = append(parts, fmt.Sprintf("%s (%s)", policy.JoinNames(paths[tool]), tool))
		others -= len(paths[tool])
	}
	if others > 0 {
		parts = append(parts, term.Plural(others, "other cluster"))
	}
	return strings.Join(parts, " and ")
}

// UndoneByDeclarer returns the warning that a tool would undo a direct write to a cluster; empty if none would.
func UndoneByDeclarer(wc *fleetv1.WorkloadCluster) string {
	ofEarlierRelease := wc.Status.DeclaredBy == nil && wc.Status.GitOpsManager != ""
	if ofEarlierRelease || wc.Status.DeclaredBy.UndoesWrites() {
		return model.GitOpsWarning(wc)
	}
	return ""
}
