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

	"k8s.io/apimachinery/pkg/util/sets"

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
	Rollout *show.Rollout
	Wave    *fleetv1.WaveStatus
	// IsDue means that the rollout already waits for it.
	IsDue bool
	// Clusters counts those of the agenda that cannot start without it.
	Clusters int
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

// unstarted returns the clusters of a wave whose upgrade an approval can still start.
func (s *hubView) unstarted(w status.Wave) (all []*status.Cluster) {
	for _, in := range w.Clusters {
		waits := in.Phase == string(fleetv1.UpgradePending) || in.Phase == string(fleetv1.UpgradeDeferred)
		if c := s.status.Cluster(in.Namespace, in.Name); c != nil && waits && in.Stage.IsPlanned() {
			all = append(all, c)
		}
	}
	return all
}

// awaitedApprovals returns the approvals without which some clusters cannot start. Those that are due come first.
func (s *hubView) awaitedApprovals(clusters sets.Set[*status.Cluster]) (all []awaitedApproval) {
	running, _ := s.rolloutsByEnd()
	for _, ro := range slices.Backward(running) {
		held := 0
		for i, w := range slices.Backward(ro.Object.Status.Waves) {
			isDue := ro.Why.Reason == policy.ReasonAwaitingApproval && ro.Wave == w.Name
			a := awaitedApproval{ro, &w, isDue, clusters.Intersection(sets.New(s.unstarted(ro.Waves[i])...)).Len()}
			held += a.Clusters
			if w.ClosedAt == nil && w.Pending > 0 { // A wave that has yet to close also holds the clusters of those after it.
				a.Clusters = held
			}
			if a.Clusters > 0 && lacksApproval(w) {
				all = slices.Insert(all, 0, a)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b awaitedApproval) int { return policy.CompareBools(b.IsDue, a.IsDue) })
	return all
}

// waveUnderReview returns a rollout and the index of its wave. Like the commands, it also accepts the name of a policy. Without a wave,
// it takes the first that lacks an approval, or else the first that needs one.
func (s *hubView) waveUnderReview(namespace, name, wave string) (*show.Rollout, int, error) {
	if p := s.Policy(namespace, name); p != nil && s.Rollout(namespace, name) == nil {
		name = cmp.Or(p.Status.Rollout, name)
	}
	ro, err := s.rollout(namespace, name)
	if err != nil {
		return nil, 0, err
	}
	waves := ro.Object.Status.Waves
	if wave != "" {
		var names []string
		for _, w := range waves {
			names = append(names, w.Name)
		}
		_, err := oneOf(url.Values{"wave": {wave}}, "wave", names)
		return ro, slices.Index(names, wave), err
	}
	if i := slices.IndexFunc(waves, lacksApproval); i >= 0 {
		return ro, i, nil
	}
	if i := slices.IndexFunc(waves, func(w fleetv1.WaveStatus) bool { return w.Approvals != nil }); i >= 0 {
		return ro, i, nil
	}
	return nil, 0, notFound("No wave of rollout %s needs an approval.", ro.Name)
}

func approvalPage(r *http.Request, s *hubView) (string, any, error) {
	if s.simulated != nil {
		return "", nil, notFound("A simulation has no page for an approval. Add approvals with --events.")
	}
	ro, i, err := s.waveUnderReview(r.PathValue("namespace"), r.PathValue("name"), r.URL.Query().Get("wave"))
	if err != nil {
		return "", nil, err
	}
	page := approvalView{Rollout: ro, Wave: &ro.Object.Status.Waves[i], Findings: s.findingsBefore(r.Context(), ro, i), Unread: s.ReadErrors()}
	upgrades := s.startsIn(ro, ro.Waves[i])
	page.Starts = newSlotter(s.status.Time, len(upgrades)).byWindow(upgrades)
	if len(upgrades) > 0 && lacksApproval(*page.Wave) {
		args := []string{ro.Name, page.Wave.Name}
		page.Steps = []advice.Step{
			{When: "Approve exactly this plan", Verb: "approve", Args: args, Flags: []string{"--digest=" + policy.ShortDigest(ro.Digest)}, Namespace: ro.Namespace},
			{When: "Or object to it", Verb: "reject", Args: args, Namespace: ro.Namespace},
		}
	}
	return "Approval of wave " + page.Wave.Name, page, nil
}

// startsIn returns the upgrades of a wave that have yet to start. A cluster that gets another release first has only the stored forecast.
func (s *hubView) startsIn(ro *show.Rollout, w status.Wave) (all []*next.Upgrade) {
	for _, c := range s.unstarted(w) {
		upcoming := c.NextInList()
		if upcoming != nil && upcoming.Rollout == ro.Name {
			all = append(all, upcoming)
			continue
		}
		u := &next.Upgrade{Namespace: c.Namespace, Cluster: c.Name, Release: ro.Version, Policy: ro.Policy, Rollout: ro.Name}
		if p := s.upgradeOf(ro, c.Name).Spec.Predicted; upcoming != nil && p != nil && hasForecast(ro) {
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
	if len(args) == 0 {
		return nil, ""
	}
	ro, i, err := s.waveUnderReview(namespace, args[0], cmp.Or(args[1:]...))
	if err != nil {
		return nil, ""
	}
	return new(s.findingsBefore(ctx, ro, i)), approvalLink(namespace, ro.Name, ro.Waves[i].Name)
}
