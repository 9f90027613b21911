// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/released"
)

// expectCheckRuns expects the recorded CheckRuns with their results. Only the run after a machine is deleted at the end of its Rollout.
func (in installation) expectCheckRuns(ctx context.Context, recorded []fleetv1.CheckRun) {
	results := func(runs []fleetv1.CheckRun) map[string]fleetv1.CheckResult {
		byName := map[string]fleetv1.CheckResult{}
		for _, run := range runs {
			byName[run.Name] = run.Status.Result
		}
		return byName
	}
	Expect(results(recorded)).To(ContainElements(fleetv1.CheckPassed, fleetv1.CheckFailed))
	current := results(in.checkRuns(ctx))
	for _, run := range recorded {
		if _, isKept := current[run.Name]; !isKept && run.Spec.At == fleetv1.AfterMachine {
			var ro fleetv1.Rollout
			Expect(in.Hub.Client.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.Rollout.Name}, &ro)).To(Succeed())
			Expect(ro.Status.EndedAt).NotTo(BeNil(), "CheckRun %s was deleted before the end of its Rollout", run.Name)
			continue
		}
		Expect(current).To(HaveKeyWithValue(run.Name, run.Status.Result))
	}
}

// finishRollback plays Cluster API for the recorded rollback, and expects that Rollout to succeed.
func (in installation) finishRollback(ctx context.Context, recorded fleetv1.Rollout) {
	Expect(recorded.Spec.Rollback).NotTo(BeNil())
	Expect(recorded.Status.EndedAt).To(BeNil())
	for _, group := range []string{"-cp", "-a"} {
		Expect(in.SetImage(ctx, released.RolledBack+group, released.OldImage)).To(Succeed())
	}
	for _, machine := range []string{"-cp-0-new", "-cp-1-new", "-cp-2-new", "-a-0-new"} {
		Expect(in.ReplaceMachine(ctx, released.RolledBack+machine, "v1.33.4")).To(Succeed())
	}
	Eventually(ctx, in.Rollout).WithArguments(released.RolledBack).
		Should(And(HaveField("UID", recorded.UID), HaveField("Status.Phase", fleetv1.RolloutSucceeded)))
	Expect(in.Image(ctx, released.RolledBack)).To(Equal(released.OldImage))
}
