// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestTokenNeverAppearsInLogsEventsOrAnnotations(t *testing.T) {
	for name, prepare := range map[string]func(w *fixture){
		"401 that repeats it": func(w *fixture) { w.nodes["n0"].responds(http.StatusUnauthorized, `{"error":"not `+token+`"}`) },
		"no JSON":             func(w *fixture) { w.nodes["n0"].responds(http.StatusOK, token) },
		"no HTTP":             func(w *fixture) { w.nodes["n0"].answer = []byte(token + "\r\n\r\n") },
		"a cut call":          func(w *fixture) { w.nodes["n0"].answer = nil },
		"no k8sd":             func(w *fixture) { _ = w.nodes["n0"].listener.Close() },
		"no proxy pod":        func(w *fixture) { w.nodes["n0"].pod = "" },
		"no node":             func(w *fixture) { w.nodes["n0"].name = "n1" },
		"no kubeconfig":       func(w *fixture) { w.drop("eu-kubeconfig") },
		"no tokens":           func(w *fixture) { w.drop("eu-token") },
		"a change id that is it": func(w *fixture) {
			w.nodes["n0"].responds(http.StatusOK, `{"metadata":{"changeId":"`+token+`","status":"`+token+`","completed":true}}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, "n0")
			prepare(w)
			told := w.upgrade(w.client(defaults))
			if len(told) < 100 {
				t.Fatalf("nothing was told: %s", told)
			}
			for _, secret := range []string{token, "bearer"} {
				if strings.Contains(told, secret) {
					t.Errorf("%q is told:\n%s", secret, told)
				}
			}
		})
	}
}

// upgrade upgrades a machine of the node and returns everything that was logged, recorded or written.
func (w *fixture) upgrade(c *k8sd.Client) string {
	w.t.Helper()
	m := fakeapi.Machine("m0", "n0", "v1.33.0", map[string]string{
		protocol.OnMachine.To: "channel=x", protocol.PlanKey: `{"expectedVersion":"v1.34"}`,
	})
	api := fakeapi.New(w.t, m, fakeapi.Object(fakeapi.Kinds.Cluster, "eu"))
	api.Clock = w.clock
	upgrader := &machine.Reconciler{
		Member: api.Member(), Refresher: k8sd.Refresher{Client: c},
		Pace: &machine.Pace{Jitter: func() float64 { return 0 }},
	}
	var told strings.Builder
	logger := funcr.New(func(_, line string) { told.WriteString(line + "\n") }, funcr.Options{Verbosity: 10})
	ctx := log.IntoContext(w.t.Context(), logger)
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(m)}
	for range 6 {
		if _, err := upgrader.Reconcile(ctx, request); err != nil {
			fmt.Fprintln(&told, err)
		}
		w.clock.Step(31 * time.Minute)
	}
	fmt.Fprintln(&told, api.Get(fakeapi.Kinds.Machine, "m0").GetAnnotations(), api.NewEvents())
	return told.String()
}
