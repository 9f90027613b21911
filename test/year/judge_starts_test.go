// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// start is a write, a push or a refresh with which Windlass starts a machine.
type start struct {
	virtual.Start
	cluster *cluster
	// raisesMinor means that a node of the cluster has an earlier minor version, whichever policy starts it.
	raisesMinor bool
}

var startRules = []func(*judge, start) string{
	(*judge).ignoresStop, (*judge).ignoresWindow, (*judge).bypassesMinorPolicy, (*judge).lacksApproval, (*judge).interruptsSoak,
}

// forbidsStart implements virtual.Judge.Closed.
func (j *judge) forbidsStart(of virtual.Start) string {
	s := start{Start: of, cluster: j.cluster(of.Cluster)}
	s.raisesMinor = virtual.MinorsAhead(s.Version, s.cluster.oldest().version()) > 0
	for _, rule := range startRules {
		if violation := rule(j, s); violation != "" {
			return violation
		}
	}
	return ""
}

func (j *judge) ignoresStop(s start) string {
	c := s.cluster
	switch {
	case j.isStopped(c, freeze, j.now()):
		return "a Freeze covers it"
	case j.isStopped(c, cancellation, j.now()) && s.raisesMinor:
		return "the minor upgrade is cancelled"
	case j.isStopped(c, deferral, j.now()) && c.oldest() == c.newest():
		return "its owner has deferred it"
	}
	return ""
}

// ignoresWindow allows the bypass of an expedited patch, which also lets an older patch finish a cluster. A minor upgrade has none.
func (j *judge) ignoresWindow(s start) string {
	bypasses := func(r *release) bool {
		finishes := s.cluster.oldest() != s.cluster.newest()
		applies := r.version() == s.Version || finishes
		return applies && r.bypassesWindows && r.expedited.contains(j.now()) && !s.raisesMinor
	}
	if s.Proposal || slices.Contains(j.urgent, s.Rollout) || j.isOpen(s.cluster, j.now()) || slices.ContainsFunc(j.releases, bypasses) {
		return ""
	}
	return "the window of " + s.cluster.region + " is closed"
}

func (j *judge) bypassesMinorPolicy(s start) string {
	if !s.raisesMinor || strings.HasPrefix(s.Rollout, j.minor.policy+"-") {
		return ""
	}
	return fmt.Sprintf("rollout %s is no minor upgrade", s.Rollout)
}

func (j *judge) lacksApproval(s start) string {
	approves := func(a *fleetv1.Approval) bool { return a.Spec.Rollout == s.Rollout }
	if !s.raisesMinor || s.cluster.tier == staging || slices.ContainsFunc(virtual.List[*fleetv1.Approval](j.Env), approves) {
		return ""
	}
	return "nobody has approved rollout " + s.Rollout
}

// interruptsSoak finds a minor upgrade that takes the cluster in which its tier is trying a patch.
func (j *judge) interruptsSoak(s start) string {
	c := s.cluster
	last := c.lastStay()
	isPatched := len(c.stays) > 1 && last.until.IsZero()
	if !s.raisesMinor || !isPatched || last.release.bad || j.hasPassedIn(c.tier, last.release) {
		return ""
	}
	return "it soaks with " + last.release.String()
}
