// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in audit*.go prints the record of a rollout that has ended: its approvals and actions, and when each cluster was
// upgraded.

// rolloutReportKind is the kind of a RolloutReport in JSON. Its API version is show.APIVersion.
const rolloutReportKind = "RolloutReport"

// RolloutReport is a RolloutRecord with the clusters of all its parts.
type RolloutReport struct {
	// APIVersion and Kind are constants.
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Namespace of the hub that the rollout was in.
	Namespace string `json:"namespace"`

	fleetv1.RolloutRecordSpec
}

// LoadRollout reads the record of a Rollout, which may no longer exist.
func LoadRollout(ctx context.Context, hub client.Reader, namespace, rollout string) (RolloutReport, error) {
	if strings.Contains(rollout, "/") {
		return RolloutReport{}, fmt.Errorf("%q is not the name of a rollout; for the history of a cluster, write --cluster %s", rollout, rollout)
	}
	spec, err := part(ctx, hub, namespace, rollout, 1)
	if apierrors.IsNotFound(err) {
		return RolloutReport{}, noRecordError(ctx, hub, namespace, rollout)
	}
	for i := 2; err == nil && i <= int(spec.Parts); i++ {
		var next fleetv1.RolloutRecordSpec
		next, err = part(ctx, hub, namespace, rollout, i)
		spec.Clusters = append(spec.Clusters, next.Clusters...)
	}
	spec.Parts = 1
	return RolloutReport{show.APIVersion, rolloutReportKind, namespace, spec}, err
}

func part(ctx context.Context, hub client.Reader, namespace, rolloutName string, number int) (fleetv1.RolloutRecordSpec, error) {
	r := &fleetv1.RolloutRecord{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: namespace, Name: rollout.RecordName(rolloutName, number)}, r); err != nil {
		return r.Spec, fmt.Errorf("reading part %d of the record: %w", number, err)
	}
	return r.Spec, nil
}

// noRecordError returns an error that explains why a name has no record, and suggests a next step.
func noRecordError(ctx context.Context, hub client.Reader, namespace, name string) error {
	ro := &fleetv1.Rollout{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, ro)
	if err == nil {
		why := " has not ended, so it has no record yet"
		if ro.Status.EndedAt != nil {
			why = " has ended, but its record is not written yet or was deleted"
		}
		return term.HubError(func(flags string) string {
			return "rollout " + name + why + "; see " +
				term.ForHub("windlass status", flags) + " " + ro.Spec.Policy.Name + " -n " + namespace + fixHint(ro, flags)
		})
	}
	if !apierrors.IsNotFound(err) {
		return fmt.Errorf("reading Rollout %s: %w", name, err)
	}
	names, err := Rollouts(ctx, hub, namespace, name)
	switch {
	case err != nil:
		return err
	case len(names) > 0:
		const shown = 5
		return fmt.Errorf("%s is a policy; specify one of its rollouts (newest first): %s", name,
			strings.Join(names[:min(len(names), shown)], ", "))
	}
	return term.HubError(func(flags string) string {
		return fmt.Sprintf("there is no record of a rollout %s in namespace %s; %s lists all", name, namespace,
			term.ForHub("kubectl get", flags)+" rolloutrecords -n "+namespace)
	})
}

// fixHint names the report that has the clusters of a running rollout so far.
func fixHint(ro *fleetv1.Rollout, flags string) string {
	if ro.IsRollback() || version.OnlyMinor(ro.Spec.Target.Version) {
		return ""
	}
	return ". " + term.ForHub("windlass report", flags) + " --fix " + ro.Spec.Target.Version + " -n " + ro.Namespace + " shows when each cluster got that version"
}

// Rollouts returns the names of the rollouts that have a record, newest first. An empty policy selects all policies.
func Rollouts(ctx context.Context, hub client.Reader, namespace, policy string) ([]string, error) {
	labels := client.MatchingLabels{fleetv1.PartLabel: "1"}
	if policy != "" {
		labels[model.PolicyLabel] = policy
	}
	var list fleetv1.RolloutRecordList
	if err := hub.List(ctx, &list, client.InNamespace(namespace), labels); err != nil {
		return nil, fmt.Errorf("listing RolloutRecords: %w", err)
	}
	slices.SortStableFunc(list.Items, func(a, b fleetv1.RolloutRecord) int {
		return fleetv1.Instant(b.Spec.EndedAt).Compare(fleetv1.Instant(a.Spec.EndedAt))
	})
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Spec.Rollout.Name)
	}
	return names, nil
}
