// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// A proposal's branch is named <pushBranch>/<management cluster>/<namespace>/<cluster>/<version>-<hash>. The hash differs for each upgrade
// and each retry, so each attempt gets its own pull request.
//
// A new commit would dismiss the approvals of reviewers, so the hub replaces its commit only if EditsID changes. It never overwrites a
// branch to which someone else has pushed.

const (
	// maxBranchLength and maxValues are the limits of fleetv1.Proposal.
	maxBranchLength, maxValues = 255, 128
	// shortHash is the length of each hash in a branch name and in Values.
	shortHash = 6
)

// refusedInBranch matches what Git does not accept in a part of a branch name, and more.
var refusedInBranch = regexp.MustCompile(`[^-\w.+]|\.\.+|^\.|\.lock$|\.$`)

func digest(parts ...string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(parts, "\x00"))))
}

// BranchName returns the branch of the current attempt of an upgrade. Its hash ends with a checksum by which the hub tells its own
// branches from those of people and of other hubs.
func BranchName(hub, prefix string, cu *fleetv1.ClusterUpgrade) string {
	parts := []string{cu.Spec.ManagementCluster, cu.Spec.Cluster.Namespace, cu.Spec.Cluster.Name, cu.Spec.Owners[0].Version}
	room := maxBranchLength - len(prefix) - len(parts) - len("-") - 2*shortHash
	for len(strings.Join(parts, "")) > room {
		longest := slices.Index(parts, slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) }))
		parts[longest] = parts[longest][:len(parts[longest])-1]
	}
	for i := range parts {
		parts[i] = refusedInBranch.ReplaceAllStringFunc(parts[i], func(s string) string { return "-" + strings.TrimLeft(s[1:], ".") })
	}
	name := prefix + "/" + strings.Join(parts, "/") + "-" + attemptID(cu)
	return name + digest(hub, cu.Namespace, name)[:shortHash]
}

func attemptID(cu *fleetv1.ClusterUpgrade) string {
	return digest(string(cu.UID), strconv.Itoa(int(cu.Status.Retries)))[:shortHash]
}

// IsBranchOf reports whether a result of BranchName is that for the current attempt of an upgrade, with any prefix.
func IsBranchOf(name string, cu *fleetv1.ClusterUpgrade) bool {
	return strings.HasSuffix(name[:len(name)-shortHash], "-"+attemptID(cu))
}

// IsOwnBranch reports whether a name is from BranchName, for an upgrade in a namespace of this hub.
func IsOwnBranch(hub, namespace, name string) bool {
	end := len(name) - shortHash
	return end > 0 && name[end:] == digest(hub, namespace, name[:end])[:shortHash]
}

// Proposed is the commit that this process has pushed to the branch of a proposal. fleetv1.Proposal describes the fields.
type Proposed struct {
	Hash, Edits string
	Values      []string
}

func valueID(m Marker) (template, value string) {
	return digest(m.Template)[:shortHash], digest(m.Value)[:2*shortHash]
}

// Values returns fleetv1.Proposal.Values. It does not depend on the place or the number of equal markers.
func (r Reading) Values() (all []string) {
	for _, m := range r.Markers {
		template, value := valueID(m)
		all = append(all, template+value)
	}
	slices.Sort(all)
	all = slices.Compact(all)
	return all[:min(len(all), maxValues)]
}

// Changed reports whether a marker has a value that none of its kind had when Values returned before.
func (r Reading) Changed(before []string) bool {
	return slices.ContainsFunc(r.Markers, func(m Marker) bool {
		template, value := valueID(m)
		known := slices.ContainsFunc(before, func(id string) bool { return strings.HasPrefix(id, template) })
		omitted := len(before) == maxValues && template+value > before[maxValues-1]
		return known && !omitted && !slices.Contains(before, template+value)
	})
}

type line struct {
	path   string
	number int
}

// EditsID returns fleetv1.Proposal.Edits. It changes if a commit from an earlier head would conflict, or would miss a marker.
func (r Reading) EditsID(edits []Edit) string {
	var parts []string
	for _, e := range edits {
		parts = append(parts, e.Path, r.surroundings[line{e.Path, e.Line}], e.To)
	}
	return digest(parts...)[:32]
}

// surroundingsOf returns a hash of each marked line with the lines above and below it. Git merges no changes of adjacent lines.
func surroundingsOf(markers []Marker, files []git.File) map[line]string {
	all := map[line]string{}
	for _, f := range files {
		var lines []string
		for _, m := range markers {
			if m.Path != f.Path {
				continue
			}
			if lines == nil {
				lines = strings.Split(string(f.Data), "\n")
			}
			all[line{m.Path, m.Line}] = digest(lines[max(0, min(m.Line-2, len(lines))):min(m.Line+1, len(lines))]...)
		}
	}
	return all
}

// tip returns the head of a branch in the copy; empty if there is no such branch.
func (r *repository) tip(branch string) string {
	return r.branch.Tips(branch[:max(0, strings.LastIndex(branch, "/"))])[branch]
}

// observeBranch records what a read shows about the branch of a proposal. known is the commit that the upgrade has stored.
func (s *State) observeBranch(known string) {
	switch {
	case s.Head == "", s.DoubtUntil.IsZero():
	case s.Tip != "" && s.Tip != known:
		s.DoubtUntil = time.Time{}
	default:
		s.searched("")
	}
	switch {
	case s.Head == "":
	case s.Tip != "", !s.DoubtUntil.IsZero():
		s.MissingSince = time.Time{}
	default:
		s.MissingSince = cmp.Or(s.MissingSince, s.At)
	}
}

// MayRewrite reports whether another push may replace the commit of a proposal.
func (s State) MayRewrite() bool {
	return !s.Pushing && s.DoubtUntil.IsZero() && !s.Rejected && s.failures < maxFailures
}

// knownTip returns the commit that the hub has pushed to the branch, and may replace; empty before its first push.
func (j Job) knownTip() string {
	if p := j.Upgrade.Status.UnmergedProposal(); p != nil {
		return p.Hash
	}
	return ""
}

// propose is push for a job with a branch.
func (r *repository) propose(ctx context.Context, job Job, edits []Edit, c git.Commit, s *State) error {
	if s.Tip != job.knownTip() { // The branch has a commit that may be another author's.
		return nil
	}
	hash, err := r.branch.Propose(ctx, job.Branch, s.Tip, c)
	if err != nil {
		return err
	}
	s.Tip = hash
	*s = State{Reading: s.Reading, Proposed: Proposed{hash, s.EditsID(edits), s.Values()}}
	return nil
}
