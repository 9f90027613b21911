// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"encoding/json"
	"maps"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/released"
)

// exceptions are the Rollouts of waiting policies that this version changes, as released.Fleet.Waits describes them. The upgrade
// guide names each of these cases.
var exceptions = map[string]map[string][]string{
	"2f033e3a": {
		released.Moved:             {"v1.33.9 Paused, 1 started"},
		"waits-after-cancellation": {"v1.33.7 Cancelled, 0 started", "v1.33.4 Progressing, 0 started"},
		"waits-after-block":        {"v1.33.7 Cancelled, 0 started", "v1.33.4 Progressing, 0 started"},
		"waits-outside-staging":    {"v1.33.4 Progressing, 0 started"},
	},
}

// expectPlanToShowTheStarts runs the command with which the upgrade guide finds them beforehand.
func (in installation) expectPlanToShowTheStarts(ctx context.Context, release string, recorded map[string][]string) {
	var got, want []string
	for name, rollouts := range recorded {
		if len(exceptions[release][name]) > len(rollouts) {
			want = append(want, name)
		}
		if in.plansARolloutNow(ctx, name) {
			got = append(got, name)
		}
	}
	Expect(got).To(ConsistOf(want))
}

func (in installation) plansARolloutNow(ctx context.Context, policy string) bool {
	GinkgoHelper()
	plan := in.command(ctx, "plan", policy, "-o", "json")
	plan.Stderr = GinkgoWriter // It warns of an image that no staging cluster gets.
	out, err := plan.Output()
	GinkgoWriter.Printf("the plan of %s: %s", policy, out)
	Expect(err).NotTo(HaveOccurred())
	var forecast struct {
		Steps []struct {
			Policy    string
			StartedAt time.Time
			Plan      struct{ Continues string }
		}
	}
	Expect(json.Unmarshal(out, &forecast)).To(Succeed())
	for _, step := range forecast.Steps {
		if step.Policy == policy && step.Plan.Continues == "" && time.Until(step.StartedAt) < time.Minute {
			return true
		}
	}
	return false
}

// expectWaits expects the recorded Rollouts of the waiting policies, apart from the exceptions and the one that continues.
func (in installation) expectWaits(ctx context.Context, release string, recorded map[string][]string) {
	want := maps.Clone(recorded)
	maps.Copy(want, exceptions[release])
	want[released.Continued] = []string{"v1.33.9 Succeeded, 1 started"}
	Eventually(ctx, in.Waits).Should(Equal(want))
	Consistently(ctx, in.Waits, 2*time.Second, 250*time.Millisecond).Should(Equal(want))
	Expect(in.refreshes(released.K8sd, released.Continued)).To(Equal([]int{1, 1, 1, 1}))
	Expect(in.refreshes(released.K8sd, released.Moved)).To(Equal([]int{1, 1, 0, 0}))
}

// expedited returns the releases that the policy released.Expedited expedites.
func (in installation) expedited(ctx context.Context) []fleetv1.ExpeditedRelease {
	GinkgoHelper()
	var p fleetv1.RolloutPolicy
	Expect(in.Hub.Client.Get(ctx, client.ObjectKey{Namespace: config.FleetNamespace, Name: released.Expedited}, &p)).To(Succeed())
	return p.Status.Expedited
}
