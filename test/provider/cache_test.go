// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/test/build"
)

// The controller removes the old release before it sends a refresh, and this write triggers another reconcile. If its
// cache lacks the change ID by then, it sends a second refresh. Without a release, there is no such write.
func TestStaleCacheCausesASecondRefresh(t *testing.T) {
	tests := map[string]struct {
		slowCache bool
		ask       map[string]any
		want      int
	}{
		"a machine that keeps its release, and a slow cache": {
			slowCache: true, ask: map[string]any{keys.To: target}, want: 2,
		},
		"a machine that keeps its release, and a quick cache": {
			ask: map[string]any{keys.To: target}, want: 1,
		},
		"a machine whose release is removed in the request patch, and a slow cache": {
			slowCache: true, ask: map[string]any{keys.To: target, keys.Release: nil, keys.Status: nil}, want: 1,
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", 1).Release(oldTarget) })
			w.slowCache = test.slowCache
			w.annotate(machineGVK, "eu-a-0", test.ask)
			w.reaches(machineGVK, "eu-a-0", upgraded)
			w.same("number of refreshes", test.want, len(w.sent))
		})
	}
}

func TestTheNextRefreshFollowsAFailureWithin50To100Milliseconds(t *testing.T) {
	w := given(t, pool(1))
	w.next["eu-a-0"] = []change{failed("no")}
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.until("another refresh", func() bool { return len(w.sent) == 2 })
	for _, s := range w.states[named(machineGVK, "eu-a-0")] {
		if s.marks != "{to,status=failed,change-id=1,last-failed}" {
			continue
		}
		if pause := w.sent[1].at.Sub(s.since); pause < 50*time.Millisecond || pause > 100*time.Millisecond {
			t.Errorf("sent %s after the failure", pause)
		}
		return
	}
	t.Error("the machine did not fail")
}

// Patches are computed from the copy that was read, and have no preconditions.
func TestAPatchIsWrittenToAMachineThatHasChanged(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.until("the request is in the cache", func() bool { return len(w.unseen) == 0 })
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: nil}) // too late
	w.slowCache = true
	w.reaches(machineGVK, "eu-a-0", "{status=in-progress,change-id=1}")
	w.stays("the change is followed by nobody", func() bool { return len(w.marks(machineGVK, "eu-a-0")) == 3 })
}

func TestControlPlaneMachinesGetConditions(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(1).Pool("a", 1) })
	for machine, want := range map[string][]string{
		"eu-cp-0": {"AgentHealthy=True", "EtcdMemberHealthy=True"}, "eu-a-0": nil,
	} {
		list, _, err := unstructured.NestedSlice(w.get(machineGVK, machine).Object,
			"status", "deprecated", "v1beta1", "conditions")
		w.must(err)
		var got []string
		for _, c := range list {
			fields := c.(map[string]any)
			got = append(got, fields["type"].(string)+"="+fields["status"].(string))
		}
		w.same("conditions of "+machine, want, got)
	}
}
