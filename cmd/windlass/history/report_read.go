// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/version"
)

// Read reads the objects that Build needs, and some more.
func Read(ctx context.Context, hub client.Reader, namespace, hubNamespace string, more model.Kinds) (*hubstate.State, error) {
	scope := hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace, With: hubstate.Rollouts | hubstate.History | hubstate.Lease | more}
	s, err := hubstate.Read(ctx, &recentReader{Reader: hub}, scope)
	return s, cmp.Or(err, s.Err(model.KindRecord), s.Err(model.KindCatalog))
}

// recentReader omits the ClusterUpgrades of the old Rollouts that it has listed. They are most of a hub's data, and their records
// have all that a report needs.
type recentReader struct {
	client.Reader
	old []string
}

func (r *recentReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if _, is := list.(*fleetv1.ClusterUpgradeList); is && len(r.old) > 0 {
		recent, err := labels.NewRequirement(model.RolloutLabel, selection.NotIn, r.old)
		if err != nil {
			return err
		}
		opts = append(opts, client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*recent)})
	}
	err := r.Reader.List(ctx, list, opts...)
	if rollouts, is := list.(*fleetv1.RolloutList); is {
		r.old = oldRollouts(rollouts.Items)
	}
	return err
}

// oldRollouts names the ended ones before the last two targets of each policy and minor version, on which the lags depend.
func oldRollouts(all []fleetv1.Rollout) (names []string) {
	type step struct{ policy, minor string }
	targets := map[step]sets.Set[string]{}
	for _, ro := range slices.SortedFunc(slices.Values(all), func(a, b fleetv1.Rollout) int { return cmp.Compare(b.Spec.Number, a.Spec.Number) }) {
		if ro.IsRollback() {
			continue
		}
		key := step{ro.Spec.Policy.Name, version.MinorOf(ro.Spec.Target.Version)}
		targets[key] = sets.New(rollout.TargetHash(ro.Spec.Target)).Union(targets[key])
		if targets[key].Len() > 2 && ro.Status.EndedAt != nil {
			names = append(names, ro.Name)
		}
	}
	return names
}
