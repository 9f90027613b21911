// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const held0 = `{"machineName":"m0","machineNamespace":"shop"}`

// In contrast, the providers never recover from such a lock.
func TestALockThatCannotBeReadIsNamedAndRepairedInOneWrite(t *testing.T) {
	for name, c := range map[string]struct {
		data  map[string]string
		owner types.UID
		text  string
	}{
		"data: {}": {data: map[string]string{}, text: "no machine name"},
		"half a record": {
			data: map[string]string{"lock-information": "{"}, text: "unexpected EOF",
		},
		"the lock of a cluster that was there before": {
			data: map[string]string{"lock-information": held0}, owner: "uid-before",
			text: "it belongs to a cluster eu with UID uid-before, not uid-eu",
		},
	} {
		t.Run(name, func(t *testing.T) {
			writes := 0
			f := locked(t, counting(&writes), c.data)
			f.setOwner(c.owner)
			writes = 0
			f.annotate("m1", map[string]string{keys.To: "channel=x"})
			writes = 0 // do not count the test's own writes
			for range 20 {
				_, err := f.Acquire(t.Context(), cluster, machine("m2"))
				if !errors.Is(err, safety.ErrMalformedLock) || !strings.Contains(err.Error(), "shop/eu-cp-inplace-upgrade-lock") ||
					!strings.Contains(err.Error(), c.text) || !strings.Contains(err.Error(), "machine m1") {
					t.Fatalf("Acquire while m1 is in flight: %v", err)
				}
			}
			same(t, "writes while m1 is in flight", 0, writes)
			f.annotate("m1", nil)
			writes = 0
			if _, err := f.Acquire(t.Context(), cluster, machine("m2")); !errors.Is(err, member.ErrStale) {
				t.Fatalf("Acquire when nothing is in flight: %v", err)
			}
			same(t, "held at the second look", true, f.acquire("m2"))
			same(t, "one removal and one creation", 2, writes)
			same(t, "owner", types.UID("uid-eu"), f.config().OwnerReferences[0].UID)
		})
	}
}

func counting(writes *int) interceptor.Funcs {
	return interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			*writes++
			return c.Create(ctx, o, opts...)
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
			*writes++
			return c.Update(ctx, o, opts...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			*writes++
			return c.Delete(ctx, o, opts...)
		},
	}
}

// setOwner sets the cluster that owns the lock.
func (f *fixture) setOwner(cluster types.UID) {
	f.t.Helper()
	if cluster == "" {
		return
	}
	config := f.config()
	config.OwnerReferences = []metav1.OwnerReference{
		{APIVersion: "cluster.x-k8s.io/v1beta1", Kind: "Cluster", Name: "eu", UID: cluster},
	}
	if err := f.client.Update(f.t.Context(), config); err != nil {
		f.t.Fatal(err)
	}
}

func TestLockWithAdditionalOwnersIsNotTreatedAsForeign(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, map[string]string{"lock-information": held0})
	config := f.config()
	config.OwnerReferences = []metav1.OwnerReference{
		{APIVersion: "v1", Kind: "ConfigMap", Name: "eu", UID: "another"},
		{APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Cluster", Name: "eu", UID: "uid-eu"},
	}
	if err := f.client.Update(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	same(t, "held by m1", false, f.acquire("m1"))
	same(t, "held by m0", true, f.acquire("m0"))
}

func TestTheLockOfADeletedMachineIsFreeOnceTheMachineIsGone(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, nil)
	f.acquire("m0")
	f.change("m0", func(m client.Object) { m.SetFinalizers([]string{"test/keep"}) })
	if err := f.client.Delete(t.Context(), fakeapi.Object(kinds.Machine, "m0")); err != nil {
		t.Fatal(err)
	}
	same(t, "gone while it is being deleted", false, f.holder().Gone)
	f.change("m0", func(m client.Object) { m.SetFinalizers(nil) })
	same(t, "gone when it is deleted", true, f.holder().Gone)
	same(t, "held by another", true, f.acquire("m1"))
	same(t, "holder", "m1", f.holder().Name)
}

// recreate replaces a Machine with one of the same name.
func (f *fixture) recreate(next capi.Machine) {
	f.t.Helper()
	m := fakeapi.Object(kinds.Machine, next.Name)
	m.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"})
	m.SetUID(next.UID)
	same(f.t, "error", nil, f.client.Delete(f.t.Context(), m))
	same(f.t, "error", nil, f.client.Create(f.t.Context(), m))
}

func (f *fixture) change(name string, change func(m client.Object)) {
	f.t.Helper()
	m := capi.Object(kinds.Machine)
	if err := f.client.Get(f.t.Context(), machine(name).Key(), m); err != nil {
		f.t.Fatal(err)
	}
	change(m)
	if err := f.client.Update(f.t.Context(), m); err != nil {
		f.t.Fatal(err)
	}
}

func TestAMachineThatWasReplacedUnderItsNameHoldsNothing(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, nil)
	f.acquire("m0")
	before, after := machine("m0"), machine("m0")
	after.UID = "uid-after"
	f.recreate(after)
	same(t, "the one before is gone", true, f.holder().Gone)
	same(t, "held by another", true, f.acquire("m1"))
	f.release("m1")
	held, err := f.Acquire(t.Context(), cluster, after)
	same(t, "error", nil, err)
	same(t, "held by the one that is there", true, held)
	held, err = f.Acquire(t.Context(), cluster, before)
	same(t, "error", nil, err)
	same(t, "held by the one before", false, held)
}

// A decision about the old holder must not affect the new machine with the same name.
func TestReleaseForAReplacedMachineKeepsTheLockOfItsSuccessor(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, nil)
	f.acquire("m0")
	before, after := machine("m0"), machine("m0")
	after.UID = "uid-after"
	f.recreate(after)
	held, err := f.Acquire(t.Context(), cluster, after)
	same(t, "error", nil, err)
	same(t, "held by the one that is there", true, held)
	for _, old := range []safety.LockHolder{holderOf(before), {Namespace: "shop", Name: "m0"}} {
		same(t, "error", nil, f.Release(t.Context(), cluster, old))
		same(t, "holder", &safety.LockHolder{Namespace: "shop", Name: "m0", UID: after.UID}, f.holder())
	}
	same(t, "error", nil, f.Release(t.Context(), cluster, holderOf(after)))
	same(t, "lock", map[string]string(nil), f.data())
}

func TestTheUIDOfTheHolderIsInAnAnnotation(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, nil)
	f.acquire("m0")
	config := f.config()
	same(t, "annotations", map[string]string{"windlass.dev/lock-machine": "m0/uid-m0"}, config.Annotations)
	same(t, "data", map[string]string{"lock-information": held0}, config.Data)
	// Somebody changes the holder but not the annotation. The UID is then ignored.
	config.Data["lock-information"] = `{"machineName":"m1","machineNamespace":"shop"}`
	if err := f.client.Update(t.Context(), config); err != nil {
		t.Fatal(err)
	}
	same(t, "holder", &safety.LockHolder{Name: "m1", Namespace: "shop"}, f.holder())
}

// FuzzLock checks that no content of a lock makes the engine panic, lets a second machine in, or is never repaired.
func FuzzLock(f *testing.F) {
	for _, seed := range []string{
		"", "{", "{}", "null", "[]", "[" + held0 + "]", held0, held0 + held0, `{"machineName":"gone"}`, `{"machineName":"m0"}`,
		`{"machineName":1}`, `{"MACHINENAME":"m0"}`, "\xff",
	} {
		for _, mark := range []string{"", "m0/uid-m0", "m0/other"} {
			f.Add(seed, mark)
		}
	}
	f.Fuzz(func(t *testing.T, text, mark string) {
		l := locked(t, interceptor.Funcs{}, map[string]string{protocol.LockDataKey: text})
		config := l.config()
		config.Annotations = map[string]string{safety.LockMachineKey: mark}
		if err := l.client.Update(t.Context(), config); err != nil {
			t.Fatal(err)
		}
		_, err := l.Acquire(t.Context(), cluster, machine("m0"))
		switch {
		case errors.Is(err, member.ErrStale): // repaired
			same(t, "the lock after its repair", (*corev1.ConfigMap)(nil), l.config())
		case err != nil:
			t.Fatalf("Acquire: %v", err)
		}
		held := 0
		for _, name := range []string{"m0", "m1", "m2"} {
			if l.acquire(name) {
				held++
			}
		}
		same(t, "machines that hold it", 1, held)
		for _, name := range []string{"m0", "m1", "m2"} {
			l.release(name)
		}
		same(t, "the lock at the end", (*corev1.ConfigMap)(nil), l.config())
	})
}
