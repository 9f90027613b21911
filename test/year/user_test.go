// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

const bypassWindows = "--bypass=calendar"

// user is the platform team. This file has the tasks that it takes from the manual.
type user struct {
	terminal
	vendor *vendor
	random *rand.Rand
	// keepsPolicies means that it does not delete the policy of a finished minor upgrade.
	keepsPolicies bool
	// beforeReview is called while a wave awaits its approval. rejectsNext means that the next patch that does is rejected at first.
	beforeReview func()
	rejectsNext  bool
}

func newUser(f *fleet, v *vendor, seed uint64) *user {
	return &user{terminal: terminal{f, map[string]int{}}, vendor: v, random: rand.New(rand.NewPCG(seed, 1)), keepsPolicies: seed%3 == 1}
}

// setUp follows docs/tasks/automatic-patches.md. Its commands precede the year, so they are not counted.
func (u *user) setUp() {
	u.applyDraft(func(drafted *model.Snapshot) {
		if u.method != inPlace {
			drafted.Catalogs[0].Spec.Source = ""
		}
		for _, p := range drafted.Policies {
			p.Spec.Target.SnapsHeld = u.method == inPlace // Step 3 of docs/platforms/canonical-kubernetes.md.
			if u.gated {
				u.requireApprovals(p)
			}
		}
	})
	if first := u.releases[0]; u.method != inPlace {
		u.mustExecute("catalog", "add", u.catalog(), first.version(), "--value", u.value(first))
	}
}

// startMinorUpgrade follows docs/tasks/minor-upgrade.md.
func (u *user) startMinorUpgrade(minor int) {
	drafted := u.parse(u.windlass("policy new", "--minor", fmt.Sprint("v1.", minor)))
	u.apply(drafted)
	u.minor = minorUpgrade{policy: drafted.Policies[0].Name, to: minor, lasts: period{from: u.now()}, clearedAt: u.now()}
	u.addApprovalCause("the minor upgrade has started")
	if u.method == inPlace {
		u.addCause(narrowWindows, "")
	}
}

// watchMinorUpgrade takes the last steps of that page once the policy reports that no cluster is left.
func (u *user) watchMinorUpgrade() {
	if !u.minor.lasts.contains(u.now()) || !u.reportsDone(u.minor.policy) {
		return
	}
	u.minor.lasts.until = u.now()
	u.note("%s has finished after %d days", u.minor.policy, u.minor.lasts.length(u.now())/day)
	u.endCauses(newRollout, "")
	u.endCauses(narrowWindows, "")
	if !u.keepsPolicies {
		u.kubectl("delete", "rolloutpolicy", u.minor.policy)
	}
	for _, c := range virtual.List[*fleetv1.MaintenanceCalendar](u.Env) {
		for range c.Spec.Windows[1:] { // A required action has added them for the time of the upgrade.
			u.kubectl("patch", "maintenancecalendar", c.Name, "--type=json", "-p", `[{"op":"remove","path":"/spec/windows/1"}]`)
		}
	}
	if u.method == inPlace { // Cluster owners update the templates of new machines.
		for _, c := range u.existing(staging, production) {
			u.SetField(mgmt, virtual.Canonical, c.name+"-cp", virtual.StableChannel(c.newest().version()), "spec", "spec", "channel")
		}
	}
}

func (u *user) reportsDone(policy string) bool {
	rollouts := slices.DeleteFunc(virtual.List[*fleetv1.Rollout](u.Env), func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.Name != policy })
	isOpen := func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }
	return len(rollouts) > 0 && !slices.ContainsFunc(rollouts, isOpen) && ptr.Deref(u.policy(policy).Status.Outdated, 0) == 0 && !u.isStopped(nil, cancellation, u.now())
}

// cancelMinorUpgrade stops it for a while.
func (u *user) cancelMinorUpgrade(lasts time.Duration) {
	u.windlass("cancel", u.minor.policy, "--reason=doubts")
	s := &stop{from: u.now(), kind: cancellation}
	u.stops = append(u.stops, s)
	u.addCause(unfinishedCluster, "")
	u.schedule(lasts, func() {
		s.until = u.now()
		u.endCauses(unfinishedCluster, "")
		u.addApprovalCause("the minor upgrade is restarted")
		u.windlass("restart", u.minor.policy, "--reason=resolved")
	})
}

// expedite follows docs/tasks/urgent-patch.md.
func (u *user) expedite(fixes []*release, flags ...string) {
	var versions []string
	for _, r := range fixes {
		versions = append(versions, r.version())
		r.expedited = period{u.now(), u.now().Add(2*day + time.Minute)}
		r.bypassesWindows = slices.Contains(flags, bypassWindows)
	}
	u.endCauses(unnamedFix, "")
	if fixes[len(fixes)-1].minor < u.minor.to {
		u.addCause(unnamedFix, "")
	}
	u.addApprovalCause("a fix is expedited")
	for _, ro := range u.openPatchRollouts() { // A shorter soak voids their approvals.
		u.expectPatchApprovals(ro)
	}
	u.windlass("expedite", slices.Concat(versions, flags, []string{"--reason=CVE"})...)
}

// freeze follows docs/tasks/pause-or-exempt.md. Without a cluster, it stops the whole fleet.
func (u *user) freeze(c *cluster, lasts time.Duration) {
	scope, until := "--all", u.now().Add(lasts).Truncate(time.Second)
	if c != nil {
		scope = "--cluster=" + c.name
	}
	u.windlass("freeze", scope, "--for="+lasts.String(), "--reason=sale")
	u.stops = append(u.stops, &stop{period{u.now(), until}, freeze, c})
}

// block follows "Block a bad release" in docs/reference/release-rules.md. Its correction takes a day.
func (u *user) block(r *release) {
	u.windlass("catalog block", u.catalog(), r.version(), "--value", u.value(r), "--reason="+blockReason(r))
	r.blocked.from = u.now()
	u.entries = append(u.entries, entry{kind: "Block", period: r.blocked})
	u.addCause(blockedRelease, r.id)
	u.schedule(day, func() { u.vendor.correct(r) })
}

func blockReason(r *release) string { return r.id + " breaks the application" }
