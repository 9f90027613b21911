// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheEngineRefusesARefreshAfterVersionsHaveChanged(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		// failing is the machine during whose backoff the version of a node changes.
		failing, node, version, want string
	}{
		"a later patch of the next machine":  {"eu-cp-1", "eu-cp-2", "v1.33.10", "WouldDowngrade: machine eu-cp-2 runs v1.33.10"},
		"a later patch before a retry":       {"eu-cp-1", "eu-cp-1", "v1.33.10", "WouldDowngrade: machine eu-cp-1 runs v1.33.10"},
		"a later minor before a retry":       {"eu-cp-1", "eu-cp-1", "v1.34.1", "WouldDowngrade: machine eu-cp-1 runs v1.34.1"},
		"a control plane that is two behind": {"eu-cp-1", "eu-cp-1", "v1.31.1", "VersionSkew: control plane machine eu-cp-1 runs v1.31.1"},
	} {
		for refresher, mc := range refreshers {
			t.Run(refresher+", "+name, func(t *testing.T) {
				f := newFixture(t, mc, virtual.Cluster{Name: "eu", ControlPlane: 3})
				f.script(c.failing, virtual.Refused)
				f.apply(inPlace())
				f.RunUntil(time.Hour, func() bool { return f.upgrade("eu").Status.LastError != "" })
				f.script(c.failing, virtual.Succeeds)
				f.SetKubelet(c.node, c.version)
				before := len(f.Node(c.node).Requests)
				f.await(10*time.Minute, "eu", "EngineWaits .*"+c.want)
				f.Run(5 * time.Minute)
				if got := len(f.Node(c.node).Requests); got != before {
					t.Errorf("%s has received %d more requests", c.node, got-before)
				}
			})
		}
	}
}

func TestAChannelWithANewerPatchCanBeRefreshedAgain(t *testing.T) {
	t.Parallel()
	for refresher, mc := range refreshers {
		t.Run(refresher, func(t *testing.T) {
			f := newFixture(t, mc, single("eu"))
			f.Releases["channel="+channel] = "v1.33.10"
			f.apply(inPlace())
			f.wantSuccess()
			f.Releases["channel="+channel] = "v1.33.11"
			f.script(slowNode, virtual.Succeeds, virtual.Fails, virtual.Succeeds)
			again := inPlace()
			again.RefreshedAfter = new(metav1.NewTime(f.Clock.Now().Add(-time.Second)))
			f.retarget(again)
			f.wantSuccess()
			if got := f.NodeState(slowNode).Kubelet; got != "v1.33.11" {
				t.Errorf("the node runs %s", got)
			}
		})
	}
}

func TestANewerPatchFromALateAnswerIsNoDowngradeAfterAFreeze(t *testing.T) {
	t.Parallel()
	f := newFixture(t, refreshers["Provider"], single("eu"))
	f.Releases["channel="+channel] = "v1.33.10"
	f.script(slowNode, virtual.AnswersLate)
	f.apply(inPlace())
	f.Run(time.Second)
	freeze := f.freeze()
	f.runProtected(2 * time.Minute)
	f.Delete(freeze)
	f.await(time.Minute, "eu", "^Succeeded")
	f.wantSuccess()
}
