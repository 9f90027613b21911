// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

const fixedVersion = "v1.33.10"

// blockDuring blocks newVersion when the first machine of a group is being replaced, and continues with fixedVersion.
func blockDuring(t *testing.T, group string) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2, 1}, Class: true})
	f.publish(newVersion)
	f.follow(policyName, fleetv1.Follow{Catalog: "upstream"}, func(*fleetv1.RolloutPolicySpec) {}, "eu")
	f.awaitStart(group)
	f.publish(fixedVersion)
	f.block(newVersion)
	f.Run(time.Minute)
	f.request("cancel", fleetv1.VerbCancel)
	f.Run(time.Hour)
	return f
}

// wantWarnings checks that windlass status warns of the blocked version with the command for each hold.
func (f *fixture) wantWarnings(holds int) {
	f.t.Helper()
	in, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	r, err := show.ReportOf(in, "", f.Clock.Now())
	if err != nil {
		f.t.Fatal(err)
	}
	for _, need := range r.Required {
		for _, way := range need.Steps {
			if way.Verb == "cleanup" && strings.Contains(way.When, "installs v1.33.9, which VersionCatalog upstream blocks") {
				holds--
			}
		}
	}
	if holds != 0 {
		f.t.Errorf("%d warnings are missing in %+v", holds, r.Required)
	}
}

func (f *fixture) skipVersionCheck() {
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{capi.SkipVersionCheckAnnotation: ""})
}

func TestWorkersSkipAReleaseThatIsBlockedDuringTheControlPlane(t *testing.T) {
	t.Parallel()
	f := blockDuring(t, "-cp")
	f.await(0, "eu", "VersionRefused .*earlier upgrade to v1.33.9 stopped .*straight to v1.33.10.*: kubectl --context=… annotate .* eu -n shop "+
		capi.SkipVersionCheckAnnotation+"=")
	f.wantWarnings(1)
	f.skipVersionCheck()
	f.await(5*time.Minute, "eu", "^Progressing Upgrading .*"+capi.SkipVersionCheckAnnotation+"-$")
	f.Annotate(mgmt, "Cluster", "eu", nil, capi.SkipVersionCheckAnnotation)
	f.wantSuccess()
	if n := f.started("-md"); n != 3 {
		t.Errorf("%d workers were created, want 3 of %s", n, fixedVersion)
	}
}

func TestAPoolThatHasStartedABlockedReleaseCannotSkipIt(t *testing.T) {
	t.Parallel()
	f := blockDuring(t, "-md")
	f.skipVersionCheck()
	f.Run(time.Hour)
	f.await(0, "eu", "VersionRefused .*MachineDeployment/eu-md was being upgraded to v1.33.9. Cluster API has no safe way")
	f.wantWarnings(2)
	f.Annotate(mgmt, machineDeployment, "eu-md", nil, capi.PausedAnnotation)
	f.wantSuccess()
	if !slices.Contains(f.Nodes(), "eu-md2-2") {
		t.Errorf("the other pool was not replaced exactly once: %q", f.Nodes())
	}
}
