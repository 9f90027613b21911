// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestEventsGrowNeitherWithClustersNorWithTime(t *testing.T) {
	for want, end := range map[string]func(*hub, string){"Warning Halted": (*hub).fail, "Normal Ended": (*hub).succeed} {
		p, clusters := newPolicy("k8s"), numbered(200)
		p.Spec.Waves[0].MaxConcurrency = new(intstr.FromString("100%"))
		h, name := newRollout(t, p, clusters...)
		h.settle(name)
		h.settle(name)
		for _, c := range clusters {
			end(h, name+"-"+c)
		}
		for range 4 {
			h.settle(name)
			h.clock.Step(20 * time.Minute)
		}
		if got := h.newEvents(); len(got) != 1 || !strings.HasPrefix(got[0], want) {
			t.Errorf("events of an hour: %q, want one %s", got, want)
		}
		if h.waveEvents > 2 {
			t.Errorf("one wave has %d events", h.waveEvents)
		}
	}
}

func TestASecondFailureHasItsOwnEvent(t *testing.T) {
	p := newPolicy("k8s")
	p.Spec.Waves[0].MaxFailures = new(intstr.FromInt32(0))
	h, name := newRollout(t, p, "a", "b", "c")
	for _, cluster := range []string{"a", "b"} {
		h.settle(name)
		why := "disk of " + cluster + " is full"
		h.fail(name + "-" + cluster)
		h.setStatus(name+"-"+cluster, func(s *fleetv1.ClusterUpgradeStatus) { s.Message, s.LastError = why, why })
		h.settle(name)
		_, _, message := h.waits(name)
		if got := h.newEvents(); len(got) != 1 || !strings.Contains(got[0], why) || !strings.Contains(message, why) {
			t.Errorf("%s: events %q, status %q", why, got, message)
		}
		h.createAction("after-"+cluster, name, fleetv1.VerbResume)
	}
}
