// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"maps"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// timelineTests returns the tests by the name of their golden file.
func timelineTests() map[string]timelineTest {
	all := map[string]timelineTest{}
	for _, some := range []map[string]timelineTest{
		waveTests(), failureTests(), windowTests(), memberTests(), approvalTests(),
	} {
		maps.Copy(all, some)
	}
	return all
}

// sixClusters has a canary, a wave of two (one at a time) and a wave of three (two at a time).
func sixClusters() *scenario {
	return newScenario().canaries("eu/shop/1").
		wave(policy.Wave{Name: "early", MaxConcurrency: 1}, "us/shop/1", "eu/shop/2").
		wave(policy.Wave{Name: "rest", MaxConcurrency: 2, MaxFailures: 1}, "us/shop/2", "eu/shop/3", "us/shop/3").
		catchUp()
}

const aboutSix = `Six clusters in two management clusters, eu and us; each has three control plane machines and two workers, and every
machine takes 20 minutes. The canary goes first; wave early goes one at a time and may have no failure; wave rest goes
two at a time and may have one.`

func waveTests() map[string]timelineTest {
	return map[string]timelineTest{
		"canary-and-two-waves": {
			title: "The canary verifies the target, then two waves follow", about: aboutSix, end: "Succeeded",
			rollouts: func() []*scenario { return only(sixClusters()) },
		},
		"limits-per-site": {
			title: "Limits apply to management clusters and sites as well as to the wave",
			about: `Six clusters at two sites; the wave allows five at a time, a site two, the management cluster us one.`,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 5}, "us/shop/1", "eu/shop/1", "us/shop/2",
					"eu/shop/2", "eu/shop/3", "eu/shop/4").catchUp()
				return only(s.set(func(f *policy.Fleet) {
					f.Members["us"] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 1}
					f.Limits = []policy.Limit{{Label: "site", Max: 2}}
					sites := []string{"north", "north", "south", "north", "south", "south"}
					for i := range f.Clusters {
						f.Clusters[i].Groups = []string{sites[i]}
					}
				}))
			},
		},
		"deadline-passes-and-the-next-wave-has-its-own": {
			title: "A wave misses its deadline, and the next one gets its full time",
			about: `Each wave has two hours. Machines of eu/shop/2 take an hour. When wave one's time is over, eu/shop/3, which has not
begun, goes to catch-up; eu/shop/2, which is in flight, goes on and counts. Wave two's two hours begin with its own first
cluster.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				single := policy.Wave{Name: "one", MaxConcurrency: 1, Deadline: 2 * time.Hour, DeadlineContinue: true}
				second := single
				second.Name, second.MaxConcurrency = "two", 2
				s := newScenario().wave(single, "eu/shop/1", "eu/shop/2", "eu/shop/3").wave(second, "us/shop/1").catchUp()
				return only(s.events(simulate.Event{
					At: at("01 19:00"), Kind: simulate.ClusterSlow, Cluster: "eu/shop/2", Takes: time.Hour,
				}))
			},
		},
		"the-channel-moves": {
			title: "The channel has another version than the canary verified",
			about: aboutSix,
			end:   "Halted(TargetMoved)",
			rollouts: func() []*scenario {
				return only(sixClusters().events(simulate.Event{
					At: at("01 22:00"), Kind: simulate.TargetMoves, Version: "v1.33.10",
				}))
			},
		},
		"label-flaps-and-a-leaver": {
			title: "Membership is fixed although a label changes and a cluster is deleted",
			about: aboutSix,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				return only(sixClusters().events(
					simulate.Event{At: at("01 22:00"), Kind: simulate.LabelFlaps, Cluster: "us/shop/2"},
					simulate.Event{At: at("01 22:30"), Kind: simulate.ClusterLeaves, Cluster: "us/shop/3"},
				))
			},
		},
		"two-policies-want-one-cluster": {
			title: "Of two policies that select one cluster, the higher priority goes first",
			about: `Policy security has priority 10 and begins half an hour later, policy routine has priority 0. Both want us/shop/1.
The two share nothing else; each may have its own in flight.`,
			end:      "Succeeded",
			rollouts: competingRollouts,
		},
	}
}

func competingRollouts() []*scenario {
	routine := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2}, "eu/shop/1", "eu/shop/2", "us/shop/1").
		catchUp()
	routine.Name = "routine"
	security := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "us/shop/2", "us/shop/1").catchUp()
	security.Name, security.Priority, security.From = "security", 10, at("01 20:30")
	return []*scenario{routine, security}
}

func failureTests() map[string]timelineTest {
	return map[string]timelineTest{
		"canary-fails": {
			title: "The canary fails, and no other cluster is changed", about: aboutSix, end: "Halted(CanaryFailed)",
			rollouts: func() []*scenario {
				return only(sixClusters().events(simulate.Event{
					At: at("01 20:30"), Kind: simulate.MachineFails, Cluster: "eu/shop/1",
				}))
			},
		},
		"canary-times-out": {
			title: "The canary misses its deadline",
			about: `The canary has 30 minutes, and its machine takes forever; other deadlines are further off.`,
			end:   "Halted(CanaryTimedOut)",
			rollouts: func() []*scenario {
				s := sixClusters().set(func(f *policy.Fleet) {
					f.Waves[0].Deadline, f.Waves[1].Deadline = 30*time.Minute, 4*time.Hour
				})
				return only(s.events(simulate.Event{
					At: at("01 19:00"), Kind: simulate.ClusterSlow, Cluster: "eu/shop/1", Takes: 6 * time.Hour,
				}))
			},
		},
		"budget-exceeded": {
			title: "The failure budget is exceeded: running upgrades finish, and no others start",
			about: `Ten clusters, two at a time, one may fail. The second and the fifth do. Machines of the fifth take 25 minutes.`,
			end:   "Halted(FailureBudgetExceeded)",
			rollouts: func() []*scenario {
				var paths []string
				for _, n := range []string{"1", "2", "3", "4", "5", "6", "7", "8", "9", "10"} {
					paths = append(paths, "eu/shop/"+n)
				}
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2, MaxFailures: 1}, paths...).catchUp()
				s.LogMachines = true
				return only(s.events(
					simulate.Event{At: at("01 19:00"), Kind: simulate.ClusterSlow, Cluster: "eu/shop/5", Takes: 25 * time.Minute},
					simulate.Event{At: at("01 20:10"), Kind: simulate.MachineFails, Cluster: "eu/shop/2"},
					simulate.Event{At: at("01 22:10"), Kind: simulate.MachineFails, Cluster: "eu/shop/5"},
				))
			},
		},
		"budget-reserved": {
			title: "Upgrades in progress count against a reserved failure budget",
			about: `Five clusters, three at a time, two may fail, and the budget is reserved: two go at once, and when one has failed,
one at a time.`,
			end: "CompletedWithFailures(FailuresWithinBudget)",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 3, MaxFailures: 2},
					"eu/shop/1", "eu/shop/2", "eu/shop/3", "eu/shop/4", "eu/shop/5").catchUp()
				return only(s.set(func(f *policy.Fleet) { f.ReserveBudget = true }).events(
					simulate.Event{At: at("01 20:10"), Kind: simulate.MachineFails, Cluster: "eu/shop/2"},
				))
			},
		},
		"a-sick-node-resets-the-soak": {
			title: "An unhealthy node restarts the soak",
			about: `The canary soaks for 30 minutes; after twelve a node of it is not ready for five minutes.`,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				s := sixClusters().set(func(f *policy.Fleet) { f.Waves[0].Soak = 30 * time.Minute })
				return only(s.events(
					simulate.Event{At: at("01 21:52"), Kind: simulate.ClusterSick, Cluster: "eu/shop/1"},
					simulate.Event{At: at("01 21:57"), Kind: simulate.ClusterWell, Cluster: "eu/shop/1"},
				))
			},
		},
	}
}

func windowTests() map[string]timelineTest {
	return map[string]timelineTest{
		"the-window-closes-at-a-machine-boundary": {
			title: "The window closes between two machines, and the upgrade continues the next night",
			about: `Nights in Berlin from 22:00, for an hour: 21:00 to 22:00 UTC. Every machine takes 20 minutes, so two fit: a third one
would have to begin at the very last instant. What has begun keeps its slot over the day.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "eu/shop/1", "eu/shop/2").catchUp().
					calendar("nights", nightly("Europe/Berlin", time.Hour))
				s.LogMachines = true
				return only(s)
			},
		},
		"one-calendar-in-two-zones": {
			title: "One calendar applies in the time zone of each cluster",
			about: `The calendar takes the time zone of the cluster: 22:00 to 02:00 in Berlin is 21:00 to 01:00 UTC, in New York 03:00 to
07:00. The first wave has clusters in both, two at a time.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				return only(newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2}, "eu/shop/1", "us/shop/1", "eu/shop/2",
					"us/shop/2", "us/shop/3").catchUp().
					calendar("nights Europe/Berlin", nightly("Europe/Berlin", 4*time.Hour), "eu/shop/1", "eu/shop/2").
					calendar("nights America/New_York", nightly("America/New_York", 4*time.Hour), "us/shop/1", "us/shop/2",
						"us/shop/3"))
			},
		},
		"holiday-freeze": {
			title: "Nothing starts that would not finish before a freeze",
			about: `Nights from 22:00 to 02:00 UTC. A freeze of everything from the 2nd at 23:00 until the 4th at 12:00 is known from the
start. A cluster takes 1h40m.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "eu/shop/1", "us/shop/1",
					"eu/shop/2", "us/shop/2").
					catchUp().calendar("nights", nightly("UTC", 4*time.Hour))
				return only(s.events(simulate.Event{
					At: at("01 19:00"), Kind: simulate.Frozen, Name: "holidays", By: "joe",
					From: at("02 23:00"), Until: at("04 12:00"), Text: "shops are busy",
				}))
			},
		},
		"a-window-is-missed": {
			title: "A window that passes during an earlier wave is reported once",
			about: `Saturdays from 02:00 to 06:00 UTC for wave two. The cluster of wave one is driven by another hub until the
opening is over. Nothing begins late; it goes on the next Saturday.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "one", MaxConcurrency: 1}, "eu/shop/1").
					wave(policy.Wave{Name: "two", MaxConcurrency: 2}, "us/shop/1", "us/shop/2").catchUp()
				s.From = at("04 20:00")
				return only(s.calendar("saturdays", weekly(4*time.Hour), "us/shop/1", "us/shop/2").events(
					simulate.Event{At: at("04 19:00"), Kind: simulate.ClusterClaimed, Cluster: "eu/shop/1"},
					simulate.Event{At: at("05 07:00"), Kind: simulate.ClusterFreed, Cluster: "eu/shop/1"},
				))
			},
		},
		"a-weekly-window-works-more-than-once": {
			title: "A rollout continues in the next weekly window",
			about: `Saturdays from 02:00 for an hour, UTC. One cluster takes an hour, so each week has its cluster. The hub restarts in
between.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "eu/shop/1", "eu/shop/2", "eu/shop/3").
					catchUp().calendar("saturdays", weekly(time.Hour)).each(func(c *policy.Cluster) {
					c.Work = []policy.Work{{Machines: 3, AtOnce: 1, Each: 20 * time.Minute}}
				})
				return only(s.events(
					simulate.Event{At: at("06 12:00"), Kind: simulate.HubDown},
					simulate.Event{At: at("06 12:05"), Kind: simulate.HubBack},
				))
			},
		},
	}
}

// weekly is open on Saturdays from 02:00 UTC.
func weekly(duration time.Duration) window.Spec {
	return window.Spec{Windows: []window.Recurrence{{Schedule: "0 2 * * 6", Duration: duration}}}
}

func memberTests() map[string]timelineTest {
	return map[string]timelineTest{
		"a-member-is-dead-before-its-turn": {
			title: "An unreachable management cluster delays no others, and catches up later",
			about: aboutSix + " us becomes unreachable during the canary.",
			end:   "Succeeded",
			rollouts: func() []*scenario {
				return only(sixClusters().events(
					simulate.Event{At: at("01 21:00"), Kind: simulate.MemberSilent, Member: "us"},
					simulate.Event{At: at("02 08:00"), Kind: simulate.MemberBack, Member: "us"},
				))
			},
		},
		"a-cluster-is-sick-before-its-turn": {
			title: "An unhealthy cluster is deferred after ten minutes, and catches up later",
			about: aboutSix + " us/shop/1 is sick until the next morning.",
			end:   "Succeeded",
			rollouts: func() []*scenario {
				return only(sixClusters().events(
					simulate.Event{At: at("01 21:00"), Kind: simulate.ClusterSick, Cluster: "us/shop/1"},
					simulate.Event{At: at("02 08:00"), Kind: simulate.ClusterWell, Cluster: "us/shop/1"},
				))
			},
		},
		"a-member-falls-silent-in-flight": {
			title: "An upgrade releases its slot ten minutes after its management cluster became unreachable, and continues later",
			about: `Four clusters, one at a time. us becomes unreachable while us/shop/1 is at work; machines of its control plane go on while
they have permission, for an hour at most, and the workers wait for the hub. At most one cluster in flight may be out of sight.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "us/shop/1", "eu/shop/1",
					"eu/shop/2", "us/shop/2").
					catchUp().set(func(f *policy.Fleet) {
					f.Unreachable = policy.Unreachable{Grace: 10 * time.Minute, MaxUnknown: 1}
				})
				s.LogMachines = true
				return only(s.events(
					simulate.Event{At: at("01 20:30"), Kind: simulate.MemberSilent, Member: "us"},
					simulate.Event{At: at("01 23:00"), Kind: simulate.MemberBack, Member: "us"},
				))
			},
		},
		"the-hub-is-cut-off": {
			title: "The hub considers itself disconnected if both management clusters are unreachable",
			about: aboutSix,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				s := sixClusters().set(func(f *policy.Fleet) {
					f.Unreachable = policy.Unreachable{Grace: 10 * time.Minute, MaxUnknown: -1}
				})
				return only(s.events(
					simulate.Event{At: at("01 22:00"), Kind: simulate.MemberSilent, Member: "eu"},
					simulate.Event{At: at("01 22:02"), Kind: simulate.MemberSilent, Member: "us"},
					simulate.Event{At: at("01 23:30"), Kind: simulate.MemberBack, Member: "eu"},
					simulate.Event{At: at("01 23:31"), Kind: simulate.MemberBack, Member: "us"},
				))
			},
		},
		"the-hub-restarts-mid-wave": {
			title: "The hub restarts in the middle of a wave, and starts nothing twice",
			about: `Four clusters, two at a time. The hub is away for two hours; machines of a control plane go on while they have
permission, for an hour at most, and the workers wait for the hub.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2}, "eu/shop/1", "us/shop/1",
					"eu/shop/2", "us/shop/2").
					catchUp()
				s.LogMachines = true
				return only(s.events(
					simulate.Event{At: at("01 20:10"), Kind: simulate.HubDown},
					simulate.Event{At: at("01 22:10"), Kind: simulate.HubBack},
				))
			},
		},
	}
}

func approvalTests() map[string]timelineTest {
	return map[string]timelineTest{
		"approval-given-expired-rejected": {
			title: "A wave needs two approvals: the requester's does not count, one expires, and a rejection is withdrawn",
			about: `Wave rest needs the word of two people besides ann, who asked for the change. Approvals are looked at before every
start.`,
			end: "Succeeded",
			rollouts: func() []*scenario {
				s := sixClusters().set(func(f *policy.Fleet) { f.Waves[2].Approvals, f.RequestedBy = 2, "ann" })
				return only(s.events(
					approval("01 21:00", "ann", ""), approval("01 22:00", "bob", "02 02:00"), approval("02 01:30", "cid", ""),
					simulate.Event{
						At: at("02 02:30"), Kind: simulate.Rejected, Name: "cid-2", By: "cid", Wave: "rest", Text: "the till is down",
					},
					approval("02 04:00", "bob", ""), approval("02 06:00", "cid", ""),
				))
			},
		},
		"the-owner-puts-it-off": {
			title: "A cluster that its owner defers does not delay the wave, and catches up later",
			about: `Nights from 22:00 to 02:00 UTC. The owner of eu/shop/3 until noon of the 2nd.`,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2}, "eu/shop/1", "eu/shop/2", "eu/shop/3").
					catchUp().calendar("nights", nightly("UTC", 4*time.Hour))
				return only(s.events(simulate.Event{
					At: at("01 19:00"), Kind: simulate.OwnerDefers, Cluster: "eu/shop/3", Until: at("02 12:00"), Text: "quarter's end",
				}))
			},
		},
		"a-pause-holds-what-is-in-flight": {
			title: "A paused policy finishes the current machine, and starts no other",
			about: aboutSix,
			end:   "Succeeded",
			rollouts: func() []*scenario {
				return only(sixClusters().events(
					simulate.Event{At: at("01 22:10"), Kind: simulate.PolicyPaused, Text: "incident 7"},
					simulate.Event{At: at("02 08:00"), Kind: simulate.PolicyResumed},
				))
			},
		},
	}
}

func approval(when, by, until string) simulate.Event {
	e := simulate.Event{At: at(when), Kind: simulate.Approved, Name: by + "-" + when, By: by, Wave: "rest"}
	if until != "" {
		e.Until = at(until)
	}
	return e
}
