// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"context"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These scenarios have the ways in which one editor could get past an approval.

// decide runs a command as another user, and lets the hub act on it.
func (f *stagedFleet) decide(user, line string, patterns ...string) {
	f.t.Helper()
	f.User = user
	f.want(line+" --reason=review", patterns...)
	f.Run(time.Minute)
}

// editAs edits a policy in the name of a user, as admission requires it.
func (f *stagedFleet) editAs(user, name string, change func(*fleetv1.RolloutPolicySpec)) {
	f.edit(name, func(s *fleetv1.RolloutPolicySpec) {
		change(s)
		s.Change = &fleetv1.Change{RequestedBy: user}
	})
}

// awaitStagingApproval returns when the canary runs a patch, and s2 waits for an approval.
func (f *stagedFleet) awaitStagingApproval() {
	f.editBoth(atOnce)
	f.edit("staging", func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} })
	f.publish(urgentPatch)
	f.await(2*time.Hour, urgentPatch, "s1")
	f.Run(10 * time.Minute)
}

func removeApproval(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = nil }

func shortenSoak(s *fleetv1.RolloutPolicySpec) {
	s.Canaries.SoakDuration = &metav1.Duration{Duration: time.Second}
}

func TestARejectionOutlastsTheRemovalOfApproval(t *testing.T) {
	t.Parallel()
	for name, hubIsDown := range map[string]bool{"the hub runs": false, "the hub is down": true} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.awaitStagingApproval()
				if hubIsDown {
					f.StopHub()
				}
				f.decide("objector", "reject staging --timeout=1ms")
				f.editAs("editor", "staging", removeApproval)
				if hubIsDown {
					f.StartHub()
				}
				f.wantOnly(time.Hour, urgentPatch, "s1")
				f.want("status", "ApprovalRejected.* objector rejected wave rest")
				f.decide("bystander", "approve staging", "Warning: objector has rejected this wave", "No cluster starts until objector")
				f.decide("objector", "approve staging", "That withdraws the rejection. Its clusters start in order, at any time")
				f.await(time.Hour, urgentPatch, "s2")
				f.Run(time.Hour)
				f.want("report "+f.rolloutOf("staging").Name, "objector rejected wave rest.* withdrawn on")
			})
		})
	}
}

func TestALowerApprovalAppliesFromTheNextRollout(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.awaitStagingApproval()
		f.editAs("editor", "staging", removeApproval)
		f.wantOnly(time.Hour, urgentPatch, "s1")
		f.want("status", "AwaitingApproval.* 0 of 1 approvals.* the lower count in the policy applies from the next rollout")
		f.decide("editor", "cancel staging")
		f.decide("editor", "restart staging")
		f.await(time.Hour, urgentPatch, "s2")
	})
}

func TestARaisedApprovalCannotBeLoweredAgain(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		require := func(count int32, paused bool) {
			f.edit("staging", func(s *fleetv1.RolloutPolicySpec) {
				s.Waves[0].Approval.Count = count
				s.Paused = paused
			})
			f.Run(time.Minute)
		}
		f.awaitStagingApproval()
		require(1, true)
		f.decide("approver", "approve staging rest")
		require(2, false)
		f.StopHub()
		require(1, false)
		f.StartHub()
		f.wantOnly(time.Hour, urgentPatch, "s1")
		f.decide("second", "approve staging", "2 of 2 approvals")
		f.await(time.Hour, urgentPatch, "s2")
	})
}

func TestWhatEndsARejectionAfterAnEdit(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*stagedFleet){
		"its author approves": func(f *stagedFleet) { f.decide("objector", "approve staging", "That withdraws the rejection") },
		"its author approves as a requester": func(f *stagedFleet) {
			f.editAs("objector", "staging", atOnce)
			f.Run(time.Minute)
			f.decide("approver", "approve staging")
			f.decide("objector", "approve staging --dry-run=server", "Nothing was changed")
			f.decide("objector", "approve staging", "objector has withdrawn the rejection")
		},
		"it is deleted": func(f *stagedFleet) {
			for _, a := range virtual.List[*fleetv1.Approval](f.Env) {
				if a.Spec.By == "objector" {
					f.Delete(a)
				}
			}
		},
		"the rollout is restarted": func(f *stagedFleet) {
			f.decide("editor", "cancel staging")
			f.decide("editor", "restart staging")
			f.Run(10 * time.Minute)
			f.decide("approver", "approve staging --all", "objector rejected this wave in the earlier rollout staging-")
		},
	} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.awaitStagingApproval()
				f.decide("objector", "reject staging")
				f.editAs("editor", "staging", shortenSoak)
				f.Run(time.Minute)
				f.decide("approver", "approve staging", "1 of 1 approval. No cluster starts until objector")
				f.wantOnly(time.Hour, urgentPatch, "s1")
				end(f)
				f.await(time.Hour, urgentPatch, "s2")
			})
		})
	}
}

func TestADryRunRefusesTheApprovalOfARequester(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.awaitStagingApproval()
		f.decide("author", "approve staging --dry-run=server", "would not be valid: author has requested this change", "!To apply exactly")
		f.decide("author", "reject staging --dry-run=server", "To apply exactly")
		f.decide("approver", "approve staging --dry-run=server", "To apply exactly")
	})
}

func TestApproveSaysWhenClustersStart(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.awaitStagingApproval()
		f.weekly("staging", f.Clock.Now().Add(72*time.Hour), 4*time.Hour)
		f.Run(time.Minute)
		f.decide("approver", "approve staging", "inside their maintenance windows", "!bypassed")
		f.decide("approver", "reject staging rest")
		f.decide("oncall", "expedite "+urgentPatch+" --bypass=calendar")
		f.decide("approver", "approve staging", "the calendars are bypassed for 1 cluster", "also outside their maintenance windows", "!inside their")
		f.await(time.Hour, urgentPatch, "s2")
	})
}

// requestRollback returns when a rollback by the user editor waits for an approval.
func (f *stagedFleet) requestRollback() {
	f.editBoth(atOnce)
	f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	f.publishImage(virtual.InitialVersion, "rebuilt", virtual.Image{})
	f.Run(2 * time.Hour)
	f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.MinApprovals = 1 })
	f.decide("author", "rollback s2 --dry-run=server", "!Warning")
	f.decide("editor", "rollback s2", "Warning: the rollback needs an approval, which neither you nor author")
}

func (f *stagedFleet) rollback() *fleetv1.Rollout {
	all := virtual.List[*fleetv1.Rollout](f.Env)
	return all[slices.IndexFunc(all, (*fleetv1.Rollout).IsRollback)]
}

// restartWith restarts the hub with a status that an earlier release has written.
func (f *stagedFleet) restartWith(ro *fleetv1.Rollout) {
	f.StopHub()
	f.require(f.Operator().Status().Update(context.Background(), ro) == nil, "the status was not written")
	f.StartHub()
	f.Run(time.Minute)
}

func TestARollbackThatWasStoredWithoutItsAuthorKeepsItsRequesters(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.requestRollback()
		ro := f.rollback()
		ro.Status.RequestedBy = []string{"author"}
		f.restartWith(ro)
		f.require(slices.Equal(f.rollback().Status.RequestedBy, []string{"author"}), "the upgrade of the hub has added a requester")
	})
}

func TestTheAuthorOfARollbackCannotApproveIt(t *testing.T) {
	t.Parallel()
	for _, approve := range []string{"approve staging --all", "approve staging", "approve staging rollback"} {
		t.Run(approve, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.requestRollback()
				f.decide("editor", approve+" --dry-run=server", "another user must approve")
				f.decide("editor", approve, "another user must approve")
				f.Run(time.Hour)
				f.want("status", "AwaitingApproval.* as a user other than editor.* author")
				f.decide("approver", approve, "Wave rollback", "1 of 1 approval")
				f.Run(time.Hour)
				f.require(f.rollback().Status.Phase == fleetv1.RolloutSucceeded, "the rollback has not succeeded")
			})
		})
	}
}

// approveMinorForSunday returns when a minor upgrade is approved, and both of its patch policies wait for one calendar.
func (f *stagedFleet) approveMinorForSunday() {
	f.offerMinor()
	f.weekly("staging", f.Clock.Now().Add(72*time.Hour), 4*time.Hour)
	f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.AnyTime, s.Calendars = nil, []string{"staging"} })
	f.createMinor("minor-1-34", linkedMinor)
	f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Approval = &fleetv1.ApprovalGate{Count: 1} })
	f.Run(time.Minute)
	f.decide("approver", "approve minor-1-34 --all", "inside their maintenance windows")
}

func anyTime(s *fleetv1.RolloutPolicySpec) { s.AnyTime, s.Calendars = new(true), nil }

func TestTheApprovalOfAMinorUpgradeLapsesWhenAClusterLosesItsCalendar(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.approveMinorForSunday()
		f.editAs("bystander", "production", shortenSoak)
		f.editAs("editor", "staging", anyTime)
		f.Run(time.Hour)
		f.wantUntouchedBy(nextMinor, "s1")
		f.decide("editor", "approve minor-1-34 --all", "Since approver approved it, .* calendar staging no longer applies to mgmt/shop/s1.* mgmt/shop/s2",
			"another user must approve")
		f.Run(time.Hour)
		f.wantUntouchedBy(nextMinor, "s1")
		f.decide("bystander", "approve minor-1-34 --all", "at any time")
		f.await(time.Hour, nextMinor, "s1")
	})
}

func TestWhatTheApprovalOfAMinorUpgradeOutlasts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*stagedFleet)
		lapses bool
	}{
		"a cluster is deleted": {change: func(f *stagedFleet) { f.RemoveCluster(mgmt, "p3") }},
		"a calendar is added and removed": {change: func(f *stagedFleet) {
			f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 1 * * *", duration: 2h}]}}`)
			f.editAs("editor", "staging", func(s *fleetv1.RolloutPolicySpec) { s.Calendars = []string{"staging", "nights"} })
			f.Run(time.Minute)
			f.editAs("editor", "staging", func(s *fleetv1.RolloutPolicySpec) { s.Calendars = []string{"staging"} })
		}},
		"the hub starts without a record of the calendars": {change: func(f *stagedFleet) { f.forgetInheritedCalendars() }},
		"an edit follows the first record of the calendars": {lapses: true, change: func(f *stagedFleet) {
			f.forgetInheritedCalendars()
			f.editAs("editor", "production", anyTime)
		}},
		"a cluster moves to a policy with other times": {lapses: true, change: func(f *stagedFleet) {
			f.editAs("editor", "staging", anyTime)
			f.edit("minor-1-34", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
			f.Run(time.Minute)
			f.decide("second", "approve minor-1-34 --all")
			f.SetField(mgmt, "Cluster", "p3", "staging", "metadata", "labels", "tier")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			onRoutes(t, []route{withImages}, func(f *stagedFleet) {
				f.approveMinorForSunday()
				c.change(f)
				f.Run(10 * time.Minute)
				given := f.rolloutOf("minor-1-34").Status.Waves[0].Approvals.Given
				f.require((given == 0) == c.lapses, "the canaries have the wrong number of approvals")
			})
		})
	}
}

func (f *stagedFleet) rolloutOf(policy string) *fleetv1.Rollout {
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == policy {
			return ro
		}
	}
	f.t.Fatalf("policy %s has no rollout", policy)
	return nil
}

func (f *stagedFleet) forgetInheritedCalendars() {
	ro := f.rolloutOf("minor-1-34")
	ro.Status.InheritedCalendars = nil
	f.restartWith(ro)
}
