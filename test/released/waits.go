// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
)

// WaitPrefix starts the names of the policies that wait in the record. A new hub must neither start nor stop anything for them.
// Those that change no cluster share the cluster idle.
const WaitPrefix = "waits-"

// These policies wait after their cluster, which has their name, has been changed.
const (
	// Moved and Continued follow a channel that has moved during the refresh of their second machine. Continued has onMoved: Continue.
	Moved     = WaitPrefix + "moved"
	Continued = WaitPrefix + "continued"
	// halted has failed, and staging has verified an image.
	halted  = WaitPrefix + "halted"
	staging = WaitPrefix + "staging"
)

// Expedited has a frozen Rollout of a release that is younger than its minAge.
const Expedited = WaitPrefix + "expedited"

const idle = "idle"

// waitingPolicy brings a policy to the state that is recorded.
type waitingPolicy struct {
	policy string
	// prepare may be nil.
	prepare func(f *Fleet, ctx context.Context, policy string) error
	// reason is why its Rollout or its step waits afterwards. It is empty if releases differ.
	reason string
}

// waits apply if the scenario has their policy. One that changes a catalog has that of its own name.
var waits = []waitingPolicy{
	{WaitPrefix + "young", nil, policy.ReasonVersionTooNew},
	{WaitPrefix + "unverified", nil, policy.ReasonVersionNotVerified},
	{WaitPrefix + "without-value", nil, policy.ReasonValueMissing},
	{WaitPrefix + "paused", nil, policy.ReasonPaused},
	{WaitPrefix + "frozen", nil, policy.ReasonFrozen},
	{WaitPrefix + "cancelled", (*Fleet).cancel, policy.ReasonStepCancelled},
	{WaitPrefix + "blocked", (*Fleet).block, policy.ReasonVersionBlocked},
	{halted, (*Fleet).revert, policy.ReasonCanaryFailed},
	{Moved, (*Fleet).moveChannel, ""},
	{Continued, (*Fleet).moveChannel, ""},
	{WaitPrefix + "after-cancellation", (*Fleet).publishAfterCancellation, policy.ReasonStepCancelled},
	{WaitPrefix + "after-block", (*Fleet).publishAfterBlock, policy.ReasonStepCancelled},
	{staging, (*Fleet).publishOutsideStaging, policy.ReasonNoNewerVersion},
	{WaitPrefix + "outside-staging", (*Fleet).unpause, policy.ReasonVersionNotVerified},
	{WithIncident, (*Fleet).breakCanary, policy.ReasonCanaryFailed},
	{slowStaging, nil, policy.ReasonVersionTooNew},
	{WithTimeout, nil, policy.ReasonVersionNotVerified},
	{Expedited, (*Fleet).expedite, policy.ReasonFrozen},
	{WaitPrefix + "restarted", (*Fleet).restart, policy.ReasonFrozen},
	{Failed, nil, policy.ReasonCanaryFailed},
	{Finished, (*Fleet).addLatecomer, ""},
	{NotRolledBack, (*Fleet).replaceForNewImage, policy.ReasonCanaryFailed},
	{Deferred, (*Fleet).awaitDeferral, ""},
}

// createForWaits creates the clusters of the policies that wait.
func (f *Fleet) createForWaits(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Moved) {
		return nil
	}
	f.heldNodes = append(f.heldNodes, Nodes(K8sd, Moved)[1], Nodes(K8sd, Continued)[1])
	for _, cluster := range []string{Moved, Continued} {
		if _, err := f.Members[K8sd].Cluster(ctx, clusterSpec(cluster)); err != nil {
			return err
		}
	}
	for _, cluster := range []string{idle, staging} {
		if err := f.createWithImage(ctx, cluster); err != nil {
			return err
		}
	}
	return errors.Join(f.convertToKubeadm(ctx, idle), f.createReplaceable(ctx, halted))
}

// convertToKubeadm gives a cluster of Provider a KubeadmControlPlane, because the Canonical provider installs no patch by replacement.
func (f *Fleet) convertToKubeadm(ctx context.Context, cluster string) error {
	m, kind := f.Members[Provider], build.ControlPlaneGVK().GroupVersion().WithKind("KubeadmControlPlane")
	if err := m.InstallSchemaless(ctx, kind); err != nil {
		return err
	}
	controlPlane := capi.Named(build.ControlPlaneGVK(), namespace, cluster+"-cp")
	if err := m.Client.Get(ctx, client.ObjectKeyFromObject(controlPlane), controlPlane); err != nil {
		return err
	}
	controlPlane.SetGroupVersionKind(kind)
	controlPlane.SetResourceVersion("")
	if err := m.Client.Create(ctx, controlPlane); err != nil {
		return err
	}
	err := f.patch(ctx, clusterv1.GroupVersion.WithKind("Cluster"), cluster, `{"spec":{"controlPlaneRef":{"kind":%q}}}`, kind.Kind)
	for _, machine := range clusterSpec(cluster).Machines()[:3] {
		patch := client.MergeFrom(machine.DeepCopy())
		machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(controlPlane, kind)}
		err = errors.Join(err, m.Client.Patch(ctx, machine, patch))
	}
	return err
}

// startWaits brings the policies that wait to their states.
func (f *Fleet) startWaits(ctx context.Context, scenario []*unstructured.Unstructured) error {
	for _, w := range waits {
		if !hasPolicy(scenario, w.policy) {
			continue
		}
		if w.prepare != nil {
			if err := w.prepare(f, ctx, w.policy); err != nil {
				return fmt.Errorf("preparing %s: %w", w.policy, err)
			}
		}
		var reasons []string
		err := poll(ctx, func() bool {
			reasons = f.reasons(ctx, w.policy)
			return w.reason == "" || slices.Contains(reasons, w.reason)
		})
		if err != nil {
			return fmt.Errorf("waiting for %s in %s, which has %q: %w", w.reason, w.policy, reasons, err)
		}
	}
	return nil
}

// reasons returns why the steps of a policy and its newest Rollout wait.
func (f *Fleet) reasons(ctx context.Context, name string) (all []string) {
	var p fleetv1.RolloutPolicy
	_ = f.Hub.Client.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, &p) // It is read again.
	for _, step := range p.Status.Steps {
		all = append(all, step.Reason)
	}
	if w := f.Rollout(ctx, name).Status.Waiting; w != nil {
		all = append(all, w.Reason)
	}
	return all
}

// Waits describes the Rollouts of each policy that waits, oldest first, such as "v1.33.7 Halted, 0 started".
func (f *Fleet) Waits(ctx context.Context) (map[string][]string, error) {
	var policies fleetv1.RolloutPolicyList
	var rollouts fleetv1.RolloutList
	var upgrades fleetv1.ClusterUpgradeList
	if err := cmp.Or(f.Hub.Client.List(ctx, &policies), f.Hub.Client.List(ctx, &rollouts), f.Hub.Client.List(ctx, &upgrades)); err != nil {
		return nil, err
	}
	started := map[string]int{}
	for _, cu := range upgrades.Items {
		if cu.Spec.Intent == fleetv1.IntentRun || cu.Status.StartedAt != nil {
			started[cu.Spec.Rollout.Name]++
		}
	}
	all := map[string][]string{}
	for _, p := range policies.Items {
		if strings.HasPrefix(p.Name, WaitPrefix) {
			all[p.Name] = nil
		}
	}
	slices.SortFunc(rollouts.Items, func(a, b fleetv1.Rollout) int { return cmp.Compare(a.Spec.Number, b.Spec.Number) })
	for _, ro := range rollouts.Items {
		if name := ro.Spec.Policy.Name; strings.HasPrefix(name, WaitPrefix) {
			all[name] = append(all[name], fmt.Sprintf("%s %s, %d started", ro.Spec.Target.Version, ro.Status.Phase, started[ro.Name]))
		}
	}
	return all, nil
}

func (f *Fleet) awaitPlan(ctx context.Context, name string) error {
	return poll(ctx, func() bool { return f.Rollout(ctx, name).Status.Plan != nil })
}

func (f *Fleet) cancel(ctx context.Context, name string) error {
	if err := f.awaitPlan(ctx, name); err != nil {
		return err
	}
	err := f.Hub.Client.Create(ctx, &fleetv1.RolloutAction{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutActionSpec{
			Rollout: f.Rollout(ctx, name).Name, Verb: fleetv1.VerbCancel, By: "operator", Reason: "wrong image", Reference: "CHG0042",
		},
	})
	if err != nil {
		return err
	}
	return poll(ctx, func() bool { return f.Rollout(ctx, name).Status.EndedAt != nil })
}

func (f *Fleet) restart(ctx context.Context, name string) error {
	if err := f.cancel(ctx, name); err != nil {
		return err
	}
	if _, err := f.windlass(ctx, "restart", name, "--reason=the image is right after all"); err != nil {
		return err
	}
	return poll(ctx, func() bool { return f.Rollout(ctx, name).Spec.Restart != nil })
}

func (f *Fleet) block(ctx context.Context, name string) error {
	if err := f.awaitPlan(ctx, name); err != nil {
		return err
	}
	return f.editCatalog(ctx, name, func(spec *fleetv1.VersionCatalogSpec) { spec.Versions[0].Blocked = true })
}

func (f *Fleet) expedite(ctx context.Context, name string) error {
	_, err := f.windlass(ctx, "expedite", "v1.33.7", "--policy="+name, "--reason=CVE-2027-1234")
	return err
}

func (f *Fleet) revert(ctx context.Context, name string) error {
	return f.revertVersion(ctx, name, name, NextMinor)
}

func (f *Fleet) moveChannel(ctx context.Context, name string) error {
	if err := poll(ctx, func() bool { return f.World.Sim().Refreshes(Nodes(K8sd, name)[1]) > 0 }); err != nil {
		return err
	}
	return f.publish(ctx, name, fleetv1.ListedVersion{Version: "v1.33.10"})
}

// publishAfterCancellation publishes an image for the version that the cluster has kept.
func (f *Fleet) publishAfterCancellation(ctx context.Context, name string) error {
	if err := f.cancel(ctx, name); err != nil {
		return err
	}
	time.Sleep(2 * time.Second) // Stored times are whole seconds.
	return f.publish(ctx, name, fleetv1.ListedVersion{
		Version: clusterSpec(idle).Version(), Values: []fleetv1.ReleaseValue{{Name: "image", Value: NewImage}},
	})
}

func (f *Fleet) publishAfterBlock(ctx context.Context, name string) error {
	if err := f.block(ctx, name); err != nil {
		return err
	}
	return f.publishAfterCancellation(ctx, name)
}

// publishOutsideStaging lets staging verify a release, and then replaces the first image of that, which staging does not get.
func (f *Fleet) publishOutsideStaging(ctx context.Context, name string) error {
	if err := f.installNewImage(ctx, name); err != nil {
		return err
	}
	return f.editCatalog(ctx, name, func(spec *fleetv1.VersionCatalogSpec) { spec.Versions[0].Values[0].Value = "image-august" })
}

func (f *Fleet) unpause(ctx context.Context, name string) error {
	p := &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: name}
	return f.Hub.Client.Patch(ctx, p, client.RawPatch(client.Merge.Type(), []byte(`{"spec":{"paused":false}}`)))
}

func (f *Fleet) publish(ctx context.Context, catalog string, v fleetv1.ListedVersion) error {
	return f.editCatalog(ctx, catalog, func(spec *fleetv1.VersionCatalogSpec) { spec.Versions = append(spec.Versions, v) })
}

func (f *Fleet) editCatalog(ctx context.Context, name string, edit func(*fleetv1.VersionCatalogSpec)) error {
	catalog := &fleetv1.VersionCatalog{}
	if err := f.Hub.Client.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, catalog); err != nil {
		return err
	}
	patch := client.MergeFrom(catalog.DeepCopy())
	edit(&catalog.Spec)
	return f.Hub.Client.Patch(ctx, catalog, patch)
}
