// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestNoRetryIsSentAfterTheVersionOfItsNodeHasChanged(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ version, want string }{
		"a later patch":    {"v1.33.10", "EngineWaits .*WouldDowngrade: machine eu-cp-1 runs v1.33.10"},
		"a later minor":    {"v1.34.1", "Downgrade.* machine eu-cp-1 runs v1.34.1"},
		"two minors older": {"v1.31.1", "Skew.* v1.31.1"},
	} {
		for refresher, mc := range refreshers {
			t.Run(refresher+", "+name, func(t *testing.T) {
				f := requested(t, mc, virtual.Refused)
				f.RunUntil(time.Hour, func() bool { return f.upgrade("eu").Status.LastError != "" })
				f.script(slowNode, virtual.Succeeds)
				f.SetKubelet(slowNode, c.version)
				before := f.refreshes()
				f.await(10*time.Minute, "eu", c.want)
				f.Run(5 * time.Minute)
				if got := f.refreshes(); got != before {
					t.Errorf("the node has received %d more requests", got-before)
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

func TestANewerPatchFromALateResponseIsNotADowngradeAfterAFreeze(t *testing.T) {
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
