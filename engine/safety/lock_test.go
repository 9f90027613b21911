// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety_test

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var (
	now     = fakeapi.Start
	cluster = capi.Cluster{Namespace: "shop", Name: "eu", UID: "uid-eu"}
	kinds   = fakeapi.Kinds
	keys    = protocol.OnMachine
)

type fixture struct {
	safety.Lock

	t      *testing.T
	client client.WithWatch
}

func locked(t *testing.T, funcs interceptor.Funcs, data map[string]string) *fixture {
	t.Helper()
	b := fakeapi.NewBuilder().WithInterceptorFuncs(funcs)
	for _, name := range []string{"m0", "m1", "m2"} {
		m := fakeapi.Object(kinds.Machine, name)
		m.SetLabels(map[string]string{capi.ClusterNameLabel: "eu"})
		b = b.WithObjects(m)
	}
	if data != nil {
		b = b.WithObjects(&corev1.ConfigMap{
			Namespace: "shop", Name: "eu-cp-inplace-upgrade-lock", UID: "uid-lock", Data: data,
		})
	}
	c := b.Build()
	return &fixture{
		t: t, client: c,
		Member: member.Member{
			Live: c, Writer: c, Kinds: kinds, Clock: clocktesting.NewFakePassiveClock(now),
		},
	}
}

func machine(name string) capi.Machine {
	return capi.Machine{Namespace: "shop", Name: name, UID: types.UID("uid-" + name)}
}

// config returns the lock's ConfigMap, or nil if there is none.
func (f *fixture) config() *corev1.ConfigMap {
	f.t.Helper()
	config := &corev1.ConfigMap{}
	err := f.client.Get(f.t.Context(), types.NamespacedName{Namespace: "shop", Name: "eu-cp-inplace-upgrade-lock"}, config)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		f.t.Fatal(err)
	}
	return config
}

func (f *fixture) data() map[string]string {
	if c := f.config(); c != nil {
		return c.Data
	}
	return nil
}

func (f *fixture) acquire(name string) bool {
	f.t.Helper()
	held, err := f.Acquire(f.t.Context(), cluster, machine(name))
	if err != nil {
		f.t.Fatal(err)
	}
	return held
}

func (f *fixture) release(name string) {
	f.t.Helper()
	holder := holderOf(machine(name))
	if h := f.holder(); h != nil && h.Key() == holder.Key() {
		holder = *h // a lock of the providers has no UID
	}
	if err := f.Release(f.t.Context(), cluster, holder); err != nil {
		f.t.Fatal(err)
	}
}

// holder returns the holder of the lock. A malformed lock has none.
func (f *fixture) holder() *safety.LockHolder {
	f.t.Helper()
	h, err := f.Holder(f.t.Context(), cluster)
	if err != nil && !errors.Is(err, safety.ErrMalformedLock) {
		f.t.Fatal(err)
	}
	return h
}

func holderOf(m capi.Machine) safety.LockHolder {
	return safety.LockHolder{Namespace: m.Namespace, Name: m.Name, UID: m.UID}
}

func same(t *testing.T, what string, want, got any) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

// The expected values are specified in docs/development/in-place-upgrade-protocol.md (the lock).
func TestTheLockHasTheFormatOfTheProtocol(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, nil)
	same(t, "held", true, f.acquire("m0"))
	c := f.config()
	same(t, "data", map[string]string{
		"lock-information": `{"machineName":"m0","machineNamespace":"shop"}`,
	}, c.Data)
	same(t, "labels", map[string]string{"cluster.x-k8s.io/cluster-name": "eu"}, c.Labels)
	same(t, "owners", []metav1.OwnerReference{
		{APIVersion: "cluster.x-k8s.io/v1beta1", Kind: "Cluster", Name: "eu", UID: "uid-eu"},
	}, c.OwnerReferences)
	same(t, "held by another", false, f.acquire("m1"))
	same(t, "held again", true, f.acquire("m0"))
	f.release("m1")
	same(t, "a release of one that does not hold it", c.ResourceVersion, f.config().ResourceVersion)
	f.release("m0")
	same(t, "after the release", (*corev1.ConfigMap)(nil), f.config())
	f.release("m0")
}

func TestTheLockOfTheProvidersIsRespected(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, map[string]string{
		"lock-information": `{"machineName":"m2","machineNamespace":"shop"}`,
	})
	same(t, "held", false, f.acquire("m0"))
	same(t, "holder", &safety.LockHolder{Name: "m2", Namespace: "shop"}, f.holder())
}

func TestAHolderWhoseMachineIsGoneHoldsNothing(t *testing.T) {
	f := locked(t, interceptor.Funcs{}, map[string]string{"lock-information": `{"machineName":"old","machineNamespace":"shop"}`})
	same(t, "gone", true, f.holder().Gone)
	same(t, "held", true, f.acquire("m0"))
	same(t, "data", map[string]string{"lock-information": `{"machineName":"m0","machineNamespace":"shop"}`}, f.data())
}

func TestMalformedLockIsRepairedOnlyWhileNoMachineIsUpgrading(t *testing.T) {
	for name, data := range map[string]map[string]string{
		"no data": {},
		"no JSON": {"lock-information": "m0"},
		"no name": {"lock-information": `{"machineName":"","machineNamespace":"shop"}`},
	} {
		t.Run(name, func(t *testing.T) {
			f := locked(t, interceptor.Funcs{}, data)
			f.annotate("m2", map[string]string{keys.To: "channel=x"})
			_, err := f.Acquire(t.Context(), cluster, machine("m0"))
			if !errors.Is(err, safety.ErrMalformedLock) {
				t.Errorf("Acquire while a machine is in flight: %v", err)
			}
			if _, err := f.Holder(t.Context(), cluster); !errors.Is(err, safety.ErrMalformedLock) {
				t.Errorf("Holder: %v", err)
			}
			f.release("m0")
			same(t, "data", len(data), len(f.data()))
			f.annotate("m2", nil)
			if _, err = f.Acquire(t.Context(), cluster, machine("m0")); !errors.Is(err, member.ErrStale) {
				t.Errorf("Acquire when nothing is in flight: %v", err)
			}
			same(t, "held at the second look", true, f.acquire("m0"))
		})
	}
}

func (f *fixture) annotate(name string, annotations map[string]string) {
	f.t.Helper()
	m := capi.Object(kinds.Machine)
	if err := f.client.Get(f.t.Context(), machine(name).Key(), m); err != nil {
		f.t.Fatal(err)
	}
	m.SetAnnotations(annotations)
	if err := f.client.Update(f.t.Context(), m); err != nil {
		f.t.Fatal(err)
	}
}

// A lock that has changed since it was read is not released.
func TestALockThatHasChangedSinceItWasReadIsLeftAlone(t *testing.T) {
	var f *fixture
	raced := false
	f = locked(t, interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			if !raced {
				raced = true
				config := f.config()
				config.Data["lock-information"] = `{"machineName":"m1","machineNamespace":"shop"}`
				if err := c.Update(ctx, config); err != nil {
					t.Fatal(err)
				}
			}
			return c.Delete(ctx, o, opts...)
		},
	}, nil)
	f.acquire("m0")
	if err := f.Release(t.Context(), cluster, holderOf(machine("m0"))); !errors.Is(err, member.ErrStale) {
		t.Errorf("Release: %v", err)
	}
	same(t, "data", map[string]string{"lock-information": `{"machineName":"m1","machineNamespace":"shop"}`}, f.data())
}
