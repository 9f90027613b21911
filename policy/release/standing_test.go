// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// standingOf compares eu-1 with the release of the last rollout.
func standingOf(f *fixture) []string {
	w, t := f.Workload("eu-1"), f.lastRollout().Target
	return []string{string(release.StandingOf(w.Included(f.Settings.Order), t, func() bool { return t.Resolver.Installed(w) }))}
}

func TestAClusterHasAReleaseIfEveryMachineIsKnownToRunIt(t *testing.T) {
	scenarios{
		"all machines run it":             {unchanged, "Has"},
		"a later patch counts":            {func(f *fixture) { f.install("eu-1", v8, "eu-a") }, "Has"},
		"another image":                   {func(f *fixture) { f.images["eu-1"] = "eu-x" }, "Lacks"},
		"an older kubelet":                {func(f *fixture) { f.pool("eu-1").Kubelets = []string{"v1.33.6", v7} }, "Lacks"},
		"an older spec":                   {func(f *fixture) { f.pool("eu-1").Version = "v1.33.6" }, "Lacks"},
		"a pool that reports no versions": {func(f *fixture) { f.pool("eu-1").Versionless = true }, "Lacks"},
		"workers that the policy does not upgrade": {func(f *fixture) {
			f.pool("eu-1").Version = "v1.33.6"
			f.Settings.Order = policy.ControlPlaneOnly
		}, "Has"},
		"a provider has upgraded its control plane": {func(f *fixture) {
			f.Workload("eu-1").Groups[0] = release.NodeGroup{ControlPlane: true, Hosted: true, Version: "v1.33.6", Kubelets: []string{v8}}
		}, "Has"},
		"a machine is outdated": {func(f *fixture) { f.pool("eu-1").Outdated = 1 }, "Changing"},
		"a machine has no Node": {func(f *fixture) { f.pool("eu-1").Kubelets = []string{release.Unreported, v7} }, "Changing"},
		"another image is known despite that": {func(f *fixture) {
			f.pool("eu-1").Kubelets = []string{release.Unreported}
			f.images["eu-1"] = "eu-x"
		}, "Lacks"},
		"the inventory cannot confirm refreshedAfter": {func(f *fixture) { f.lastRollout().Target.Plan.RefreshedAfter = ago(1) }, "Unknown"},
	}.run(t, upToDate, standingOf)
}
