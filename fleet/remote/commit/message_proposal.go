// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Review is what the message of a proposal tells its reviewer.
type Review struct {
	Rollout *fleetv1.Rollout
	// Staging is the policy in follow.after. It and Change may be nil.
	Staging *fleetv1.RolloutPolicy
	Change  *fleetv1.Change
	Edits   []Edit
	// Windows are the next maintenance windows of the cluster, in its local time.
	Windows []string
	// Expedited is set while an Expedite action applies to the release.
	Expedited *fleetv1.ExpeditedRelease
}

// ProposalMessage returns the commit message of a proposal, which servers show as Markdown in its pull request. Git removes lines that
// start with #, so it has no headings.
func ProposalMessage(repo *fleetv1.ClusterRepositorySpec, cu *fleetv1.ClusterUpgrade, r Review) string {
	reference := ptr.Deref(r.Change, fleetv1.Change{}).Reference
	own := *repo
	own.Subject = oneLine(repo.Subject)
	paragraphs := []string{strings.TrimSpace(subject(&own, cu, inert(reference))), r.purpose(cu)}
	paragraphs = append(paragraphs, r.notices(cu)...)
	paragraphs = append(paragraphs, list(r.changes(cu)))
	if !r.Rollout.IsRollback() {
		paragraphs = append(paragraphs, "Where this release has passed:", list(r.evidence(cu)))
	}
	paragraphs = append(paragraphs, "What merging starts:", list(r.effects(cu)), wrap("", decline), wayBack(cu)+trailers(repo, cu, r.Rollout.Status.Waves, reference, inert))
	return strings.Join(paragraphs, "\n\n")
}

func (r Review) purpose(cu *fleetv1.ClusterUpgrade) string {
	switch undo := r.Rollout.Spec.Rollback; {
	case undo != nil:
		return wrap("", fmt.Sprintf("This is a repair: a %s of cluster %s after rollout %s. Review it promptly, because the cluster is not repaired until it is merged.",
			undo.Noun(), cu.Path(), undo.Rollout))
	case cu.Spec.Repair:
		return wrap("", fmt.Sprintf("This is a repair: cluster %s may need this release to become healthy.", cu.Path()))
	}
	return wrap("", fmt.Sprintf("Windlass proposes to upgrade cluster %s, in wave %s of policy %s.", cu.Path(), cu.Spec.Wave, r.Rollout.Spec.Policy.Name))
}

// notices returns a paragraph for each way in which the upgrade is no routine patch.
func (r Review) notices(cu *fleetv1.ClusterUpgrade) (paragraphs []string) {
	// Without a version marker, only the kubelets show what the cluster runs.
	from, to := cmp.Or(r.previousVersion(), cmp.Or(startVersions(cu)...)), cu.Spec.Owners[0].Version
	if version.LaterMinor(to, from) {
		paragraphs = append(paragraphs, wrap("", fmt.Sprintf("This is a minor upgrade, from %s to %s. It can remove APIs that workloads use, and "+
			"cannot be rolled back.", version.MinorOf(from), version.MinorOf(to))))
	}
	if e := r.Expedited; e != nil {
		notice := wrap("", "This upgrade is expedited until "+e.Until.UTC().Format("Mon 2006-01-02 15:04 MST")+
			", so its release may have had less time to soak. Review it promptly.")
		if reason := inert(e.Reason); reason != "" { // It is not wrapped, so that it cannot start a line.
			notice += "\nReason: " + reason
		}
		paragraphs = append(paragraphs, notice)
	}
	return paragraphs
}

// previousVersion is empty if the edits keep the version.
func (r Review) previousVersion() string {
	if i := slices.IndexFunc(r.Edits, func(e Edit) bool { return e.Version() != "" }); i >= 0 {
		return r.Edits[i].Version()
	}
	return ""
}

var valueName = regexp.MustCompile(`\$\{values\.([-\w]+)\}`)

// changes omits a value that only contains another one, such as the name of a machine template.
func (r Review) changes(cu *fleetv1.ClusterUpgrade) []string {
	target := code(cu.Spec.Owners[0].Version)
	items := []string{"Kubernetes: " + target + ", unchanged"}
	if previous := r.previousVersion(); previous != "" {
		items[0] = "Kubernetes: " + code(previous) + " to " + target
	}
	for _, e := range r.Edits {
		name := valueName.FindStringSubmatch(e.Template)
		derived := slices.ContainsFunc(r.Edits, func(other Edit) bool {
			return other.UsesValues() && other.To != e.To && strings.Contains(e.Template, other.Template)
		})
		if name == nil || derived {
			continue
		}
		if item := name[1] + ": " + code(e.Value) + " to " + code(e.To); !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	return items
}

func (r Review) evidence(cu *fleetv1.ClusterUpgrade) (items []string) {
	status, policy := &r.Rollout.Status, r.Rollout.Spec.Policy.Name
	if status.Caveat != "" {
		items = append(items, "Caution: "+inert(status.Caveat)+".")
	} else if at, found := r.verifiedInStaging(); found {
		items = append(items, fmt.Sprintf("Policy %s verified %s on %s.", r.Staging.Name, r.Rollout.Spec.Target.Version, at.UTC().Format(time.DateOnly)))
	}
	switch a := status.ArtifactOf(cu); {
	case a.Evidence != fleetv1.ArtifactPassed:
		items = append(items, "No cluster of policy "+policy+" has passed with it yet. This cluster goes first.")
	case a.Cluster != "":
		items = append(items, "Cluster "+a.Cluster+" went first, and has passed.")
	default:
		items = append(items, "It has passed in an earlier rollout of policy "+policy+".")
	}
	for _, w := range status.Waves {
		if w.Succeeded+w.Failed == 0 {
			continue
		}
		item := fmt.Sprintf("Wave %s: %d of %s upgraded", w.Name, w.Succeeded, text.Count(int(max(w.Planned, w.Succeeded+w.Failed)), "cluster"))
		if w.Failed > 0 {
			item += fmt.Sprintf(", %d failed", w.Failed)
		}
		items = append(items, item+".")
	}
	return items
}

func (r Review) verifiedInStaging() (time.Time, bool) {
	if r.Staging == nil {
		return time.Time{}, false
	}
	for _, v := range slices.Backward(r.Staging.Status.Verified) {
		if v.Version == r.Rollout.Spec.Target.Version {
			return v.At.Time, true
		}
	}
	return time.Time{}, false
}

func (r Review) effects(cu *fleetv1.ClusterUpgrade) []string {
	first := "The control plane is replaced as soon as the merge is applied, even outside a maintenance window or during a Freeze."
	pools := "Then Windlass upgrades the worker pools one at a time, and verifies the cluster."
	if len(r.Windows) > 0 {
		pools = "Then Windlass upgrades the worker pools one at a time, within the maintenance windows, and verifies the cluster."
	}
	if r.previousVersion() == "" {
		first = "Machines are replaced as soon as the merge is applied, even outside a maintenance window or during a Freeze."
		pools = "The version is unchanged, so the worker pools may start together with the control plane. Windlass then verifies the cluster."
	}
	items := []string{first}
	if len(r.Windows) > 0 {
		items = append(items, "To stay within the maintenance windows of the cluster, merge early in one of these:\n  * "+strings.Join(r.Windows, "\n  * "))
	}
	if slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Role == fleetv1.RoleWorkers }) {
		items = append(items, pools)
	}
	return items
}

const decline = "To decline, delete this branch: closing the pull request is not enough. Windlass then leaves the cluster as it is until someone retries it."

// list returns a Markdown list. It wraps only the first line of an item, and none with a code span.
func list(items []string) string {
	var lines []string
	for _, item := range items {
		first, nested, hasNested := strings.Cut(item, "\n")
		if !strings.Contains(first, "`") {
			first = wrap("  ", first)
		}
		lines = append(lines, "* "+first)
		if hasNested {
			lines = append(lines, nested)
		}
	}
	return strings.Join(lines, "\n")
}

// wrap breaks lines only before a letter, since other characters start Markdown blocks or the quick actions of GitLab.
func wrap(indent, sentence string) string {
	const width = 72
	words := strings.Fields(sentence)
	wrapped, column := words[0], len(indent)+len(words[0])
	for _, word := range words[1:] {
		separator := " "
		if column += 1 + len(word); column > width && startsWithLetter.MatchString(word) {
			separator, column = "\n"+indent, len(indent)+len(word)
		}
		wrapped += separator + word
	}
	return wrapped
}

var (
	startsWithLetter = regexp.MustCompile(`^[A-Za-z]`)
	// markup matches the start of a mention, of HTML, of an entity or of a link.
	markup = regexp.MustCompile(`(^|[^A-Za-z0-9@])@+|@@+|[<&\[\]]`)
	// closing matches the keywords with which GitHub, GitLab and Gitea close or reopen the issue that follows.
	closing = regexp.MustCompile(`(?i)\b(clos(?:e[sd]?|ing)|fix(?:e[sd]|ing)?|resolv(?:e[sd]?|ing)|implement(?:s|ed|ing)?|reopen(?:s|ed)?)([: ])`)
)

// inert returns a user's text as one line that mentions nobody, closes no issue and has no link or HTML. A zero-width space does that
// without changing how it looks. A code span would not, because servers also search the plain message.
func inert(userText string) string {
	const zeroWidth = "\u200b"
	return closing.ReplaceAllString(markup.ReplaceAllString(oneLine(userText), "${0}"+zeroWidth), "${1}"+zeroWidth+"${2}")
}

func code(value string) string { return "`" + strings.ReplaceAll(inert(value), "`", "'") + "`" }
