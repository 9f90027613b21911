// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/suite"
)

var _ = It("stores the incident of a canary that breaks after its rollout, and ends it when a user declares it unrelated", suite.Slow(), func(ctx SpecContext) {
	incident(ctx, Default)
}, SpecTimeout(12*time.Minute))

// incident lets a check fail in a canary after its rollout has ended. test/virtual has the whole sequence; this shows that the API
// server accepts what the hub writes for it.
func incident(ctx context.Context, g Gomega) {
	const name, path = "incident", north + "/incident/eu-1"
	smallClusters(ctx, g, name, path)
	g.Expect(world.Hub.Create(ctx, &fleetv1.Check{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.CheckSpec{Objects: &fleetv1.ObjectsCheck{
			In: fleetv1.InManagement, APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Machine", Expression: "!has(object.metadata.labels.broken)",
		}},
	})).To(Succeed())
	p := policyFor(name)
	p.Spec.Recovery = fleetv1.RecoveryAutomatic
	p.Spec.Canaries = fleetv1.Canaries{Names: []string{path}}
	p.Spec.Checks = []fleetv1.PolicyCheck{{Name: name, At: fleetv1.AfterCluster}}
	apply(ctx, g, p)
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	status := func() (fleetv1.RolloutPolicyStatus, error) {
		current := &fleetv1.RolloutPolicy{}
		err := world.Hub.Get(ctx, key(p), current)
		return current.Status, err
	}
	awaitIncident := func(state release.IncidentState, requiresAction bool) {
		g.Eventually(ctx, status).Should(HaveField("Incidents", ConsistOf(And(
			HaveField("Cluster", path), HaveField("State", BeEquivalentTo(state)), HaveField("RequiresAction", requiresAction)))))
	}

	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"broken": "true"}}}`))
	g.Expect(world.Members[north].Client.Patch(ctx, of.Machines[0], label)).To(Succeed())
	awaitIncident(release.IncidentBroken, false)

	// This stands for two hours of waiting.
	due := fmt.Appendf(nil, `[{"op": "replace", "path": "/status/incidents/0/dueAt", "value": %q}]`, time.Now().UTC().Format(time.RFC3339))
	g.Expect(world.Hub.Status().Patch(ctx, p, client.RawPatch(types.JSONPatchType, due))).To(Succeed())
	awaitIncident(release.IncidentSuspended, true)
	g.Expect(status()).To(HaveField("Suspensions", ConsistOf(HaveField("State", BeEquivalentTo(release.Suspended)))))

	base := p.DeepCopy()
	metav1.SetMetaDataAnnotation(&p.ObjectMeta, fleetv1.UnrelatedFaultsAnnotation, model.Incidents(p)[0].Dismissal())
	g.Expect(world.Hub.Patch(ctx, p, client.MergeFrom(base))).To(Succeed())
	awaitIncident(release.IncidentEnded, false)
	g.Expect(status()).To(HaveField("Suspensions", BeEmpty()))
	g.Eventually(ctx, func() ([]eventsv1.Event, error) {
		var events eventsv1.EventList
		err := world.Hub.List(ctx, &events, client.MatchingFields{"regarding.uid": string(p.UID)})
		return events.Items, err
	}).Should(ContainElements(HaveField("Reason", "Suspended"), HaveField("Reason", "Continued")))

	// Another rollout checks the cluster against its present state.
	g.Eventually(ctx, func(g Gomega) []fleetv1.Rollout { return rollouts(ctx, g, name) }).Should(HaveLen(2))
	g.Expect(phase(ctx, g, name, fleetv1.RolloutSucceeded).Spec.Recovery).To(HaveField("Repeats", true))
	g.Expect(refreshes(ctx, g, path)).To(HaveEach(1))

	g.Expect(world.Hub.Delete(ctx, p)).To(Succeed())
	g.Eventually(ctx, func() ([]fleetv1.CheckRun, error) {
		var runs fleetv1.CheckRunList
		err := world.Hub.List(ctx, &runs)
		return runs.Items, err
	}).ShouldNot(ContainElement(HaveField("Spec.Check", name)))
}
