// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// A scenario with the policy Soaking has policies without automatic recovery, rollbacks, checks or catch-ups. Those of b3db34d7 omit
// these settings, so that a new default would apply to them, and later ones turn them off. Their clusters are in K8sd.
const (
	// Soaking has upgraded SoakingCanary, which soaks for a day. The wave of SoakingRest is approved.
	Soaking       = "soaking"
	SoakingCanary = "soaking-canary"
	SoakingRest   = "soaking-rest"
	// Failed has halted, because the snap store was unreachable for the canary of its name. Automatic recovery would retry that.
	Failed = WaitPrefix + "failed"
	// Finished has one version, and has upgraded the cluster of its name. It has selected Latecomer since.
	Finished  = WaitPrefix + "finished"
	Latecomer = "latecomer"
)

// finishedLabel selects the clusters of Finished.
const finishedLabel = "policy"

// createForDefaults creates the clusters of Soaking, Failed and Finished.
func (f *Fleet) createForDefaults(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Soaking) {
		return nil
	}
	for _, cluster := range []string{SoakingCanary, SoakingRest, Failed, Finished, Latecomer} {
		if _, err := f.Members[K8sd].Cluster(ctx, clusterSpec(cluster)); err != nil {
			return err
		}
	}
	return f.selectForFinished(ctx, Finished)
}

func (f *Fleet) selectForFinished(ctx context.Context, cluster string) error {
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"labels":{%q:%q}}}`, finishedLabel, Finished))
	return f.Members[K8sd].Client.Patch(ctx, capi.Named(clusterv1.GroupVersion.WithKind("Cluster"), namespace, cluster), patch)
}

// cutOffSnapStore makes the first refresh of Failed fail. A restored fleet has no such fault, so that a retry would succeed.
func (f *Fleet) cutOffSnapStore(scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Failed) {
		return nil
	}
	return f.World.Sim().Script(Nodes(K8sd, Failed)[0], k8sd.Refused(k8sd.SnapFailed()))
}

// startSoak approves the wave of SoakingRest, and waits until the canary soaks.
func (f *Fleet) startSoak(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Soaking) {
		return nil
	}
	if err := f.decide(ctx, Soaking, "rest", "approver", fleetv1.DecisionApproved); err != nil {
		return err
	}
	return f.awaitSoak(ctx, Soaking)
}

// awaitSoak waits until the canaries of a policy soak.
func (f *Fleet) awaitSoak(ctx context.Context, name string) error {
	err := poll(ctx, func() bool {
		waves := f.Rollout(ctx, name).Status.Waves
		return len(waves) > 0 && waves[0].Soak != nil && waves[0].Soak.Until != nil
	})
	if err != nil {
		return fmt.Errorf("waiting for the soak of %s: %w", name, err)
	}
	return nil
}

// addLatecomer waits for the end of a policy's rollout, and then lets it select Latecomer.
func (f *Fleet) addLatecomer(ctx context.Context, name string) error {
	if err := poll(ctx, func() bool { return f.Rollout(ctx, name).Status.EndedAt != nil }); err != nil {
		return err
	}
	if err := f.selectForFinished(ctx, Latecomer); err != nil {
		return err
	}
	return poll(ctx, func() bool {
		var p fleetv1.RolloutPolicy
		err := f.Hub.Client.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, &p)
		return err == nil && p.Status.Behind != nil && p.Status.Behind.Count == 1
	})
}

// backdateFinished moves the Rollout of Finished a day into the past, because no hub starts a catch-up in the first hour.
func backdateFinished(o *unstructured.Unstructured) error {
	if o.GetKind() != "Rollout" || o.GetLabels()[policyLabel] != Finished {
		return nil
	}
	text, err := o.MarshalJSON()
	return errors.Join(err, o.UnmarshalJSON([]byte(moveTimes(string(text), -24*time.Hour))))
}
