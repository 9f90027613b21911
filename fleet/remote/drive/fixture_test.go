// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var (
	now  = time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)
	keys = protocol.OnMachine
	cp   = fakeapi.ControlPlane

	kinds  = fakeapi.Kinds
	object = fakeapi.Object
	us     = drive.Holder{Hub: "hub-1", Rollout: types.NamespacedName{Namespace: "fleet", Name: "k8s-x"}, UID: "cu-1"}
)

// errNotLeading is the error of MayWrite when the hub may no longer be the leader.
var errNotLeading = errors.New("the lease is old")

// fixture is a management cluster, and the hub that writes to it.
type fixture struct {
	*fakeapi.Server

	member drive.Member
	gate   error
}

func newFixture(t *testing.T, objects ...client.Object) *fixture {
	t.Helper()
	w := &fixture{Server: fakeapi.New(t, objects...)}
	w.member = drive.Member{
		Client: w.Controller, Live: w.Controller, Kinds: kinds, Holder: us,
		MayWrite: func() error { return w.gate },
	}
	return w
}

// once runs a concurrent write just before the next write.
func (w *fixture) once(other func()) {
	w.AtWrite = func() error {
		w.AtWrite = func() error { return nil }
		other()
		return nil
	}
}

// objects are the names of the objects that were written, in order.
func (w *fixture) objects() []string {
	var names []string
	for _, sent := range w.Writes {
		names = append(names, sent.Object)
	}
	return names
}

// annotations are the current annotations of an object.
func (w *fixture) annotations(gvk schema.GroupVersionKind, name string) map[string]string {
	return w.Get(gvk, name).GetAnnotations()
}

func (w *fixture) cluster() capi.Cluster {
	return capi.ParseCluster(w.Get(kinds.Cluster, "eu-1"))
}

func (w *fixture) owner(gvk schema.GroupVersionKind, name string) drive.NodeGroup {
	return drive.NodeGroup{
		Meta: capi.ParseControlPlane(w.Get(gvk, name)).Meta, GVK: gvk, Target: "channel=1.33/stable",
		Plan: protocol.Plan{ExpectedVersion: "v1.33.9"},
	}
}

func (w *fixture) machine(name string) capi.Machine {
	return capi.ParseMachine(w.Get(kinds.Machine, name))
}

// foreign are annotations of others on the same objects.
var foreign = map[string]string{"example.com/team": "shop", "windlass.devious/plan": "theirs"}

// claim is the annotation of a claim.
func claim(hub, uid, cluster string) map[string]string {
	return map[string]string{drive.ClaimKey: `{"v":1,"hub":"` + hub + `","rollout":"fleet/k8s-x","uid":"` + uid +
		`","cluster":"` + cluster + `","since":"2026-11-30T01:00:00Z"}`}
}

func ours() map[string]string { return claim("hub-1", "cu-1", "uid-eu-1") }
