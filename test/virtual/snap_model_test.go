// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// snapModel has no hub, and a cluster with one machine in each node group. Revisions count up from 4000, and odd ones are for arm64.
type snapModel struct{ *virtual.Env }

func (m snapModel) refresh(target string, nodes ...string) {
	for _, node := range nodes {
		m.RefreshByHand("eu-"+node, target)
		m.Run(time.Minute)
	}
}

func (m snapModel) publishAndRefresh(version string, nodes ...string) {
	m.PublishSnap(version)
	m.refresh("channel="+virtual.StableChannel(version), nodes...)
}

// undo refreshes the control plane to a revision whose hook fails.
func (m snapModel) undo() {
	m.BreakSnap(m.PublishSnap(virtual.InitialVersion), virtual.RefreshFails)
	m.refresh("channel="+channel, "cp-1")
	m.Run(time.Hour)
}

func (m snapModel) add(group string) {
	m.Settle()
	m.AddMachine(mgmt, "eu", "eu-"+group)
	m.Settle()
}

func (m snapModel) setRelease(group, release string) {
	m.Owner(mgmt, "eu").SetTemplateRelease("eu-"+group, release)
	m.Settle()
}

// describe has a line for each node and each Upgrade.
func (m snapModel) describe() (lines []string) {
	for _, node := range m.Nodes() {
		line := m.NodeState(node).Revision + m.Node(node).JoinRefusal
		if m.Node(node).HookFailed {
			line += " hook failed"
		}
		if release := m.Object(mgmt, "Machine", node).GetAnnotations()[virtual.ReleaseAnnotation]; release != "" {
			line += " " + release
		}
		lines = append(lines, line)
	}
	for _, u := range m.K8sdUpgrades(mgmt, "eu") {
		lines = append(lines, fmt.Sprint(u.Name[len(u.Name)-4:], " ", u.Strategy, " ", u.Phase))
	}
	return lines
}

func TestTheModelOfTheSnap(t *testing.T) {
	t.Parallel()
	const same, patch, minor = virtual.InitialVersion, "v1.33.5", "v1.34.1"
	held, mixed := virtual.Snap{Held: true}, virtual.Snap{Held: true, Architectures: map[string]string{"md": virtual.ARM64}}
	for name, tc := range map[string]struct {
		snap virtual.Snap
		do   func(snapModel)
		want []string
	}{
		"a held snap stays": {held, func(m snapModel) { m.PublishSnap(same) }, []string{"4000", "4000"}},
		"another follows its channel": {
			virtual.Snap{}, func(m snapModel) { m.PublishSnap(same) }, []string{"4002", "4002", "4002 InPlace Completed"},
		},
		"even back from the next minor version": {
			virtual.Snap{}, func(m snapModel) { m.PublishSnap(minor); m.refresh("revision=4002", "md-1") }, []string{"4000", "4000"},
		},
		"an unchanged channel runs no hook": {held, func(m snapModel) { m.refresh("channel="+channel, "cp-1") }, []string{"4000", "4000"}},
		"the installed revision does, and fails the second time": {
			held, func(m snapModel) { m.refresh("revision=4000", "cp-1", "cp-1") }, []string{"4000 hook failed", "4000", "4000 InPlace Completed"},
		},
		"an undone refresh runs the hook of the old revision": {held, snapModel.undo, []string{"4000", "4000", "4000 InPlace Completed"}},
		"which fails after a finished Upgrade": {
			held, func(m snapModel) { m.undo(); m.undo() }, []string{"4000 hook failed", "4000", "4000 InPlace Completed"},
		},
		"until the next good revision": {
			held,
			func(m snapModel) { m.undo(); m.undo(); m.publishAndRefresh(same, "cp-1", "md-1") },
			[]string{"4006", "4006", "4000 InPlace Completed", "4006 InPlace Completed"},
		},
		"a later revision keeps the Upgrade open": {
			held,
			func(m snapModel) { m.publishAndRefresh(same, "cp-1"); m.publishAndRefresh(same, "cp-1", "md-1") },
			[]string{"4004", "4004", "4002 InPlace NodeUpgrade"},
		},
		"so does another architecture, which blocks joins": {
			mixed,
			func(m snapModel) { m.publishAndRefresh(same, "cp-1", "md-1"); m.add("cp") },
			[]string{"4002", "an Upgrade is open", "4003", "4002 InPlace NodeUpgrade"},
		},
		"until its Node is deleted": {
			mixed,
			func(m snapModel) { m.publishAndRefresh(same, "cp-1"); m.RemoveObject(mgmt, "Machine", "eu-md-1") },
			[]string{"4002", "4002 InPlace Completed"},
		},
		"a control plane machine joins with another revision": {
			held, func(m snapModel) { m.PublishSnap(same); m.add("cp") }, []string{"4000", "4002", "4000"},
		},
		"only a worker joins with another patch": {
			held,
			func(m snapModel) { m.PublishSnap(patch); m.add("cp"); m.add("md"); m.add("cp") },
			[]string{"4000", "it has another patch version", "the Nodes have different versions", "4000", "4002"},
		},
		"new machines get the minor version of their spec": {
			held,
			func(m snapModel) { m.publishAndRefresh(minor, "cp-1", "md-1"); m.add("cp"); m.add("md") },
			[]string{"4002", "4000", "4002", "4000", "4000 RollingDowngrade NodeUpgrade", "4002 InPlace Completed"},
		},
		"the config precedes the spec, and the annotation the config": {
			held,
			func(m snapModel) {
				m.PublishSnap(minor)
				m.PublishSnap(minor)
				m.SetField(mgmt, "CK8sConfigTemplate", "eu-md", "4002", "spec", "template", "spec", "revision")
				m.add("md")
				m.setRelease("md", "revision=4004")
				m.add("md")
			},
			[]string{"4000", "4000 revision=4004", "4002 revision=4004", "4004 revision=4004"},
		},
		"templates overwrite Machines, and a removal reaches only workers": {
			held,
			func(m snapModel) {
				for _, group := range []string{"cp", "md"} {
					m.setRelease(group, "revision=1")
					m.Annotate(mgmt, "Machine", "eu-"+group+"-1", map[string]string{virtual.ReleaseAnnotation: "revision=2"})
					m.Settle()
					m.setRelease(group, "")
				}
			},
			[]string{"4000 revision=1", "4000"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := snapModel{virtual.New(t, fakeapi.Start)}
			m.NoScaling = true
			m.AddManagementCluster(mgmt, virtual.ManagementCluster{})
			m.AddCluster(mgmt, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1}, Snap: &tc.snap})
			tc.do(m)
			m.Run(day)
			if diff := cmp.Diff(tc.want, m.describe()); diff != "" {
				t.Errorf("nodes and Upgrades (-want +got):\n%s", diff)
			}
		})
	}
}
