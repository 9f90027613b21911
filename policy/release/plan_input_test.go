// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// planned returns the clusters that the last rollout upgrades, in order, and then those that are ineligible.
func planned(f *fixture) (all []string) {
	in, err := f.Input(f.lastRollout())
	if err != nil {
		return []string{err.Error()}
	}
	p, err := plan.Make(in)
	if err != nil {
		return []string{err.Error()}
	}
	for _, wave := range p.Waves {
		for _, c := range wave.Clusters {
			all = append(all, c.Path)
		}
	}
	for _, c := range p.Ineligible {
		all = append(all, c.Path+" is "+c.Reason)
	}
	return all
}

func TestAPlanOmitsOnlyClustersThatAreKnownToHaveTheRelease(t *testing.T) {
	restarted := func() *fixture {
		f := upToDate()
		f.start(v7, "eu-a").Restart = true
		return f
	}
	scenarios{
		"all have it":                                  {unchanged, ""},
		"one has another image":                        {func(f *fixture) { f.images["eu-2"] = "eu-0" }, "eu-2"},
		"one is being upgraded":                        {func(f *fixture) { f.Workload("eu-2").Claimed = true }, "eu-2"},
		"the inventory is older than the last upgrade": {func(f *fixture) { f.Workload("eu-2").ObservedAt = f.lastUpgrade().StartedAt }, "eu-2"},
		"an upgrade has found another version":         {func(f *fixture) { f.lastUpgrade().Contradicted = true }, "eu-2"},
		"a trial is unfinished":                        {func(f *fixture) { f.lastRollout().Artifacts = untested(f.Rollouts[0].Artifacts) }, "eu-1"},

		"the inventory may have missed a cancelled upgrade": {observedAfterCancelledStart(time.Second), "eu-2"},
		"the inventory has seen a cancelled upgrade":        {observedAfterCancelledStart(time.Minute), ""},
	}.run(t, restarted, planned)
}

func observedAfterCancelledStart(delay time.Duration) func(*fixture) {
	return func(f *fixture) {
		f.lastUpgrade().Phase = policy.Holding
		f.Workload("eu-2").ObservedAt = f.lastUpgrade().StartedAt.Add(delay)
	}
}

func untested(artifacts []policy.ArtifactState) []policy.ArtifactState {
	return []policy.ArtifactState{{Name: artifacts[0].Name, Cluster: artifacts[0].Cluster, Evidence: policy.EvidenceUntested}}
}

func TestOnlyAUserTriesAStoppedImageAgain(t *testing.T) {
	const omitted = "us-1; eu-1 is FailedBefore; eu-2 is FailedBefore"
	repeated := func() *fixture {
		f := afterBadImage()
		f.addCluster("us-1", v7, "us-a")
		return f
	}
	next := func(f *fixture) *release.Record {
		r := f.start(v7, "eu-b", "us-b")
		r.Planned = false
		return r
	}
	scenarios{
		"a release of another region omits the failed image": {func(f *fixture) { next(f) }, omitted},
		"a release of another region omits a cancelled image": {func(f *fixture) {
			f.lastRollout().Artifacts = untested(f.lastRollout().Artifacts)
			cancel(f.lastRollout())
			next(f)
		}, omitted},
		"a restart includes it": {func(f *fixture) { next(f).Restart = true }, "eu-1; eu-2; us-1"},
		"an image that works elsewhere is kept from the cluster that was rolled back": {func(f *fixture) {
			f.lastRollout().Artifacts[0].Evidence = policy.EvidencePassed
			f.rollBack(f.lastUpgrade())
			next(f)
		}, "eu-2; us-1; eu-1 is FailedBefore"},
	}.run(t, repeated, planned)
}

func TestAClusterCompletesOneStepBeforeTheNext(t *testing.T) {
	const both, refused = "eu-1; eu-2", "eu-1; eu-2 is EarlierStepUnfinished"
	climbing := func() *fixture {
		f := upToDate()
		f.name(v7, "v1.34.2")
		f.Policy.Sequential = true
		f.start("v1.34.2", "eu-b")
		return f
	}
	missStep := func(f *fixture) {
		f.Policy.Following = &plan.Following{}
		f.lastUpgrade().Phase = policy.Deferred
		f.lastUpgrade().Written = false
		f.install("eu-2", "v1.33.6", "eu-0")
	}
	scenarios{
		"all have completed it":  {unchanged, both},
		"one has failed":         {func(f *fixture) { f.lastUpgrade().Phase = policy.Failed }, refused},
		"its workers are behind": {func(f *fixture) { f.pool("eu-2").Kubelets = []string{"v1.33.6"} }, refused},
		"the policy does not upgrade those": {func(f *fixture) {
			f.pool("eu-2").Kubelets = []string{"v1.33.6"}
			f.Settings.Order = policy.ControlPlaneOnly
		}, both},
		"automatic recovery includes a cluster that has only missed a release": {missStep, both},
		"manual recovery omits a cluster that has missed a release": {func(f *fixture) {
			missStep(f)
			f.Policy.Recovers = false
		}, refused},
		"no cluster skips a minor version": {func(f *fixture) { f.addCluster("eu-3", "v1.32.9", "eu-0") }, both},
	}.run(t, climbing, planned)
}
