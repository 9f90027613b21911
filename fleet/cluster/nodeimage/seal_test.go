// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// sealed returns a value of the pool gpu as the hub stores it. It must be the same in each field.
func sealed(t *testing.T, s *nodeimage.Sealer, text string) string {
	t.Helper()
	read := []fleetv1.ImageField{{Value: text, Previous: text, Earlier: []string{text}}}
	source := &fleetv1.KubeletSource{Images: read}
	s.Seal("gpu", source)
	f := source.Images[0]
	if f.Previous != f.Value || f.Earlier[0] != f.Value || read[0].Value != text || read[0].Earlier[0] != text {
		t.Errorf("sealing %s gives %+v, and leaves %+v", text, f, read[0])
	}
	return f.Value
}

func TestNoGuessCanBeTestedWithoutTheKey(t *testing.T) {
	hub, hidden := nodeimage.NewSealer([]byte("the hub's key"), nil), nodeimage.Shown("password", "hunter2")
	stored := sealed(t, hub, hidden)
	for name, tc := range map[string]struct {
		other    string
		wantSame bool
	}{
		"the right guess":           {"hunter2", false},
		"its hash":                  {hidden, false},
		"its hash with another key": {sealed(t, nodeimage.NewSealer([]byte("a guess"), nil), hidden), false},
		"another value":             {sealed(t, hub, nodeimage.Shown("password", "hunter3")), false},
		"the value of another pool": {sealed(t, hub, hidden), true},
		"sealed twice":              {sealed(t, hub, stored), true},
		"an earlier release's hash": {sealed(t, hub, earlierHidden("hunter2")), true},
	} {
		if got := nodeimage.Same(stored, tc.other); got != tc.wantSame || !nodeimage.IsHidden(stored) {
			t.Errorf("%s: Same(%q, %q) is %t", name, stored, tc.other, got)
		}
	}
	if got := sealed(t, nodeimage.NewSealer(nil, nil), hidden); got == hidden || got == sealed(t, nodeimage.NewSealer([]byte{0}, nil), hidden) {
		t.Errorf("without a key, the value is stored as %s", got)
	}
}

func TestAValueThatTheHubShowsAnywayCanStillBeCompared(t *testing.T) {
	const value = "gpu-password"
	hidden := nodeimage.Shown("password", value)
	changes := func(c fleetv1.VariableChange) fleetv1.ClusterUpgradeSpec {
		return fleetv1.ClusterUpgradeSpec{Variables: []fleetv1.VariableChange{c}}
	}
	sets := func(value string) fleetv1.ClusterUpgradeSpec {
		return fleetv1.ClusterUpgradeSpec{ClusterAPI: &fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: value}}}}
	}
	for name, tc := range map[string]struct {
		upgrade  fleetv1.ClusterUpgradeSpec
		earlier  string
		wantSame bool
	}{
		"a target":                           {upgrade: sets(value), wantSame: true},
		"a target for each pool":             {upgrade: sets("${pool}-password"), wantSame: true},
		"another target":                     {upgrade: sets("other")},
		"a planned change":                   {upgrade: changes(fleetv1.VariableChange{To: value}), wantSame: true},
		"a plan of the last release":         {upgrade: changes(fleetv1.VariableChange{From: hidden}), wantSame: true},
		"a rollback of an earlier release":   {upgrade: sets(earlierHidden(value)), wantSame: true},
		"a replaced value of a past upgrade": {earlier: hidden, wantSame: true},
	} {
		verified := &fleetv1.VerifiedUpgrade{Objects: []fleetv1.VerifiedObject{{Earlier: []fleetv1.EarlierValue{{Value: tc.earlier}}}}}
		got := sealed(t, nodeimage.NewSealer([]byte("key"), verified, &fleetv1.ClusterUpgrade{Spec: tc.upgrade}), hidden)
		if nodeimage.Same(got, value) != tc.wantSame || strings.Contains(got, value) {
			t.Errorf("%s: the value is stored as %s", name, got)
		}
	}
}
