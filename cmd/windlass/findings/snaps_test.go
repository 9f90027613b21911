// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// withSnaps returns a cluster that was created with v1.33.4, and runs revision 4200 of v1.34.2. It has two equal pools.
func withSnaps(controlPlane, workers fleetv1.SnapStatus) *fleetv1.WorkloadCluster {
	group := func(s fleetv1.SnapStatus) fleetv1.OwnerStatus {
		s.Revisions = []fleetv1.RevisionCount{{Revision: "4200"}, {}}
		return fleetv1.OwnerStatus{Version: "v1.33.4", Snap: &s, ByKubelet: []fleetv1.VersionCount{{Name: "unknown"}, {Name: "v1.34.2"}}}
	}
	return &fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{
		ControlPlane: new(group(controlPlane)), Pools: []fleetv1.OwnerStatus{group(workers), group(workers)},
	}}
}

// wantOne expects one warning with a phrase, or none if that is empty.
func wantOne(t *testing.T, got []string, phrase string) {
	t.Helper()
	if len(got) != min(1, len(phrase)) || !strings.Contains(strings.Join(got, ""), phrase) {
		t.Errorf("got %q, want %q", got, phrase)
	}
}

func TestUnheldNamesOnlyTheMissingEditsOnceForAllClusters(t *testing.T) {
	const held, notHeld, unknown = fleetv1.SnapHeld, fleetv1.SnapNotHeld, fleetv1.SnapHoldUnknown
	for holds, want := range map[[2]fleetv1.SnapHold]string{
		{held, held}:       "",
		{notHeld, held}:    "CK8sControlPlane. That edit replaces the control plane",
		{held, notHeld}:    "] to spec.template.spec of each CK8sConfigTemplate. That edit replaces no machine",
		{notHeld, unknown}: "CK8sControlPlane and to",
		{held, unknown}:    "(500 in total): a CK8sConfigTemplate was not read",
	} {
		t.Run(fmt.Sprint(holds), func(t *testing.T) {
			clusters := []*fleetv1.WorkloadCluster{{}}
			for i := range 500 {
				wc := withSnaps(fleetv1.SnapStatus{Hold: holds[0]}, fleetv1.SnapStatus{Hold: holds[1]})
				wc.Spec.Cluster.Name = fmt.Sprint(i)
				clusters = append(clusters, wc)
			}
			p := &fleetv1.RolloutPolicy{}
			in := &Input{selected: map[*fleetv1.RolloutPolicy][]*fleetv1.WorkloadCluster{p: clusters}}
			wantOne(t, unheldSnaps(in, p).Lines(), want)
		})
	}
}

func TestTheFixForNewMachinesDependsOnTheSourceOfTheirSnap(t *testing.T) {
	const old, current = "channel=1.33-classic/stable", "channel=1.34-classic/stable"
	for name, tc := range map[string]struct {
		source                          fleetv1.SnapSource
		installs, controlPlane, workers string
	}{
		"unread":               {},
		"the old version":      {fleetv1.SnapFromVersion, old, "raise spec.version", "CK8sConfigTemplate to 1.34-classic/stable, which"},
		"the old channel":      {fleetv1.SnapFromConfig, old, "CK8sControlPlane, set spec.spec.channel", "--set-worker-release"},
		"the current channel":  {fleetv1.SnapFromConfig, current, "", ""},
		"no version in it":     {fleetv1.SnapFromConfig, "channel=latest/edge", "", ""},
		"another revision":     {fleetv1.SnapFromConfig, "revision=4000", "and remove revision", "and remove revision"},
		"the running revision": {fleetv1.SnapFromConfig, "revision=4200", "", ""},
		"a file":               {fleetv1.SnapFromConfig, "localPath=/k8s.snap", "and remove localPath", "and remove localPath"},
		"an old annotation":    {fleetv1.SnapFromAnnotation, old, "from spec.machineTemplate", "MachineDeployment to " + current},
		"a current annotation": {fleetv1.SnapFromAnnotation, current, "can miss the release annotation", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := fleetv1.SnapStatus{Source: tc.source, Installs: tc.installs}
			wantOne(t, snapCluster{WorkloadCluster: withSnaps(s, fleetv1.SnapStatus{})}.now(), tc.controlPlane)
			wantOne(t, snapCluster{WorkloadCluster: withSnaps(fleetv1.SnapStatus{}, s)}.now(), tc.workers)
		})
	}
}

func TestMachinesWithoutAStoreKeepAFile(t *testing.T) {
	const file = "/opt/k8s-v1.34.4.snap"
	for name, tc := range map[string]struct{ installs, target, controlPlane, workers string }{
		"a new file":            {"localPath=/opt/k8s.snap", "localPath=" + file, "set spec.spec.localPath to " + file + ", which", "localPath of their CK8sConfigTemplate to " + file + ", which"},
		"the same file":         {"localPath=" + file, "localPath=" + file, "", ""},
		"instead of a revision": {"revision=4000", "localPath=" + file, file + " and remove revision", file + " and remove revision"},
		"a channel":             {"localPath=/opt/k8s.snap", "channel=1.34-classic/stable", "otherwise keep localPath", "otherwise keep localPath"},
	} {
		t.Run(name, func(t *testing.T) {
			cu := &fleetv1.ClusterUpgrade{}
			cu.Spec.Owners = []fleetv1.UpgradeOwner{{Target: tc.target, Version: "v1.34.4"}}
			s := fleetv1.SnapStatus{Source: fleetv1.SnapFromConfig, Installs: tc.installs}
			wantOne(t, snapCluster{WorkloadCluster: withSnaps(s, fleetv1.SnapStatus{})}.afterUpgrade(cu), tc.controlPlane)
			wantOne(t, snapCluster{WorkloadCluster: withSnaps(fleetv1.SnapStatus{}, s)}.afterUpgrade(cu), tc.workers)
		})
	}
}

func TestTheRegistrationDoesNotHelpWorkersThatGitDeclares(t *testing.T) {
	cu := &fleetv1.ClusterUpgrade{}
	cu.Spec.Owners = []fleetv1.UpgradeOwner{{Role: fleetv1.RoleWorkers, Target: "channel=1.35-classic/stable", Version: "v1.35"}}
	c := snapCluster{
		WorkloadCluster: withSnaps(fleetv1.SnapStatus{}, fleetv1.SnapStatus{Installs: "channel=1.34-classic/stable"}),
		Registration:    &fleetv1.ManagementCluster{Spec: fleetv1.ManagementClusterSpec{SetWorkerRelease: true}},
	}
	wantOne(t, c.afterUpgrade(cu), "")
	c.Declared = true
	wantOne(t, c.afterUpgrade(cu), "does not change templates that Git")
}

func TestNewMachinesOfAnotherChannelAreNamed(t *testing.T) {
	for installs, want := range map[string]string{
		"channel=1.34-classic/stable": "",
		"channel=1.34-classic":        "",
		"channel=1.34-classic/edge":   "would install channel=1.34-classic/edge, although the cluster is upgraded from 1.34-classic/stable",
	} {
		t.Run(installs, func(t *testing.T) {
			wc := withSnaps(fleetv1.SnapStatus{Source: fleetv1.SnapFromConfig, Installs: installs}, fleetv1.SnapStatus{})
			wantOne(t, snapCluster{WorkloadCluster: wc}.onOtherChannel("${minor}-classic/stable"), want)
		})
	}
}
