// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// Message returns the commit message of an upgrade. The approvers are those of its wave and of the waves before it. change may be nil.
func Message(repo *fleetv1.ClusterRepositorySpec, cu *fleetv1.ClusterUpgrade, waves []fleetv1.WaveStatus, change *fleetv1.Change) string {
	reference := ptr.Deref(change, fleetv1.Change{}).Reference
	return oneLine(subject(repo, cu, reference)) + "\n\n" + wayBack(cu) + trailers(repo, cu, waves, reference, oneLine)
}

// wayBack is a paragraph with its separator. A rollback has none.
func wayBack(cu *fleetv1.ClusterUpgrade) string {
	if len(cu.Spec.Repository.Restore) > 0 {
		return ""
	}
	return wrap("", "To undo a node image, use windlass rollback. Reverting a new version downgrades the control plane, so prefer a "+
		"newer patch. With the guard of Windlass, that revert also needs the annotation "+fleetv1.AllowVersionAnnotation+" on each node group.") + "\n\n"
}

func subject(repo *fleetv1.ClusterRepositorySpec, cu *fleetv1.ClusterUpgrade, reference string) string {
	version := cu.Spec.Owners[0].Version
	custom := strings.NewReplacer("${cluster.name}", cu.Spec.Cluster.Name, "${cluster.namespace}", cu.Spec.Cluster.Namespace,
		"${managementCluster}", cu.Spec.ManagementCluster, "${version}", version, "${change}", reference).Replace(repo.Subject)
	switch {
	case oneLine(custom) != "":
		return custom
	case len(cu.Spec.Repository.Restore) > 0:
		return "Roll back the node image of " + cu.Path()
	}
	return fmt.Sprintf("Upgrade %s to %s", cu.Path(), version)
}

// trailers returns the last paragraph of a message. escape makes a user's text safe.
func trailers(repo *fleetv1.ClusterRepositorySpec, cu *fleetv1.ClusterUpgrade, waves []fleetv1.WaveStatus, reference string, escape func(string) string) string {
	var lines []string
	add := func(key, value string) {
		if line := key + ": " + escape(value); oneLine(value) != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	add("Rollout", cu.Namespace+"/"+cu.Spec.Rollout.Name)
	add("From", strings.Join(startVersions(cu), ", "))
	add("To", cu.Spec.Owners[0].Version)
	for _, name := range slices.Sorted(maps.Keys(cu.Spec.Repository.Values)) {
		add("Value", name+"="+cu.Spec.Repository.Values[name])
	}
	for _, m := range cu.Spec.Repository.Restore {
		add("Rollback", m.From+" to "+m.To)
	}
	for _, w := range waves {
		if w.Approvals != nil {
			for _, user := range w.Approvals.By {
				add("Approved-by", user)
			}
		}
		if w.Name == cu.Spec.Wave {
			break
		}
	}
	add("Change", reference)
	if repo.SignOff { // Servers compare it with the author, so it is not escaped.
		lines = append(lines, "Signed-off-by: "+oneLine(cmp.Or(repo.AuthorName, git.DefaultAuthor)+" <"+repo.Author()+">"))
	}
	return strings.Join(append(lines, trailer(cu), ""), "\n")
}

// startVersions returns the kubelet versions before an upgrade. The cluster may have been patched since the plan.
func startVersions(cu *fleetv1.ClusterUpgrade) []string {
	if cu.Spec.Start != nil {
		return cu.Spec.Start.From
	}
	return cu.Spec.From
}

// oneLine keeps a user's text from adding a trailer.
func oneLine(text string) string {
	return strings.TrimSpace(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }), " "))
}

// trailer is the line by which the hub recognizes its commit.
func trailer(cu *fleetv1.ClusterUpgrade) string { return "Windlass-Upgrade: " + string(cu.UID) }
