// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

// overMembers distributes the clusters round-robin over n management clusters named "a", "b", …, and sets a grace period of
// ten minutes.
func overMembers(n int) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Unreachable.Grace = 10 * time.Minute
		for i := range n {
			f.Members[string(rune('a'+i))] = policy.Member{Ready: true, Upgrade: true}
		}
		for i := range f.Clusters {
			f.Clusters[i].Member = string(rune('a' + i%n))
		}
	}
}

// unreachableSince makes management clusters unreachable from the given minute after noon.
func unreachableSince(minute int, names ...string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for _, name := range names {
			f.Members[name] = policy.Member{Upgrade: true, Since: noon.Add(time.Duration(minute) * time.Minute)}
		}
	}
}

func maxUnknown(n int) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.Unreachable.MaxUnknown = n }
}

func TestUnreachableClusterReleasesItsSlotAfterGracePeriod(t *testing.T) {
	inFlight := func(edits ...func(*policy.Fleet)) policy.Fleet {
		f := build(fleet(1, 6), catchUp, overMembers(3), maxUnknown(1), succeeds(0, 0), is(1, "Run Progressing"))
		return build(f, edits...)
	}
	t.Run("not before", func(t *testing.T) {
		s := newHub(t, inFlight(unreachableSince(0, "b")))
		s.wants("Progressing", "Progressing", "MaxConcurrency")
		if want := noon.Add(10 * time.Minute); !s.last.Recheck.Equal(want) {
			t.Errorf("looks again at %s, want %s", s.last.Recheck, want)
		}
		s.at(10*time.Minute - 1).writes("")
		s.at(10 * time.Minute).writes("c2=Run")
		s.wants("Progressing", "Progressing", "MaxConcurrency")
	})
	t.Run("it does not fail, and continues once reachable", func(t *testing.T) {
		s := newHub(t, inFlight(unreachableSince(0, "b")))
		s.at(10*time.Minute, is(1, "Run Holding MemberUnreachable"))
		s.at(1000*time.Hour, is(2, "Run Progressing"))
		if got := s.last.Waves[1]; got.Failed != 0 || got.Active != 2 || s.last.Phase != policy.PhaseProgressing {
			t.Errorf("%s: %+v", s.last, got)
		}
		s.at(1001*time.Hour, unreachableSince(0), func(f *policy.Fleet) { f.Members["b"] = policy.Member{Ready: true, Upgrade: true} })
		s.wants("Progressing", "Progressing", "MaxConcurrency")
		s.writes("")
	})
	t.Run("its slot in the management cluster stays occupied", func(t *testing.T) {
		f := inFlight(func(f *policy.Fleet) {
			for i := range f.Clusters {
				f.Clusters[i].Member = "b"
			}
		})
		f.Members["b"] = policy.Member{Upgrade: true, Since: noon, MaxConcurrentClusters: 1}
		s := newHub(t, f).at(time.Hour)
		if got := s.last.Intents; len(got) > 0 {
			t.Errorf("begins in a silent member: %v", got)
		}
	})
	t.Run("more of them than maxUnknown stop every start", func(t *testing.T) {
		f := inFlight(concurrency(5), is(4, "Run Progressing"), unreachableSince(0, "b"))
		s := newHub(t, f)
		s.writes("c2=Run c3=Run c5=Run")
		s.wants("Progressing", "Progressing", "MaxConcurrency")
		s.at(10*time.Minute).wants("Progressing", "Progressing", "MaxUnknown")
		s.writes("")
	})
	for name, tc := range map[string]struct {
		most int
		want string
	}{
		"none may be":              {0, "MaxUnknown"},
		"one may be":               {1, "MaxUnknown"},
		"two may be":               {2, ""},
		"as many as the wave runs": {-1, ""},
	} {
		t.Run("maxUnknown: "+name, func(t *testing.T) {
			f := inFlight(is(4, "Run Progressing"), unreachableSince(-20, "b"), maxUnknown(tc.most), concurrency(2))
			d := policy.Decide(f, noon)
			got := ""
			if d.Waiting != nil && d.Waiting.Reason == policy.ReasonMaxUnknown {
				got = d.Waiting.Reason
			}
			if (got == "") != (len(d.Intents) > 0) || got != tc.want {
				t.Errorf("waits for %q, want %q: %s", got, tc.want, d)
			}
		})
	}
	t.Run("a cluster without a request releases its slot immediately", func(t *testing.T) {
		newHub(t, inFlight(is(1, "Run Deferred MemberUnreachable"), unreachableSince(0, "b"))).writes("c1=Wait")
		newHub(t, inFlight(is(1, "Wait Deferred MemberUnreachable"), unreachableSince(0, "b"))).writes("c2=Run")
	})
}

func TestIsolatedHubStartsNoClusterAndClosesNoWave(t *testing.T) {
	cut := func(edits ...func(*policy.Fleet)) policy.Fleet {
		return build(build(fleet(1, 4), catchUp, overMembers(5), maxUnknown(9), succeeds(0, 0)), edits...)
	}
	for name, tc := range map[string]struct {
		edit func(*policy.Fleet)
		want string
	}{
		"three of five within one grace": {unreachableSince(0, "a", "b", "c"), "HubIsolated"},
		"two of five are no majority":    {unreachableSince(0, "a", "b"), "MaxConcurrency"},
		"two of four": {
			with(unreachableSince(0, "a", "b"), func(f *policy.Fleet) { delete(f.Members, "e") }), "MaxConcurrency",
		},
		"three of five, one of them long before": {
			with(unreachableSince(0, "a", "b"), unreachableSince(-30, "c")), "MaxConcurrency",
		},
		"three of five in the space of one grace": {
			with(unreachableSince(0, "a"), unreachableSince(5, "b"), unreachableSince(10, "c")), "HubIsolated",
		},
		"one long before does not hide three": {
			with(unreachableSince(-300, "d"), unreachableSince(0, "a", "b", "c")), "HubIsolated",
		},
		"the only one of one": {with(overMembers(1), unreachableSince(0, "a"), func(f *policy.Fleet) {
			f.Members = map[string]policy.Member{"a": f.Members["a"]}
		}), "MemberUnreachable"},
		"two of two": {with(overMembers(2), unreachableSince(0, "a", "b"), func(f *policy.Fleet) {
			f.Members = map[string]policy.Member{"a": f.Members["a"], "b": f.Members["b"]}
		}), "HubIsolated"},
		"one of two": {with(overMembers(2), unreachableSince(0, "a"), func(f *policy.Fleet) {
			f.Members = map[string]policy.Member{"a": f.Members["a"], "b": f.Members["b"]}
		}), "MaxConcurrency"},
		"three that were never reachable": {
			with(unreachableSince(0, "a", "b", "c"), neverReachable("a", "b", "c")), "MaxConcurrency",
		},
		"three that were not probed yet": {func(f *policy.Fleet) {
			for _, name := range []string{"a", "b", "c"} {
				f.Members[name] = policy.Member{}
			}
		}, "MaxConcurrency"},
		"two of two, and three that were never reachable": {
			with(unreachableSince(0, "a", "b", "c", "d", "e"), neverReachable("a", "b", "c")), "HubIsolated",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, cut(tc.edit))
			s.wants("Progressing", "Progressing", tc.want)
			if tc.want == "HubIsolated" {
				s.writes("")
			}
		})
	}
	t.Run("nothing is taken as deferred", func(t *testing.T) {
		f := cut(unreachableSince(0, "a", "b", "c"), succeeds(1, 0), is(2, "Wait Deferred MemberUnreachable"), is(3, "Wait Deferred MemberUnreachable"),
			succeeds(4, 0))
		s := newHub(t, f)
		s.wants("Progressing", "Progressing", "HubIsolated")
		if s.last.Waves[1].Closed {
			t.Error("the wave is closed")
		}
		s.at(time.Minute, overMembers(5)).wants("CatchingUp", "CatchingUp", "MemberUnreachable")
	})
	t.Run("the wait has a start time", func(t *testing.T) {
		d := policy.Decide(cut(unreachableSince(0, "a"), unreachableSince(5, "b"), unreachableSince(8, "c"), unreachableSince(9, "d")), noon)
		want := policy.Waiting{
			Reason: "HubIsolated", Since: noon.Add(8 * time.Minute),
			Message: "4 of 5 management clusters are unreachable, and at least 3 of them became unreachable within 10m: the hub itself may be isolated",
		}
		if diff := cmp.Diff(want, *d.Waiting); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

// neverReachable marks management clusters as never having been reachable.
func neverReachable(names ...string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for _, name := range names {
			m := f.Members[name]
			m.NeverAnswered = true
			f.Members[name] = m
		}
	}
}
