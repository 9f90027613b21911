// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

const followsCatalog = "target: {follow: {catalog: upstream}, clusterAPI: {}}"

// fixedMinor is the target of a minor upgrade without patchedBy.
func fixedMinor(version string) string {
	return "target: {version: " + version + ", minorUpgrade: Allow, clusterAPI: {}}"
}

// otherPolicyScenarios are for the gates that another policy closes.
func otherPolicyScenarios() map[string]scenario {
	return map[string]scenario{
		"its release has the expedited fixes": {
			reason: policy.ReasonFixNotNamed, want: minor,
			close: func(f *fleet) {
				f.publish(minor)
				f.applyOther("production", clusterNames, followsCatalog)
				f.freeze("scope: {clusters: [mgmt/shop/held]}") // until the patch is expedited
				f.applyMinor("production", waves(twoAtOnce))
				f.awaitStart("ahead")
				f.publish(patch)
				f.windlass("expedite " + patch + " --reason=test")
				f.unfreeze()
			},
			open: func(f *fleet) { f.windlass("expedite " + minor + " --reason=test") },
		},
		"its patch policy is not paused": {
			reason: policy.ReasonPatchPolicyPaused, want: minor,
			close: func(f *fleet) {
				f.publish(minor)
				f.applyOther("others", []string{"canary", "ahead", "later"}, followsCatalog)
				f.applyOther("own", []string{"held"}, followsCatalog)
				f.applyMinor("others, own")
				f.setPaused("own", true)
			},
			open: func(f *fleet) { f.setPaused("own", false) },
		},
		"no minor upgrade of another policy is unfinished": {
			reason: policy.ReasonMinorUpgradeUnfinished, want: minorFix,
			edit: func(c *virtual.Cluster) { c.Version = minor },
			close: func(f *fleet) {
				f.apply("k8s", "target: {version: "+minorFix+", clusterAPI: {}}")
				// After the plan, the Cluster gets the record of a minor upgrade whose check has failed.
				record := `{"cluster": "shop/held", "version": "` + minor + `", "policy": "other", "since": "` + f.in(0) + `", "checkFailed": true}`
				f.Annotate(mgmt, "Cluster", "held", map[string]string{fleetv1.MinorUpgradeAnnotation: record})
			},
			open: func(f *fleet) {
				f.Annotate(mgmt, "Cluster", "held", map[string]string{fleetv1.MinorUpgradeAnnotation: fleetv1.MinorUpgradeAccepted})
			},
		},
		"its release has passed in staging": {
			reason: policy.ReasonNotPassedInStaging, want: minor,
			close: func(f *fleet) {
				f.publish(minor)
				f.addCluster("stage", 0)
				f.applyOther("others", []string{"canary", "ahead", "later"}, followsCatalog)
				f.applyOther("staging", []string{"stage"}, followsCatalog)
				f.applyOther("production", []string{"held"}, "target: {follow: {catalog: upstream, after: staging}, clusterAPI: {}}")
				f.applyMinor("others, staging, production")
				f.windlass("skip k8s stage --reason=test")
			},
			open: func(f *fleet) {
				virtual.Edit(f.Env, "k8s", func(p *fleetv1.RolloutPolicy) {
					metav1.SetMetaDataAnnotation(&p.ObjectMeta, fleetv1.AcceptUnverifiedAnnotation, minor)
				})
			},
		},
		"no minor upgrade of it awaits a merge": {
			planAssumes: staysBlocked,
			reason:      policy.ReasonClaimedByOther,
			edit: func(c *virtual.Cluster) {
				if c.Name == "held" {
					c.Git = virtual.MarkVersion
				}
			},
			close: func(f *fleet) {
				virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) {
					r.Spec.PushBranch = "windlass"
					r.Spec.ReviewTimeout = &metav1.Duration{Duration: 2 * time.Hour}
				})
				f.applyOther("other", []string{"held"}, fixedMinor(minor))
				f.Run(time.Minute)
				f.Git.OnProposal = func(b virtual.GitBranch) { // A reviewer merges only the patch.
					f.Git.OnProposal = nil
					f.After(time.Minute, func() { f.must(f.MergeAndDelete(b.Name, virtual.Squash)) })
				}
				f.apply("k8s")
			},
		},
		"no rollout of higher priority needs it": {
			planAssumes: noOtherPolicies,
			reason:      policy.ReasonHigherPriorityRollout,
			close: func(f *fleet) {
				f.addCluster("busy", 3)
				f.applyOther("other", []string{"busy", "held"}, "priority: 10")
				f.apply("k8s", "clusters: {"+selects(clusterNames...)+"}")
			},
		},
		"it does not soak for another rollout": {
			reason: policy.ReasonWaitingForSoak, want: minor,
			close: func(f *fleet) {
				f.publish(patch)
				f.applyOther("others", []string{"canary", "ahead", "later"}, followsCatalog, "waves: [{name: rest, rest: true, maxConcurrency: 3}]")
				f.applyOther("own", []string{"held"}, followsCatalog, "canaries: {names: [mgmt/shop/held], soakDuration: 90m}")
				f.Run(2 * machineTime)
				f.publish(minor)
				f.applyMinor("others, own")
			},
		},
	}
}

// applyMinor creates k8s as a minor upgrade, which takes its clusters and windows from some patch policies.
func (f *fleet) applyMinor(patchedBy string, fields ...string) {
	const target = "target: {minorUpgrade: Allow, follow: {catalog: upstream, upTo: v1.34}, clusterAPI: {}}"
	f.apply("k8s", append([]string{target, "patchedBy: [" + patchedBy + "]", "clusters: {}", "anyTime: null"}, fields...)...)
}

func (f *fleet) setPaused(policy string, paused bool) {
	f.editPolicy(policy, func(s *fleetv1.RolloutPolicySpec) { s.Paused = paused })
}

// addCluster adds a cluster for another policy.
func (f *fleet) addCluster(name string, workers int) {
	f.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{workers}, Labels: map[string]string{"name": name}})
	f.Run(time.Minute)
}
