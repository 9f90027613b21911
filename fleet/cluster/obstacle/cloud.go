// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
)

// A cloud can upgrade a managed cluster by itself, before any canary and outside any window. These facts find the settings for that.
// The hub refuses a cluster if its owner can turn that off, and warns otherwise.

// service returns the name of the control plane provider, such as GKE.
func (s subject) service() string {
	if s.Cluster.ControlPlane == nil {
		return ""
	}
	return capi.ProviderOf(s.Cluster.ControlPlane.Kind).Name
}

func upgradedByGKE(s subject) bool { return s.group.Version == "" && s.service() == "GKE" }

func upgradedByAKS(s subject) []match {
	channel, field := s.group.Settings.UpgradeChannel, "spec.autoUpgradeProfile.upgradeChannel"
	if s.service() != "AKS" || !slices.Contains([]string{"patch", "stable", "rapid"}, channel) {
		return nil
	}
	if s.group.Kind == "AzureASOManagedControlPlane" {
		field = "spec.resources[kind=ManagedCluster]." + field
	}
	return []match{{object: field + " of " + s.id(), text: fmt.Sprintf("is %q", channel)}}
}

func alwaysUpgradedByCloud(s subject) []match {
	if s.Target == "" || !s.isControlPlane() {
		return nil
	}
	m := match{object: s.id(), complete: true}
	var field string
	switch s.service() {
	case "GKE":
		field = "spec.releaseChannel"
		m.text = "is also upgraded by GKE itself, regardless of canaries, windows and Freezes, and so is each node pool with " +
			"automatic upgrades"
		m.fix = "that cannot be turned off for the control plane; delay it with a maintenance exclusion in GKE"
	case "EKS":
		field = "spec.upgradePolicy"
		m.text = "is also upgraded by AWS itself, to each patch, and to the next minor version when its support ends"
		m.fix = "that cannot be turned off; upgrade the minor version before that date"
	default:
		return nil
	}
	if value := s.group.Settings.UpgradeChannel; value != "" {
		m.text = fmt.Sprintf("has %s %q, and %s", field, value, m.text)
	}
	return []match{m}
}
