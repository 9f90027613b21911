// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// Today's objects only show who runs a release. Nine clusters have got v1.35.5, two have moved on, and the policy was deleted with its
// Rollouts and applied again: the release would read as untested, on seven clusters. The records still know.

// WithRecords returns a release with the number of clusters that have got it, and with the result of a rollout that no longer exists.
func (p ReleaseProgress) WithRecords(records []*fleetv1.RolloutRecord) ReleaseProgress {
	own := p.rolloutsIn(records)
	received, passedIn := sets.New[string](), ""
	for _, part := range records {
		ro := own[part.Spec.Rollout.Name]
		if ro == nil || part.Namespace != p.Namespace {
			continue
		}
		for _, c := range part.Spec.Clusters {
			if c.Result != fleetv1.UpgradeSucceeded || !release.Contains(ro.Version, valuesFor(c, ro.Values), p.Artifact) {
				continue
			}
			received.Insert(c.Name)
			if ro.Phase == fleetv1.RolloutSucceeded || ro.Phase == fleetv1.RolloutCompletedWithFailures {
				passedIn = cmp.Or(passedIn, c.Name)
			}
		}
	}
	if received.Len() > p.Installed {
		p.Received = received.Len()
	}
	if p.State == string(policy.EvidenceUntested) && passedIn != "" {
		p.State = string(policy.EvidencePassed)
		p.TriedIn = passedIn
	}
	return p
}

// rolloutsIn returns the first part of each record of the release, by the name of its rollout.
func (p ReleaseProgress) rolloutsIn(records []*fleetv1.RolloutRecord) map[string]*fleetv1.RolloutRecordSpec {
	own := map[string]*fleetv1.RolloutRecordSpec{}
	for _, r := range records {
		if r.Namespace == p.Namespace && r.Spec.Policy == p.Policy && r.Spec.Version == p.Version && r.Spec.Repair == "" {
			own[r.Spec.Rollout.Name] = &r.Spec
		}
	}
	return own
}

// valuesFor returns the values of a release that a cluster has got, as NAME=VALUE. If a name has several, such as an image for each
// region, only its variables show which.
func valuesFor(c fleetv1.RecordedCluster, values []fleetv1.ReleaseValue) (pairs []string) {
	for _, v := range values {
		hasAlternative := slices.ContainsFunc(values, func(other fleetv1.ReleaseValue) bool { return other.Name == v.Name && other.Value != v.Value })
		isSet := slices.ContainsFunc(c.Variables, func(change fleetv1.VariableChange) bool { return strings.Contains(change.To, v.Value) })
		if isSet || !hasAlternative {
			pairs = append(pairs, v.Pair())
		}
	}
	return pairs
}
