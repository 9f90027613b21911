// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// Hub is a namespace of a hub.
type Hub struct {
	client.Client
	Namespace string
	// Flags select the hub in printed commands. They may be empty.
	Flags string
}

// Find returns a ManagementCluster. If it does not exist, the result has no UID.
func (h Hub) Find(ctx context.Context, name string) (*fleetv1.ManagementCluster, error) {
	mc := &fleetv1.ManagementCluster{}
	err := h.Get(ctx, client.ObjectKey{Namespace: h.Namespace, Name: name}, mc)
	if apierrors.IsNotFound(err) {
		return &fleetv1.ManagementCluster{Namespace: h.Namespace, Name: name}, nil
	}
	return mc, err
}

// upgrading returns the clusters of a management cluster that have an upgrade in progress, each with its rollout.
func (h Hub) upgrading(ctx context.Context, name string, exempt func(*fleetv1.ClusterUpgrade) bool) ([]string, error) {
	var all fleetv1.ClusterUpgradeList
	if err := h.List(ctx, &all, client.InNamespace(h.Namespace)); err != nil {
		return nil, fmt.Errorf("listing ClusterUpgrades: %w", err)
	}
	var clusters []string
	for _, cu := range all.Items {
		if cu.Spec.ManagementCluster == name && model.InFlight(&cu) && (exempt == nil || !exempt(&cu)) {
			clusters = append(clusters, cu.Spec.Cluster.Namespace+"/"+cu.Spec.Cluster.Name+" by rollout "+cu.Spec.Rollout.Name)
		}
	}
	slices.Sort(clusters)
	return clusters, nil
}

// checkReadable fails if the user may not list the clusters that await reads. By then the registration would already be stored.
func (h Hub) checkReadable(ctx context.Context) error {
	err := h.List(ctx, &fleetv1.WorkloadClusterList{}, client.InNamespace(h.Namespace), client.Limit(1))
	if apierrors.IsForbidden(err) {
		return fmt.Errorf("%w. Nothing was changed; ask for the ClusterRole windlass-viewer in namespace %s", err, h.Namespace)
	}
	return err
}

const pollInterval = 250 * time.Millisecond

// await polls a ManagementCluster until the hub has connected with the latest spec and has recorded its clusters. On
// timeout it returns the clusters that are known so far.
func (h Hub) await(ctx context.Context, mc *fleetv1.ManagementCluster, timeout time.Duration) ([]fleetv1.WorkloadCluster, error) {
	ctx, stop := context.WithTimeout(ctx, timeout)
	defer stop()
	for {
		clusters, done, err := h.read(ctx, mc)
		if done || err != nil && ctx.Err() == nil {
			return clusters, err
		}
		select {
		case <-ctx.Done():
			if errors.Is(ctx.Err(), context.Canceled) {
				return nil, errors.New("interrupted while waiting for the hub to connect")
			}
			return clusters, h.notReady(mc, timeout)
		case <-time.After(pollInterval):
		}
	}
}

// read reads a ManagementCluster and its recorded clusters, and reports whether there is nothing to wait for.
func (h Hub) read(ctx context.Context, mc *fleetv1.ManagementCluster) ([]fleetv1.WorkloadCluster, bool, error) {
	if err := h.Get(ctx, client.ObjectKeyFromObject(mc), mc); err != nil {
		return nil, false, err
	}
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	switch {
	case ready == nil || ready.ObservedGeneration < mc.Generation:
		return nil, false, nil
	case ready.Status != metav1.ConditionTrue:
		// The cluster may not be reachable yet, or the new RBAC permissions may not have propagated or been checked. Any other reason
		// requires action.
		if slices.Contains([]string{fleetv1.UnreachableReason, fleetv1.UnauthorizedReason, fleetv1.NotObservedReason}, ready.Reason) {
			return nil, false, nil
		}
		return nil, true, h.notReady(mc, 0)
	}
	var all fleetv1.WorkloadClusterList
	if err := h.List(ctx, &all, client.InNamespace(h.Namespace)); err != nil {
		return nil, false, err
	}
	clusters := slices.DeleteFunc(all.Items, func(wc fleetv1.WorkloadCluster) bool {
		covered := overlap(mc.Spec.Namespaces, []string{wc.Spec.Cluster.Namespace})
		return wc.Spec.ManagementCluster != mc.Name || !covered || wc.Status.ObservedTime == nil
	})
	// The admission policies that confine the hub's writes take a few seconds to become effective.
	confined := !meta.IsStatusConditionFalse(mc.Status.Conditions, fleetv1.WriteConfinedCondition)
	return clusters, confined && mc.Status.Clusters != nil && len(clusters) >= int(*mc.Status.Clusters), nil
}

// notReady returns an error that explains why a ManagementCluster is not ready, or nil if it is ready.
func (h Hub) notReady(mc *fleetv1.ManagementCluster, waited time.Duration) error {
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	switch {
	case ready == nil || ready.ObservedGeneration < mc.Generation:
		return fmt.Errorf("the hub has not reconciled ManagementCluster %s/%s within %s; check that windlass-hub is running with: %s",
			mc.Namespace, mc.Name, text.Duration(waited), term.ForHub("kubectl get", h.Flags)+" pods -n windlass-system")
	case ready.Status != metav1.ConditionTrue:
		return errors.New("ManagementCluster " + mc.Namespace + "/" + mc.Name + " is not ready: " + text.Words(ready.Reason) + ": " + ready.Message)
	}
	return nil
}
