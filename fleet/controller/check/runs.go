// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// This file creates and stops the CheckRuns that decisions require.

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=checks,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=checkruns,verbs=get;list;watch;create;patch;delete

// upgradeField indexes CheckRuns by their ClusterUpgrade.
const upgradeField = "clusterUpgrade"

// IndexRuns adds the index that RunsOfUpgrade needs.
func IndexRuns(ctx context.Context, i client.FieldIndexer) error {
	return kube.Index(ctx, i, upgradeField, func(run *fleetv1.CheckRun) string { return run.Spec.ClusterUpgrade })
}

// RunsOfUpgrade returns the runs of a ClusterUpgrade. They must not be modified.
func RunsOfUpgrade(ctx context.Context, hub client.Reader, namespace, name string) ([]*fleetv1.CheckRun, error) {
	return kube.List[fleetv1.CheckRun](ctx, hub, client.InNamespace(namespace), client.MatchingFields{upgradeField: name}, client.UnsafeDisableDeepCopy)
}

// IsUpgradeRun reports whether a run is requested by the ClusterUpgrade controller rather than the Rollout
// controller.
func IsUpgradeRun(run *fleetv1.CheckRun) bool {
	return run.Spec.At == fleetv1.BeforeCluster || run.Spec.At == fleetv1.AfterMachine || run.Spec.At == fleetv1.AfterCluster
}

// isSampled reports whether a run observes its cluster only rarely.
func isSampled(run *fleetv1.CheckRun) bool {
	return run.Spec.Observes && run.Spec.Rollout != nil && metav1.HasAnnotation(run.ObjectMeta, fleetv1.SampledAnnotation)
}

// maxWrites limits the writes of one call of Sync. Their events lead to the next call.
const maxWrites = 25

// SyncRuns creates or resumes the wanted runs, and stops the other existing ones. It is safe to repeat with a stale cache.
func SyncRuns(ctx context.Context, hub client.Writer, wanted, existing []*fleetv1.CheckRun) error {
	missing := make(map[string]*fleetv1.CheckRun, len(wanted))
	for _, run := range wanted {
		missing[run.Name] = run
	}
	var errs []error
	for _, run := range existing {
		want := missing[run.Name]
		delete(missing, run.Name)
		stop, sampled := want == nil, isSampled(cmp.Or(want, run))
		isCurrent := stop == run.Spec.Stopped && sampled == isSampled(run)
		if isCurrent || run.Status.Done || len(errs) == maxWrites {
			continue
		}
		next := run.DeepCopy()
		next.Spec.Stopped = stop
		delete(next.Annotations, fleetv1.SampledAnnotation)
		if sampled {
			metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.SampledAnnotation, "true")
		}
		errs = append(errs, client.IgnoreNotFound(hub.Patch(ctx, next, client.MergeFrom(run))))
	}
	create := slices.DeleteFunc(slices.Clone(wanted), func(run *fleetv1.CheckRun) bool { return missing[run.Name] == nil })
	if err := kube.Create(ctx, hub, create[:min(len(create), maxWrites)]...); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		errs = append(errs, err)
	}
	if err := kube.Join(errs...); err != nil {
		return fmt.Errorf("requesting checks: %w", err)
	}
	return nil
}
