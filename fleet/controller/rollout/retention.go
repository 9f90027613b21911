// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// SurplusRollouts returns the ended Rollouts of a policy that exceed its history limit. The newest Rollout, the newest of each
// step, and any Rollout without a record are always kept. While the newest is being planned all are kept, because its
// plan may exclude clusters that failed in the previous one.
func SurplusRollouts(rollouts []*fleetv1.Rollout, records []metav1.PartialObjectMetadata, limit int) []*fleetv1.Rollout {
	recorded := map[string]bool{}
	for i := range records {
		recorded[records[i].Name] = true
	}
	newestFirst := slices.SortedFunc(slices.Values(rollouts), func(a, b *fleetv1.Rollout) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(b.Spec.Number, a.Spec.Number))
	})
	newestFirst = slices.DeleteFunc(newestFirst, (*fleetv1.Rollout).IsRollback)
	if len(newestFirst) == 0 || newestFirst[0].Status.Plan == nil && newestFirst[0].Status.EndedAt == nil {
		return nil
	}
	var surplus []*fleetv1.Rollout
	ended := 0
	for i, ro := range newestFirst {
		if ro.Status.EndedAt == nil {
			continue
		}
		newest := i == 0 || ro.Spec.Step && !slices.ContainsFunc(rollouts, func(other *fleetv1.Rollout) bool {
			return other.Spec.Policy.UID != ro.Spec.Policy.UID && other.CreationTimestamp.After(ro.CreationTimestamp.Time) || model.Supersedes(other, ro)
		})
		if ended++; ended > limit && !newest && recorded[RecordName(ro.Name, 1)] && ro.DeletionTimestamp.IsZero() {
			surplus = append(surplus, ro)
		}
	}
	return withRollbacks(surplus, rollouts, recorded)
}

// withRollbacks keeps a Rollout until its rollbacks have ended, and those as long as it exists.
func withRollbacks(surplus, all []*fleetv1.Rollout, recorded map[string]bool) []*fleetv1.Rollout {
	for _, ro := range all {
		isUndone := func(other *fleetv1.Rollout) bool { return other.Name == ro.Spec.Rollback.Rollout }
		switch {
		case !ro.IsRollback():
		case ro.Status.EndedAt == nil:
			surplus = slices.DeleteFunc(surplus, isUndone)
		case !slices.ContainsFunc(all, isUndone) && recorded[RecordName(ro.Name, 1)] && ro.DeletionTimestamp.IsZero():
			surplus = append(surplus, ro)
		}
	}
	return surplus
}

// ExpiredRecords returns the records of a policy that are older than keep, and when the next one will be; zero means never. The
// record of the last rollout is always kept, and so is that of a Rollout that still exists.
func ExpiredRecords(
	records []metav1.PartialObjectMetadata, rollouts []*fleetv1.Rollout, keep time.Duration, now time.Time,
) (expired []metav1.PartialObjectMetadata, next time.Time) {
	kept := map[string]bool{}
	for _, ro := range rollouts {
		kept[ro.Name] = true
	}
	if len(records) > 0 {
		last := slices.MaxFunc(records, func(a, b metav1.PartialObjectMetadata) int {
			return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
		})
		kept[last.Labels[model.RolloutLabel]] = true
	}
	for _, r := range records {
		end := r.CreationTimestamp.Add(keep)
		switch {
		case kept[r.Labels[model.RolloutLabel]]:
		case !end.After(now):
			expired = append(expired, r)
		case next.IsZero() || end.Before(next):
			next = end
		}
	}
	return expired, next
}
