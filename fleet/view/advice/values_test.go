// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func TestWhenACorrectedImageIsOffered(t *testing.T) {
	const (
		bad      = "{name: image, value: bad}"
		regional = "{name: image, value: bad, clusters: {matchLabels: {region: eu}}}"
	)
	stuck := policy.ReasonProgressDeadlineExceeded
	offer := func(hint string) []Step {
		return []Step{{
			When: "if the node image is at fault, publish a corrected one" + hint,
			Verb: "catalog add", Args: []string{"upstream", "v1.33.9"}, Flags: []string{"--value", "image=…"},
		}}
	}
	withValue := func(value string) string {
		return "policy: {spec: {target: {clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}}}}\n" +
			"catalog: {spec: {versions: [{version: v1.33.9, values: [" + value + "]}]}}"
	}
	for name, tc := range map[string]struct {
		failed, published, reason string
		want                      []Step
	}{
		"an image for all clusters":         {bad, bad, stuck, offer("")},
		"an image for some clusters":        {regional, regional, stuck, offer(", with the same -l as before")},
		"an image that has been corrected":  {bad, "{name: image, value: good}", stuck, nil},
		"a change by another client":        {bad, bad, policy.ReasonChangedByOther, nil},
		"an unreachable management cluster": {bad, bad, policy.ReasonMemberUnreachable, nil},
		"a local failure":                   {bad, bad, policy.ReasonDrainBlocked, nil},
	} {
		t.Run(name, func(t *testing.T) {
			state, before := expiringState(t, withValue(tc.published)), expiringState(t, withValue(tc.failed))
			p, ro := state.Policies[0], &fleetv1.Rollout{}
			ro.Name, ro.Spec.Target = "patches-1", p.Spec.Target.WithValues(before.Catalogs[0].ValuesOf("v1.33.9"))
			ro.Spec.Target.Version = "v1.33.9"
			state.Rollouts = []*fleetv1.Rollout{ro}
			failed := &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeFailed, Reason: tc.reason}}
			wc := state.WorkloadClusters[0]
			failed.Spec = fleetv1.ClusterUpgradeSpec{Rollout: fleetv1.LocalRef{Name: ro.Name}, WorkloadCluster: fleetv1.LocalRef{Name: wc.Name}, Cluster: wc.Spec.Cluster}
			failed.Status.Owners = []fleetv1.OwnerProgress{{Write: &fleetv1.WriteStatus{State: "Applied"}}}
			state.ClusterUpgrades = []*fleetv1.ClusterUpgrade{failed}
			s := subject{State: state, policyName: p.Name, rollout: ro.Name}.with(failed)
			if diff := cmp.Diff(tc.want, correctValues(s)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
