// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// limits returns the limits of the policy, each with the number of clusters in progress in other rollouts.
func (b *builder) limits() []policy.Limit {
	if b.hub.Policy == nil {
		return nil
	}
	var list []policy.Limit
	for _, s := range b.hub.Policy.Spec.Limits {
		l := policy.Limit{Label: s.PerLabel, Max: int(s.Max), Elsewhere: map[string]int{}}
		for _, cu := range b.elsewhere {
			l.Elsewhere[b.group(s, cu)]++
		}
		if s.PerLabel != "" && !b.hub.Rollout.IsRollback() {
			l.Broken = b.brokenByLabel(s.PerLabel)
			l.Overdue = b.overdueByLabel(s.PerLabel)
		}
		list = append(list, l)
	}
	return list
}

// changing returns the clusters whose machines are being replaced although no upgrade has a slot for them, as after a restore. They count
// against the limits too.
func (b *builder) changing() (all []policy.ChangingCluster) {
	for _, wc := range b.hub.WorkloadClusters {
		if !wc.Status.Changing || b.hasSlot[wc.UID] {
			continue
		}
		c := policy.ChangingCluster{Path: wc.Path(), Member: wc.Spec.ManagementCluster}
		for _, s := range value(b.hub.Policy).Spec.Limits {
			group := c.Member
			if s.PerLabel != "" {
				group = wc.Labels[s.PerLabel]
			}
			c.Groups = append(c.Groups, group)
		}
		all = append(all, c)
	}
	return all
}

// groups returns the groups in which the limits count a cluster.
func (b *builder) groups(cu *fleetv1.ClusterUpgrade) []string {
	if b.hub.Policy == nil || len(b.hub.Policy.Spec.Limits) == 0 {
		return nil
	}
	list := make([]string, len(b.hub.Policy.Spec.Limits))
	for i, s := range b.hub.Policy.Spec.Limits {
		list[i] = b.group(s, cu)
	}
	return list
}

// group returns the key under which a limit counts a cluster: its management cluster, or the value of the label. All
// clusters without the label share one group.
func (b *builder) group(s fleetv1.Limit, cu *fleetv1.ClusterUpgrade) string {
	if s.PerLabel == "" {
		return cu.Spec.ManagementCluster
	}
	if wc := b.recorded(cu); wc != nil {
		return wc.Labels[s.PerLabel]
	}
	return ""
}
