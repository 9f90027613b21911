// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

const (
	shortest = "target: {follow: {catalog: kubernetes}, clusterAPI: {}}"
	spelled  = `target: {follow: {catalog: kubernetes, minAge: 72h}, clusterAPI: {}}, canaries: {soakDuration: 4h}, checkWorkloads: true,
		recovery: Automatic, rollback: Patches, catchUp: {behind: Upgrade}, upgrade: {imageCheck: Strict, finishInWindow: true, singleControlPlane: AllowMarked}`
	relaxed = `target: {follow: {catalog: kubernetes, minAge: 0s}, clusterAPI: {}}, canaries: {soakDuration: 1m}, checkWorkloads: false,
		recovery: Manual, catchUp: {behind: Report}, upgrade: {imageCheck: Warn, finishInWindow: false, singleControlPlane: Allow}, deferral: {max: 24h},
		announce: false, clusters: {continuouslyApplied: Include}`
	inPlace = `target: {follow: {catalog: snap, revisions: false}, channel: "${minor}-classic/stable", minorUpgrade: Allow}, upgrade: {noDrain: true}`
	oneOff  = "target: {channel: 1.36-classic/stable}"
)

func policyOf(t *testing.T, fields string) findings.PolicySpec {
	t.Helper()
	spec := &fleetv1.RolloutPolicySpec{}
	if err := yaml.UnmarshalStrict([]byte("{"+strings.ReplaceAll(fields, "\t", " ")+"}"), spec); err != nil {
		t.Fatal(err)
	}
	catalogs := []*fleetv1.VersionCatalog{
		{Name: "kubernetes", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes}},
		{Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap}},
	}
	return findings.PolicySpec{RolloutPolicySpec: spec, Catalogs: catalogs}
}

func TestTheSettingsInForceNameTheDefaultsThatAPolicyOverrides(t *testing.T) {
	text := policyOf(t, shortest).Text("shortest") + policyOf(t, relaxed).Text("relaxed") + policyOf(t, oneOff).Text("one-off") +
		policyOf(t, inPlace).Text("in-place")
	golden.Equal(t, "testdata/in-force.txt", text)
	if diff := cmp.Diff(policyOf(t, shortest).Text("p"), policyOf(t, spelled).Text("p")); diff != "" {
		t.Errorf("with the defaults written out (-want +got):\n%s", diff)
	}
}

func TestOnlyDefaultsAreRemoved(t *testing.T) {
	for name, tc := range map[string]struct{ fields, want string }{
		"defaults":               {spelled, shortest},
		"a confirmation":         {shortest + ", announce: true", shortest + ", announce: true"},
		"other values":           {relaxed, relaxed},
		"a default of follow":    {oneOff + ", catchUp: {behind: Upgrade}", oneOff + ", catchUp: {behind: Upgrade}"},
		"beside another setting": {oneOff + ", catchUp: {behind: Report, until: 1h}", oneOff + ", catchUp: {until: 1h}"},
	} {
		if diff := cmp.Diff(*policyOf(t, tc.want).RolloutPolicySpec, policyOf(t, tc.fields).WithoutDefaults()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
