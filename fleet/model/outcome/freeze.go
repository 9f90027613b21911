// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// ObservedFreeze is the observed state of a Freeze.
type ObservedFreeze struct {
	// From is when the Freeze starts, Until when it ends. Zero means no limit on that side.
	From, Until time.Time
	// Unreadable means that the scope is invalid, so that the Freeze stops everything.
	Unreadable bool
	// Clusters is how many clusters the Freeze covers.
	Clusters int
	// NotHolding are the upgrades of those clusters in which machines may still start. Undecided means that a rollout has not reacted
	// to the Freeze yet.
	NotHolding []*fleetv1.ClusterUpgrade
	Undecided  bool
}

// Freeze returns the status of a Freeze, and the next time at which it changes without an event; zero means never.
func Freeze(fz *fleetv1.Freeze, o ObservedFreeze, now time.Time) (s fleetv1.FreezeStatus, next time.Time) {
	s = *fz.Status.DeepCopy()
	s.ObservedGeneration = fz.Generation
	s.Effect = cmp.Or(fz.Spec.Effect, fleetv1.FreezeNoNewMachines)
	s.Scope, s.Clusters = scopeText(&fz.Spec.Scope, o.Unreadable), new(int32(o.Clusters))
	c := metav1.Condition{
		Type: fleetv1.ActiveCondition, Status: metav1.ConditionFalse, ObservedGeneration: fz.Generation,
		LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
	}
	switch {
	case !o.Until.IsZero() && !now.Before(o.Until):
		c.Reason, c.Message, s.Until = fleetv1.OverReason, "ended at "+formatTime(o.Until), ""
	case now.Before(o.From):
		c.Reason, c.Message = fleetv1.NotBegunReason, "starts at "+formatTime(o.From)
		s.Until, next = formatTime(o.From), o.From
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, fleetv1.InForceReason, inForceText(fz, s.Effect, o.Until)
		s.Until, next = fleetv1.UntilAct, o.Until
		if !next.IsZero() {
			s.Until = formatTime(next)
		}
	}
	if why := fz.Spec.WhyUnknown(); why != "" {
		if o.Unreadable {
			why += "; until this is fixed, it stops all upgrades"
		}
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, fleetv1.UnknownFieldReason, why
	}
	c.Message = fleetv1.Bound(c.Message)
	meta.SetStatusCondition(&s.Conditions, c)
	setHolding(&s, c, o)
	return s, next
}

// setHolding sets the condition Holding and its list, while the Freeze is in force.
func setHolding(s *fleetv1.FreezeStatus, active metav1.Condition, o ObservedFreeze) {
	if s.NotHolding = nil; active.Status == metav1.ConditionFalse || s.Effect == fleetv1.FreezeNoNewClusters {
		meta.RemoveStatusCondition(&s.Conditions, fleetv1.HoldingCondition)
		return
	}
	c := active
	c.Type, c.Status, c.Reason = fleetv1.HoldingCondition, metav1.ConditionFalse, fleetv1.StoppingReason
	switch {
	case len(o.NotHolding) > 0 && !o.Undecided && !slices.ContainsFunc(o.NotHolding, lacksProposal):
		c.Reason = fleetv1.ProposalsOpenReason
		c.Message = text.Count(len(o.NotHolding), "proposal") + " can still be merged"
	case len(o.NotHolding) > 0:
		c.Message = fmt.Sprintf("machines may still start in %d of %d clusters", len(o.NotHolding), o.Clusters)
	case o.Undecided:
		c.Message = "not all rollouts have reacted to it yet"
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, fleetv1.StoppedReason, "no further machine can start"
	}
	meta.SetStatusCondition(&s.Conditions, c)
	for _, cu := range o.NotHolding[:min(len(o.NotHolding), fleetv1.MaxNotHolding)] {
		s.NotHolding = append(s.NotHolding, fleetv1.FailingCluster{Name: cu.Path(), Message: whyNotHolding(cu)})
	}
}

func lacksProposal(cu *fleetv1.ClusterUpgrade) bool { return !isMergeable(&cu.Status) }

func whyNotHolding(cu *fleetv1.ClusterUpgrade) string {
	switch open := OpenInGit(cu); {
	case open != "":
		return fleetv1.Bound(open)
	case cu.Spec.Intent == fleetv1.IntentRun:
		return "its rollout has not stopped it yet"
	case cu.Status.ObservedGeneration != cu.Generation:
		return "the hub is stopping it"
	}
	return fleetv1.Bound(policy.Cause(cu.Status.Reason, cu.Status.Message))
}

func inForceText(fz *fleetv1.Freeze, effect fleetv1.FreezeEffect, until time.Time) string {
	what, when := "machine", "until further notice"
	if effect == fleetv1.FreezeNoNewClusters {
		what = "cluster"
	}
	if !until.IsZero() {
		when = "before " + formatTime(until)
	}
	return fmt.Sprintf("no %s starts %s: %s (%s)", what, when, fz.Spec.Reason, fz.Spec.By)
}

// scopeText returns the text of the SCOPE column.
func scopeText(s *fleetv1.FreezeScope, unreadable bool) string {
	const longest = 128
	var summary string
	switch {
	case unreadable:
		summary = "all, since it cannot be read"
	case s.All != nil && *s.All:
		summary = "all"
	case s.Selector != nil:
		summary = metav1.FormatLabelSelector(s.Selector)
	case len(s.Policies) > 0:
		summary = "policies " + strings.Join(s.Policies, ", ")
	case len(s.Clusters) > 0:
		summary = "clusters " + strings.Join(s.Clusters, ", ")
	default:
		summary = "management clusters " + strings.Join(s.ManagementClusters, ", ")
	}
	return fleetv1.BoundTo(longest, summary)
}

func formatTime(at time.Time) string { return at.UTC().Format(time.RFC3339) }
