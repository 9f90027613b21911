// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// An approver needs two answers: how the release has fared so far, and what starts when. The page of an approval has both, also in a
// read-only dashboard. The dialog that approves shows the first beside the dry run of the command, which has the second.

// approvalView is the page of the approval of one wave.
type approvalView struct {
	*show.Rollout

	Wave     *fleetv1.WaveStatus
	Findings approvalFindings
	Starts   slotList
	// Steps approve and reject the wave. There are none once no cluster of it can start.
	Steps  []advice.Step
	Unread unread
}

// awaitedApproval is a wave that lacks an approval.
type awaitedApproval struct {
	Rollout *fleetv1.Rollout
	Wave    *fleetv1.WaveStatus
	// Clusters counts those of the agenda that cannot start without it.
	Clusters int
}

// IsDue reports whether the rollout already waits for the approval.
func (a awaitedApproval) IsDue() bool {
	s := &a.Rollout.Status
	waits := s.Waiting != nil && s.Waiting.Reason == policy.ReasonAwaitingApproval
	return waits && s.Wave == a.Wave.Name
}

// Link leads to the page of the approval.
func (a awaitedApproval) Link() string {
	return approvalLink(a.Rollout.Namespace, a.Rollout.Name, a.Wave.Name)
}

// approvalLink leads to the page of an approval. Without a wave, that is the first one that lacks an approval.
func approvalLink(namespace, rollout, wave string) string {
	return link("/approval/"+url.PathEscape(namespace)+"/"+url.PathEscape(rollout), nil, "wave", wave)
}

// reviewLink returns the page of the approval that a step gives. It is empty for any other step.
func reviewLink(step advice.Step) string {
	if step.Verb != "approve" || len(step.Args) == 0 {
		return ""
	}
	return approvalLink(step.Namespace, step.Args[0], cmp.Or(step.Args[1:]...))
}

func lacksApproval(w fleetv1.WaveStatus) bool {
	hasTooFew := w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed
	return hasTooFew || len(w.Rejections) > 0
}

// hasYetToStart reports whether an approval can still start an upgrade.
func hasYetToStart(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	waits := slices.Contains([]fleetv1.UpgradePhase{"", fleetv1.UpgradePending, fleetv1.UpgradeDeferred}, cu.Status.Phase)
	return waits && ro.Status.EndedAt == nil && cu.Spec.Ineligible == nil
}

// awaitedApprovals returns the approvals without which some clusters cannot start. Those that are due come first.
func (s *hubView) awaitedApprovals(clusters []*status.Cluster) (all []awaitedApproval) {
	waiting := map[*fleetv1.WaveStatus]int{}
	for _, c := range clusters {
		for _, cu := range c.Progress.Upgrades {
			ro := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
			if i := waveIndex(ro, cu.Spec.Wave); i >= 0 && hasYetToStart(ro, cu) {
				waiting[&ro.Status.Waves[i]]++
			}
		}
	}
	for _, ro := range s.Rollouts {
		// A wave that has yet to close also holds the clusters of those after it.
		held := 0
		var own []awaitedApproval
		for i := range slices.Backward(ro.Status.Waves) {
			w := &ro.Status.Waves[i]
			held += waiting[w]
			a := awaitedApproval{Rollout: ro, Wave: w, Clusters: waiting[w]}
			if w.ClosedAt == nil && w.Pending > 0 {
				a.Clusters = held
			}
			if a.Clusters > 0 && lacksApproval(*w) {
				own = slices.Insert(own, 0, a)
			}
		}
		all = append(all, own...)
	}
	slices.SortStableFunc(all, func(a, b awaitedApproval) int { return policy.CompareBools(b.IsDue(), a.IsDue()) })
	return all
}

func waveIndex(ro *fleetv1.Rollout, name string) int {
	return slices.IndexFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == name })
}

// waveUnderReview returns the index of a wave. Without a name, it is the first that lacks an approval, or else the first that needs one.
func waveUnderReview(ro *fleetv1.Rollout, name string) (int, error) {
	waves := ro.Status.Waves
	if name != "" {
		var names []string
		for _, w := range waves {
			names = append(names, w.Name)
		}
		_, err := oneOf(url.Values{"wave": {name}}, "wave", names)
		return waveIndex(ro, name), err
	}
	if i := slices.IndexFunc(waves, lacksApproval); i >= 0 {
		return i, nil
	}
	if i := slices.IndexFunc(waves, func(w fleetv1.WaveStatus) bool { return w.Approvals != nil }); i >= 0 {
		return i, nil
	}
	return -1, notFound("No wave of rollout %s needs an approval.", ro.Name)
}

// rolloutOrCurrent is like rollout, but also accepts the name of a policy, as the commands do.
func (s *hubView) rolloutOrCurrent(namespace, name string) (*fleetv1.Rollout, *show.Rollout, error) {
	if p := s.Policy(namespace, name); p != nil && s.Rollout(namespace, name) == nil {
		name = cmp.Or(p.Status.Rollout, name)
	}
	return s.rollout(namespace, name)
}

func approvalPage(r *http.Request, s *hubView) (string, any, error) {
	if s.simulated != nil {
		return "", nil, notFound("A simulation has no page for an approval. Add approvals with --events.")
	}
	ro, reported, err := s.rolloutOrCurrent(r.PathValue("namespace"), r.PathValue("name"))
	if err != nil {
		return "", nil, err
	}
	i, err := waveUnderReview(ro, r.URL.Query().Get("wave"))
	if err != nil {
		return "", nil, err
	}
	page := approvalView{Rollout: reported, Wave: &ro.Status.Waves[i], Unread: s.ReadErrors()}
	page.Findings = s.findingsBefore(r.Context(), ro, reported, i)
	upgrades := s.startsIn(ro, page.Wave.Name)
	page.Starts = newSlotter(s.status.Time, len(upgrades)).byWindow(upgrades)
	if len(upgrades) > 0 && lacksApproval(*page.Wave) {
		args := []string{ro.Name, page.Wave.Name}
		page.Steps = []advice.Step{
			{When: "Approve exactly this plan", Verb: "approve", Args: args, Flags: []string{"--digest=" + policy.ShortDigest(ro.Status.Digest)}, Namespace: ro.Namespace},
			{When: "Or object to it", Verb: "reject", Args: args, Namespace: ro.Namespace},
		}
	}
	return "Approval of wave " + page.Wave.Name, page, nil
}

// startsIn returns the upgrades of a wave that have yet to start. A cluster that gets another release first has only the stored forecast.
func (s *hubView) startsIn(ro *fleetv1.Rollout, wave string) (all []*next.Upgrade) {
	for _, cu := range s.UpgradesIn(ro) {
		c := s.status.Cluster(cu.Namespace, cu.Path())
		if c == nil || cu.Spec.Wave != wave || !hasYetToStart(ro, cu) {
			continue
		}
		upcoming := c.NextInList()
		if upcoming != nil && upcoming.Rollout == ro.Name {
			all = append(all, upcoming)
			continue
		}
		u := &next.Upgrade{Namespace: c.Namespace, Cluster: c.Name, Release: ro.Spec.Target.Version, Policy: ro.Spec.Policy.Name, Rollout: ro.Name}
		if p := cu.Spec.Predicted; upcoming != nil && p != nil && hasForecast(ro) {
			u.Expected = fleetv1.Instant(p.StartAt)
			u.Window = p.Window
		}
		if upcoming != nil {
			u.Delays = []string{upcoming.Release + " of policy " + upcoming.Policy + ", which is expected first"}
		}
		all = append(all, u)
	}
	return all
}

// findingsOfCommand returns the findings for the words of an approve or reject command, and the link to its page. It returns nil for
// any other, and for one whose dry run is going to explain what is wrong with it.
func (s *hubView) findingsOfCommand(ctx context.Context, words []string) (*approvalFindings, string) {
	if words[0] != "approve" && words[0] != "reject" {
		return nil, ""
	}
	namespace, args := s.Namespace, slices.Clone(words[1:])
	if i := slices.Index(args, "-n"); i >= 0 && i+1 < len(args) {
		namespace = args[i+1]
		args = slices.Delete(args, i, i+2)
	}
	args = slices.DeleteFunc(args, func(word string) bool { return strings.HasPrefix(word, "-") })
	ro, reported, err := s.rolloutOrCurrent(namespace, cmp.Or(args...))
	if err != nil {
		return nil, ""
	}
	i, err := waveUnderReview(ro, cmp.Or(args[1:]...))
	if err != nil {
		return nil, ""
	}
	return new(s.findingsBefore(ctx, ro, reported, i)), approvalLink(namespace, ro.Name, ro.Status.Waves[i].Name)
}
