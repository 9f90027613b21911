// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// simulation models a management cluster with an engine. It applies steps, upgrades machines and stores the same state as the
// controller.
type simulation struct {
	o   cluster.Observation
	now time.Time
	// results holds the results of the next refreshes. Any value but "fail" is a success, as is an empty list.
	results []string
	log     strings.Builder
	last    string
	// refreshes counts the refreshes that the engine has started.
	refreshes int
}

// fataler is implemented by testing.T and rapid.T.
type fataler interface {
	Helper()
	Fatalf(format string, args ...any)
}

// settle applies steps until there is nothing to do at the current time.
func (w *simulation) settle(t fataler) cluster.Step {
	t.Helper()
	for range 40 {
		w.observe()
		step := cluster.Next(w.o, w.now)
		w.checkStep(t, step)
		w.storeStatus(step)
		w.logStep(step)
		if step.Action == cluster.None && (step.Recheck.IsZero() || step.Recheck.After(w.now)) {
			return step
		}
		w.apply(step)
	}
	t.Fatalf("does not settle: %v\n%s", cluster.Next(w.o, w.now), w.log.String())
	return cluster.Step{}
}

// observe derives the Stale and CanReturn fields of ProviderOrders from the machines.
func (w *simulation) observe() {
	for i := range w.o.ProviderOrders {
		s := &w.o.ProviderOrders[i]
		s.Stale, s.CanReturn = false, s.Previous != ""
		for _, m := range w.owner(s.Group).Machines {
			s.Stale = s.Stale || s.Release != "" && m.Release != s.Release
			s.CanReturn = s.CanReturn && m.Verified.Good() && m.Release == s.Previous
		}
	}
}

// storeStatus updates the stored state as the controller does.
func (w *simulation) storeStatus(step cluster.Step) {
	if w.o.Phase != step.Phase || w.o.Reason != step.Reason {
		w.o.Since = w.now
	}
	if w.o.Claimed = w.o.Claim.State == cluster.ClaimOurs; step.Rewrites {
		w.o.Rewrites++
	}
	w.o.Blocked = step.CountBlocked(w.o.Blocked, w.now)
	w.o.Phase, w.o.Reason, w.o.Message, w.o.LastError = step.Phase, step.Reason, step.Message, step.LastError
	w.o.Settled = step.Settled
	w.o.BlockedAttempt = step.BlockedAttempt
	switch {
	case step.Starts:
		w.o.StartedAt, w.o.Rewrites = w.now, 0
	case (step.Phase == policy.Pending || step.Phase == policy.Deferred) && step.Settled:
		w.o.StartedAt = time.Time{}
	}
	if step.Action == cluster.GrantOwner {
		w.owner(step.Group).RefreshAgain = false
	}
	w.o.Worked = w.o.Worked.Run(step.WorkAllowed, w.now)
	switch {
	case !w.o.Reachable:
	case !step.DeferralCounts:
		w.o.Deferral.Since = time.Time{}
	case w.o.Deferral.Since.IsZero():
		w.o.Deferral.Since = w.now
	}
	switch {
	case !step.AllVerified:
		w.o.VerifiedSince = time.Time{}
	case w.o.VerifiedSince.IsZero():
		w.o.VerifiedSince = w.now
	}
}

func (w *simulation) logStep(step cluster.Step) {
	text := step.String()
	if step.LastError != "" {
		text += "\n         last error: " + step.LastError
	}
	if text == w.last {
		return
	}
	w.last = text
	fmt.Fprintf(&w.log, "%s  %s\n", w.now.Format("04:05"), text)
	if step.Action == cluster.None {
		fmt.Fprintf(&w.log, "         %s\n", step.Message)
	}
}

func (w *simulation) owner(id string) *cluster.NodeGroup {
	return &w.o.Groups[slices.IndexFunc(w.o.Groups, func(o cluster.NodeGroup) bool { return o.ID() == id })]
}

func (w *simulation) apply(step cluster.Step) {
	switch step.Action {
	case cluster.None:
	case cluster.TakeClaim:
		w.o.Claim = cluster.Claim{State: cluster.ClaimOurs, Since: w.now}
	case cluster.SetPermission:
		w.o.StartBefore = step.Until
	case cluster.GrantOwner:
		o := w.owner(step.Group)
		o.To, o.HasTo, o.Ours, o.PlanMatches, o.GrantedAt = o.Target, true, true, true, w.now
	case cluster.ClearReleases:
		for i := range w.owner(step.Group).Machines {
			w.owner(step.Group).Machines[i].Release = ""
		}
	case cluster.WithdrawOwner:
		o := w.owner(step.Group)
		o.To, o.HasTo, o.Ours, o.PlanMatches = "", false, false, false
	case cluster.Settle:
		w.o.StartBefore = time.Time{}
		for i := range w.o.Groups {
			o := &w.o.Groups[i]
			o.Ours, o.PlanMatches = false, false
			for k := range o.Machines {
				if m := &o.Machines[k]; slices.Contains(step.Machines, m.Name) {
					m.InFlight, m.Leftovers, m.Requested, m.Quarantined, m.Attempts, m.LastError = false, false, false, false, 0, ""
				}
			}
		}
	case cluster.ReleaseClaim:
		w.o.Claim = cluster.Claim{}
	case cluster.RetireOwner, cluster.ReturnRelease:
		s := &w.o.ProviderOrders[slices.IndexFunc(w.o.ProviderOrders, func(s cluster.ProviderOrders) bool { return s.Group == step.Group })]
		if step.Action == cluster.ReturnRelease {
			s.Release = s.Previous
			return
		}
		s.Previous = cmp.Or(s.Release, s.Previous)
		s.HasTo, s.Status, s.Release = false, "", ""
	}
}

// engine simulates one minute: it finishes the machines in progress, then starts the next machine of each requested node
// group.
func (w *simulation) engine() {
	w.now = w.now.Add(time.Minute)
	for i := range w.o.Groups {
		o := &w.o.Groups[i]
		for k := range o.Machines {
			if m := &o.Machines[k]; m.InFlight && !w.o.Paused {
				w.end(o, m)
				o.MovedAt = w.now
			}
		}
		if !o.HasTo || w.o.Paused {
			continue
		}
		next := slices.IndexFunc(o.Machines, func(m cluster.Machine) bool { return m.Release != o.To && !m.Quarantined })
		lost := slices.ContainsFunc(o.Machines, func(m cluster.Machine) bool { return m.Quarantined })
		switch {
		case lost:
		case next < 0:
			o.To, o.HasTo, o.Finished = "", false, true
		case w.o.StartBefore.After(w.now):
			m := &o.Machines[next]
			m.Requested, m.InFlight, m.Leftovers, m.EndsBy = true, true, true, w.now.Add(30*time.Minute)
			w.refreshes++
			o.MovedAt, o.Finished = w.now, false
		}
	}
}

func (w *simulation) end(o *cluster.NodeGroup, m *cluster.Machine) {
	fate := ""
	if len(w.results) > 0 {
		fate = w.results[0]
		w.results = w.results[1:]
	}
	m.InFlight = false
	if !(fate == "fail" && m.Attempts < 2) {
		w.o.Worked = policy.Clock{}
	}
	if fate == "fail" {
		m.Attempts++
		m.LastError = "Download snap k8s: refused"
		m.Quarantined = m.Attempts == 3
		return
	}
	m.Requested, m.LastError = false, ""
	m.Release, m.Kubelet, m.Verified = o.Target, latest, cluster.Verdict{Status: cluster.True}
}

// deferred reports whether a deferral by the cluster owner is in effect.
func (w *simulation) deferred() bool {
	o := w.o
	stands := o.Deferral.Hold || o.Deferral.Problem != "" || o.Deferral.DeferUntil.After(w.now)
	return stands && o.Deferral.Max > 0 && (o.Deferral.Since.IsZero() || w.now.Before(o.Deferral.Since.Add(o.Deferral.Max)))
}

// checkStep validates a step against the current state before it is applied.
func (w *simulation) checkStep(t fataler, step cluster.Step) {
	t.Helper()
	wrong := func(what string) {
		t.Helper()
		t.Fatalf("%s: %v\nobserved: %+v\n%s", what, step, w.o, w.log.String())
	}
	undoes := step.Action == cluster.WithdrawOwner || step.Action == cluster.Settle ||
		step.Action == cluster.ReleaseClaim || step.Action == cluster.RetireOwner || step.Action == cluster.ReturnRelease ||
		step.Action == cluster.TakeClaim || step.Action == cluster.SetPermission && !step.Until.After(w.now)
	switch {
	case step.Action == cluster.None:
	case !w.o.Reachable || !w.o.Access || !w.o.Present:
		wrong("written to what is not to be written to")
	case w.o.Claim.State == cluster.ClaimOther:
		wrong("written to another's cluster")
	case step.Action != cluster.TakeClaim && w.o.Claim.State != cluster.ClaimOurs:
		wrong("written without a claim")
	case w.deferred() && !undoes:
		wrong("begun, although its owner asks to wait")
	case w.o.Intent != policy.Run && !undoes:
		wrong("begun without an intent")
	case w.o.Paused && (!undoes || step.Action == cluster.ReturnRelease):
		wrong("written to a paused cluster")
	}
	if step.Action == cluster.GrantOwner {
		w.checkRequest(wrong, step)
	}
	if step.Action == cluster.SetPermission && !undoes && (step.Until.After(w.now.Add(time.Hour)) ||
		!w.o.NotAfter.IsZero() && step.Until.After(w.o.NotAfter)) {
		wrong("a permission that reaches too far")
	}
	if step.Phase == policy.Succeeded && w.o.Phase != policy.Succeeded {
		for _, o := range w.o.Groups {
			for _, m := range o.Machines {
				if m.Release != o.Target || m.Kubelet != latest {
					wrong("a success that is none")
				}
			}
		}
	}
	if step.Phase.Ended() && step.Settled && step.Phase != policy.Removed && w.o.Present && w.o.Reachable &&
		slices.ContainsFunc(w.o.Groups, func(o cluster.NodeGroup) bool { return o.Ours }) {
		wrong("something is left behind")
	}
}

func (w *simulation) checkRequest(wrong func(string), step cluster.Step) {
	granted := w.owner(step.Group)
	for _, o := range w.o.Groups {
		inFlight := slices.ContainsFunc(o.Machines, func(m cluster.Machine) bool { return m.InFlight })
		switch {
		case o.ID() != step.Group && (inFlight || o.HasTo):
			wrong("two owners at once")
		case o.ID() == step.Group && inFlight && o.To != o.Target:
			wrong("the target changed in flight")
		case granted.Role == cluster.Workers && o.Role == cluster.ControlPlane &&
			slices.ContainsFunc(o.Machines, func(m cluster.Machine) bool { return m.Release != o.Target }):
			wrong("workers before the control plane")
		}
	}
	if !w.o.StartBefore.After(w.now) {
		wrong("granted without a permission")
	}
	if slices.ContainsFunc(w.o.ProviderOrders, func(s cluster.ProviderOrders) bool { return s.HasTo || s.Release != "" }) {
		wrong("granted while the controllers of a provider have orders")
	}
}
