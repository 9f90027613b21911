// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// maxWays limits the releases on the page of a policy.
const maxWays = 8

// policyRow summarizes a policy.
type policyRow struct {
	*fleetv1.RolloutPolicy
	Clusters int
	Shares   []share
}

// policyView is the page of one policy.
type policyView struct {
	policyRow
	Actions truncatedList[requiredAction]
	Ways    truncatedList[way]
	Freezes []*status.Freeze
	Unread  unread
}

// way is the path of one release from the catalog to the last wave.
type way struct {
	// releaseRow has only Version and Values for a rollout whose release is no patch from a catalog.
	releaseRow
	// Staging has the release in each policy that comes before, in order. State is empty if no cluster there runs or lacks it.
	Staging []releaseRow
	// Rollout is nil until it exists. Next then explains the wait, unless another release comes first.
	Rollout *show.Rollout
	Next    *fleetv1.PolicyStep
}

func policyLink(namespace, name string) string {
	return "/policy/" + url.PathEscape(namespace) + "/" + url.PathEscape(name)
}

func (s *hubView) policyRowOf(p *fleetv1.RolloutPolicy) policyRow {
	var selected []*cluster
	for _, wc := range s.Series(p).Selected() {
		selected = append(selected, s.fleet().byKey[clusterKey{wc.Namespace, wc.Path()}])
	}
	return policyRow{p, len(selected), sharesOf(selected, byState, nil)}
}

func policiesPage(r *http.Request, s *hubView) (string, any, error) {
	shown, pages, err := paged(r, slices.SortedFunc(slices.Values(s.Policies), byName), pageSize)
	page := listPage[policyRow]{Pager: pages}
	for _, p := range shown {
		page.List = append(page.List, s.policyRowOf(p))
	}
	return "Policies", page, err
}

func policyPage(r *http.Request, s *hubView) (string, any, error) {
	p := s.Policy(r.PathValue("namespace"), r.PathValue("name"))
	if p == nil {
		return "", nil, notFound("There is no policy %s in namespace %s.", r.PathValue("name"), r.PathValue("namespace"))
	}
	required := slices.DeleteFunc(slices.Clone(s.report.Required), func(item advice.Item) bool {
		return item.Namespace != p.Namespace || item.Policy != p.Name
	})
	return "Policy " + p.Name, policyView{
		policyRow: s.policyRowOf(p), Ways: first(s.waysOf(p), maxWays), Freezes: s.freezesOf(p), Unread: s.ReadErrors(),
		Actions: s.requiredActions(required, overviewEntries, 2),
	}, nil
}

// waysOf returns the releases that the clusters of a policy run or lack, the newest first.
func (s *hubView) waysOf(p *fleetv1.RolloutPolicy) (all []way) {
	rows, shown := releaseRows(s.State, s.report.Time.Time), map[*fleetv1.Rollout]bool{}
	for _, row := range rows {
		if row.Namespace == p.Namespace && row.Policy == p.Name {
			ro := s.rolloutWith(p, row)
			shown[ro] = true
			w := s.wayOf(p, row, ro)
			w.Staging = s.stagingOf(p, row, rows)
			all = append(all, w)
		}
	}
	// Fixed targets and minor upgrades have only their rollouts.
	for _, ro := range s.Relevant() {
		if isOf(p, ro) && !shown[ro] {
			row := releaseRow{Version: ro.Spec.Target.Version, Values: findings.ImageLabel(ro.Spec.Target)}
			all = append(all, s.wayOf(p, row, ro))
		}
	}
	slices.SortStableFunc(all, func(a, b way) int { return version.CompareReleases(b.Version, a.Version) })
	return all
}

func isOf(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	return ro.Namespace == p.Namespace && ro.Spec.Policy.Name == p.Name && !ro.IsRollback()
}

// rolloutWith returns the latest rollout of a policy that installs an artifact, or nil.
func (s *hubView) rolloutWith(p *fleetv1.RolloutPolicy, row releaseRow) (latest *fleetv1.Rollout) {
	installs := func(cu *fleetv1.ClusterUpgrade) bool { return cmp.Or(cu.Spec.Artifact, row.Artifact) == row.Artifact }
	for _, ro := range s.Rollouts {
		isLater := latest == nil || ro.Spec.Number > latest.Spec.Number
		if isLater && isOf(p, ro) && ro.Spec.Target.Version == row.Version && slices.ContainsFunc(s.UpgradesIn(ro), installs) {
			latest = ro
		}
	}
	return latest
}

// wayOf returns the part of a way within the policy itself. The rollout may be nil.
func (s *hubView) wayOf(p *fleetv1.RolloutPolicy, row releaseRow, ro *fleetv1.Rollout) way {
	w := way{releaseRow: row}
	if ro != nil {
		w.Rollout, _ = s.rollout(ro.Namespace, ro.Name) // It exists.
		return w
	}
	isNext := func(step fleetv1.PolicyStep) bool { return step.Next == row.Version }
	if i := slices.IndexFunc(p.Status.Steps, isNext); i >= 0 && row.Installed == 0 {
		w.Next = new(show.WithEarliestStart(p.Status.Steps[i]))
	}
	return w
}

// stagingOf follows follow.after, which may form a cycle. Staging may test another image of the same release.
func (s *hubView) stagingOf(p *fleetv1.RolloutPolicy, own releaseRow, rows []releaseRow) (all []releaseRow) {
	for p.Spec.Target.Follow != nil && len(all) < len(s.Policies) {
		if p = s.Policy(p.Namespace, p.Spec.Target.Follow.After); p == nil {
			break
		}
		found := releaseRow{Policy: p.Name}
		for _, row := range rows {
			isSameRelease := found.State == "" && row.Version == own.Version && row.Published.Equal(own.Published)
			fits := isSameRelease || row.Artifact == own.Artifact
			if fits && row.Namespace == p.Namespace && row.Policy == p.Name {
				found = row
			}
		}
		found.Verified = slices.ContainsFunc(p.Status.Verified, func(v fleetv1.VerifiedVersion) bool { return v.Version == own.Version })
		if found.State == string(policy.EvidencePassed) && !found.Verified { // Only its canaries have passed so far.
			found.State = "Verifying"
			found.Tone = phaseClass(found.State)
		}
		all = slices.Insert(all, 0, found)
	}
	return all
}
