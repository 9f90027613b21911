// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// unreadyAfterRefresh gives a machine the record of another target, and its Node a Ready condition.
func (w *fixture) unreadyAfterRefresh(name, status string) {
	w.t.Helper()
	w.annotate(name, map[string]string{protocol.InstalledKey: protocol.Installed{Target: "revision=1"}.Format()})
	w.change(name, func(o *unstructured.Unstructured) { setHealth(o, status) })
}

func TestOnlyTheHealthOfTheRepairedMachineIsWaived(t *testing.T) {
	for name, c := range map[string]struct {
		group   string
		prepare func(w *fixture)
		want    []string
	}{
		"a control plane machine goes first": {"cp", func(*fixture) {}, []string{"cp-2"}},
		"a worker goes first":                {"a", func(*fixture) {}, []string{"a-1"}},
		"not without the goal":               {"cp", func(w *fixture) { w.annotate("cp", nil, protocol.GoalKey) }, nil},
		"not if its kubelet is unreachable":  {"a", func(w *fixture) { w.unreadyAfterRefresh("a-1", "Unknown") }, []string{"a-0"}},
		"not if it was never refreshed":      {"a", func(w *fixture) { w.annotate("a-1", nil, protocol.InstalledKey) }, []string{"a-0"}},
		"not beside an unhealthy member":     {"cp", func(w *fixture) { w.healthy("cp-0", false) }, nil},
		"not beside another broken member":   {"cp", func(w *fixture) { w.unreadyAfterRefresh("cp-1", "False") }, nil},
		"not while a member is missing":      {"cp", func(w *fixture) { w.set("cp", int64(4), "spec", "replicas") }, nil},
		"not while etcd is unhealthy":        {"cp", func(w *fixture) { w.condition("cp", "EtcdClusterHealthy", "False") }, nil},
		"no other while its version is refused": {"cp", func(w *fixture) {
			w.setKubeletVersion("cp-2", "v1.35.0")
			w.annotate("cp", map[string]string{protocol.GoalKey: protocol.Goal{UnreadyFirst: true, Refresh: true}.Format()})
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.grant(c.group)
			w.annotate(c.group, map[string]string{protocol.GoalKey: protocol.Goal{UnreadyFirst: true}.Format()})
			w.unreadyAfterRefresh("a-1", "False")
			if c.group == "cp" {
				w.unreadyAfterRefresh("cp-2", "False")
				w.ready(2)
			}
			c.prepare(w)
			w.settle(c.group)
			same(t, "requested machines", c.want, w.marked())
		})
	}
}
