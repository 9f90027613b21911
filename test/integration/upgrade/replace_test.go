// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/released"
)

// finishReplacing plays Cluster API from the recorded state on, and expects the hub to start each node group in its turn.
func (in installation) finishReplacing(ctx context.Context) {
	const before, after = "v1.33.4", released.NextMinor
	versions := func(g Gomega) []string {
		var all []string
		for _, cluster := range []string{released.Replaced, released.Queued} {
			v, err := in.SpecVersions(ctx, cluster)
			g.Expect(err).NotTo(HaveOccurred())
			all = append(all, v.ControlPlane, v.Workers)
		}
		return all
	}
	status := func() fleetv1.RolloutStatus { return in.Rollout(ctx, released.Replaced).Status }
	for _, step := range []struct{ want, replace []string }{
		{[]string{after, before, before, before}, []string{"replaced-cp-1", "replaced-cp-2"}},
		{[]string{after, after, before, before}, []string{"replaced-a-0"}},
		{[]string{after, after, after, before}, []string{"queued-cp-0", "queued-cp-1", "queued-cp-2"}},
		{[]string{after, after, after, after}, []string{"queued-a-0"}},
	} {
		By("waiting for the turn of " + step.replace[0])
		Eventually(ctx, versions).Should(Equal(step.want))
		Consistently(ctx, versions, time.Second, 250*time.Millisecond).Should(Equal(step.want))
		Expect(status().EndedAt).To(BeNil())
		for _, machine := range step.replace {
			Expect(in.ReplaceMachine(ctx, machine, after)).To(Succeed())
		}
	}
	Eventually(ctx, status).Should(HaveField("Phase", fleetv1.RolloutSucceeded))
	for _, cluster := range []string{released.Replaced, released.Queued} {
		Eventually(ctx, in.leftovers).WithArguments(released.Provider, cluster).Should(BeEmpty(), cluster)
		Expect(in.refreshes(released.Provider, cluster)).To(HaveEach(0), cluster)
	}
}

// finishWithHeldPool plays Cluster API for a cluster whose pool the release has held, and expects the hub to release it after the control
// plane. prepare gives a node group its new spec.
func (in installation) finishWithHeldPool(ctx context.Context, cluster, version string, prepare func(group string) error) {
	pool := func() (map[string]string, error) {
		all, err := in.Annotations(ctx, released.Provider, cluster)
		return all["MachineDeployment/"+cluster+"-a"], err
	}
	Expect(prepare(cluster + "-cp")).To(Succeed())
	for _, machine := range []string{"-cp-0", "-cp-1", "-cp-2"} {
		Consistently(ctx, pool, time.Second, 250*time.Millisecond).Should(HaveKey(capi.PausedAnnotation))
		Expect(in.ReplaceMachine(ctx, cluster+machine, version)).To(Succeed())
	}
	Expect(prepare(cluster + "-a")).To(Succeed())
	Eventually(ctx, pool).ShouldNot(HaveKey(capi.PausedAnnotation))
	Expect(in.ReplaceMachine(ctx, cluster+"-a-0", version)).To(Succeed())
	Eventually(ctx, func() fleetv1.RolloutStatus { return in.Rollout(ctx, cluster).Status }).Should(HaveField("Phase", fleetv1.RolloutSucceeded))
	Eventually(ctx, in.windlassAnnotations).WithArguments(cluster).Should(ConsistOf(in.recordsForGuard(cluster, version)))
}

// windlassAnnotations returns the annotations of Windlass on the objects of a cluster of released.Provider, as "<kind>/<name> <key>=<value>".
func (in installation) windlassAnnotations(ctx context.Context, cluster string) ([]string, error) {
	objects, err := in.Annotations(ctx, released.Provider, cluster)
	var found []string
	for name, annotations := range objects {
		for key, value := range annotations {
			if strings.Contains(key, "windlass") {
				found = append(found, name+" "+key+"="+value)
			}
		}
	}
	return found, err
}

// recordsForGuard returns the only windlassAnnotations that outlast an upgrade by a variable or a commit. Without the guard, none does.
func (in installation) recordsForGuard(cluster, version string) []string {
	if !in.hasGuard {
		return nil
	}
	if cluster == released.Imaged {
		return []string{"Cluster/" + cluster + " " + fleetv1.EarlierVariablesAnnotation + "=image=" + released.OldImage}
	}
	verified := fleetv1.VerifiedVersionAnnotation + "=" + version
	return []string{"CK8sControlPlane/" + cluster + "-cp " + verified, "MachineDeployment/" + cluster + "-a " + verified}
}

// finishProposal expects the recorded proposal and its branch unchanged, merges it, and plays the GitOps tool and Cluster API.
func (in installation) finishProposal(ctx context.Context, recorded *fleetv1.Proposal) {
	Expect(recorded).NotTo(BeNil())
	Expect(in.Proposal(ctx)).To(Equal(recorded))
	Expect(in.Git.Git("rev-parse", recorded.Branch)).To(Equal(recorded.Hash))
	Expect(in.Git.Pushes()).To(BeZero())

	in.Merge(recorded.Branch)
	Expect(in.Sync(ctx, released.Proposed)).To(Succeed())
	Eventually(ctx, in.Annotations).WithArguments(released.Provider, released.Proposed).
		Should(HaveKeyWithValue("MachineDeployment/"+released.Proposed+"-a", HaveKey(capi.PausedAnnotation)))
	in.finishWithHeldPool(ctx, released.Proposed, released.NextMinor, func(string) error { return nil })
}
