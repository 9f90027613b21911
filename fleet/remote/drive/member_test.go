// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"context"
	"errors"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// granted are our annotations on a node group.
var granted = map[string]string{
	keys.To: "channel=1.33/stable", protocol.PlanKey: `{"expectedVersion":"v1.33.9"}`, protocol.HolderKey: "hub-1/cu-1",
}

// failed are the annotations of a machine that has no attempts left.
var failed = map[string]string{
	keys.Status: protocol.StatusFailed, keys.ChangeID: "7", keys.LastFailed: "Mon, 30 Nov 2026 01:00:00 +0000",
	protocol.PlanKey: "{}", protocol.HolderKey: "hub-1/cu-1", protocol.AttemptKey: `{"target":"x","count":3}`,
}

// mayRun are the annotations of a machine that a provider may still be refreshing.
var mayRun = map[string]string{protocol.Provider.ChangeID: "8", "windlass.dev/provider-request": `{"target":"x"}`}

var permission = map[string]string{protocol.StartBeforeKey: "2026-11-30T01:00:00Z"}

// writes are all writes that need the claim.
var writes = map[string]func(context.Context, *fixture) error{
	"SetPermission": func(ctx context.Context, w *fixture) error {
		return w.member.SetPermission(ctx, w.cluster(), now)
	},
	"Grant": func(ctx context.Context, w *fixture) error {
		return w.member.Grant(ctx, w.cluster(), w.owner(kinds.MachineDeployment, "eu-1-md"))
	},
	"Withdraw": func(ctx context.Context, w *fixture) error {
		return w.member.Withdraw(ctx, w.cluster(), w.owner(cp, "eu-1-cp"))
	},
	"Settle": func(ctx context.Context, w *fixture) error {
		return w.member.Settle(ctx, w.cluster(), []drive.NodeGroup{w.owner(cp, "eu-1-cp")},
			[]capi.Machine{w.machine("eu-1-md-a")})
	},
}

// inProgress is a cluster in the middle of an upgrade, with a claim.
func inProgress(t *testing.T, claim map[string]string) *fixture {
	return newFixture(t,
		object(kinds.Cluster, "eu-1", claim, permission), object(cp, "eu-1-cp", granted),
		object(kinds.MachineDeployment, "eu-1-md"), object(kinds.Machine, "eu-1-md-a", failed),
	)
}

// The claim is read again before every write after the first (invariant "One claim").
func TestNoWriteWithoutTheClaim(t *testing.T) {
	claims := map[string]map[string]string{"vanished": nil, "of another object": claim("hub-1", "cu-1", "before")}
	for name, c := range otherClaims {
		claims[name] = c.claim
	}
	for write, do := range writes {
		for name, c := range claims {
			t.Run(write+" under a claim "+name, func(t *testing.T) {
				w := inProgress(t, c)
				if err := do(t.Context(), w); err == nil {
					t.Error("it was not refused")
				}
				if len(w.Writes) != 0 {
					t.Errorf("written: %+v", w.Writes)
				}
			})
		}
	}
}

func TestErrClaimLost(t *testing.T) {
	for name, c := range map[string]map[string]string{"vanished": nil, "foreign": claim("hub-2", "x", "uid-eu-1")} {
		for write, do := range writes {
			if err := do(t.Context(), inProgress(t, c)); !errors.Is(err, drive.ErrClaimLost) {
				t.Errorf("%s, %s: %v", write, name, err)
			}
		}
	}
}

func TestAHubThatMayNotLeadWritesNothing(t *testing.T) {
	all := maps.Clone(writes)
	all["ReleaseClaim"] = func(ctx context.Context, w *fixture) error {
		return w.member.ReleaseClaim(ctx, w.cluster())
	}
	all["TakeClaim"] = func(ctx context.Context, w *fixture) error {
		seen := w.cluster()
		w.member.Holder.UID = "cu-7"
		w.Change(kinds.Cluster, "eu-1", func(o *unstructured.Unstructured) { o.SetAnnotations(nil) })
		return w.member.TakeClaim(ctx, seen, now)
	}
	for name, do := range all {
		t.Run(name, func(t *testing.T) {
			w := inProgress(t, ours())
			w.gate = errNotLeading
			if err := do(t.Context(), w); !errors.Is(err, errNotLeading) || len(w.Writes) != 0 {
				t.Errorf("%v, %+v", err, w.Writes)
			}
			w.gate = nil
			if err := do(t.Context(), w); err != nil || len(w.Writes) == 0 {
				t.Errorf("with the gate open: %v, %+v", err, w.Writes)
			}
		})
	}
}

// A cluster with a new UID is a different cluster (invariant "Identity").
func TestARecreatedClusterIsStale(t *testing.T) {
	w := inProgress(t, ours())
	seen := w.cluster()
	seen.UID = "uid-of-before"
	o := w.owner(cp, "eu-1-cp")
	for name, err := range map[string]error{
		"TakeClaim":     w.member.TakeClaim(t.Context(), seen, now),
		"SetPermission": w.member.SetPermission(t.Context(), seen, now),
		"Grant":         w.member.Grant(t.Context(), seen, o),
		"Withdraw":      w.member.Withdraw(t.Context(), seen, o),
		"Settle":        w.member.Settle(t.Context(), seen, nil, nil),
		"ReleaseClaim":  w.member.ReleaseClaim(t.Context(), seen),
	} {
		if !errors.Is(err, drive.ErrStale) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if len(w.Writes) != 0 {
		t.Errorf("written: %+v", w.Writes)
	}
}

// The patch contains the uid and resourceVersion that the decision was based on.
func TestGrantIsOnePatch(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp", foreign))
	o := w.owner(cp, "eu-1-cp")
	if err := w.member.Grant(t.Context(), w.cluster(), o); err != nil {
		t.Fatal(err)
	}
	want := []fakeapi.Write{{
		Object: "CK8sControlPlane/eu-1-cp", Type: types.MergePatchType, Manager: "windlass-hub",
		Metadata: map[string]any{
			"uid": "uid-eu-1-cp", "resourceVersion": o.ResourceVersion,
			"annotations": map[string]any{
				keys.To: "channel=1.33/stable", protocol.PlanKey: `{"expectedVersion":"v1.33.9"}`,
				protocol.HolderKey: "hub-1/cu-1",
			},
		},
	}}
	if diff := cmp.Diff(want, w.Writes); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	stands := maps.Clone(granted)
	maps.Copy(stands, foreign)
	if diff := cmp.Diff(stands, w.annotations(cp, "eu-1-cp")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAWriteToAChangedObjectIsStale(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp"))
	o := w.owner(cp, "eu-1-cp")
	changed := w.Get(cp, "eu-1-cp")
	changed.SetAnnotations(foreign)
	if err := w.Client.Update(t.Context(), changed); err != nil {
		t.Fatal(err)
	}
	if err := w.member.Grant(t.Context(), w.cluster(), o); !errors.Is(err, drive.ErrStale) {
		t.Errorf("of a changed owner: %v", err)
	}
	if diff := cmp.Diff(foreign, w.annotations(cp, "eu-1-cp")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if err := w.Client.Delete(t.Context(), changed); err != nil {
		t.Fatal(err)
	}
	if err := w.member.Grant(t.Context(), w.cluster(), o); !errors.Is(err, drive.ErrStale) {
		t.Errorf("of an owner that is gone: %v", err)
	}
}

func TestOnlyChangesAreWritten(t *testing.T) {
	for name, do := range writes {
		t.Run(name, func(t *testing.T) {
			w := inProgress(t, ours())
			if err := do(t.Context(), w); err != nil || len(w.Writes) == 0 {
				t.Fatalf("%v, %+v", err, w.Writes)
			}
			w.Writes = nil
			if err := do(t.Context(), w); err != nil || len(w.Writes) != 0 {
				t.Errorf("the second time: %v, %+v", err, w.Writes)
			}
		})
	}
	t.Run("a new target omits the unchanged plan", func(t *testing.T) {
		w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp", granted))
		o := w.owner(cp, "eu-1-cp")
		o.Target = "channel=1.34/stable"
		if err := w.member.Grant(t.Context(), w.cluster(), o); err != nil {
			t.Fatal(err)
		}
		want := map[string]any{keys.To: "channel=1.34/stable"}
		if diff := cmp.Diff(want, w.Writes[0].Metadata["annotations"]); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestWithdrawRemovesTheTargetAndKeepsTheRelease(t *testing.T) {
	release := map[string]string{keys.Release: "channel=1.32/stable"}
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()),
		object(cp, "eu-1-cp", granted, release, foreign, map[string]string{keys.Status: protocol.StatusInProgress}))
	if err := w.member.Withdraw(t.Context(), w.cluster(), w.owner(cp, "eu-1-cp")); err != nil {
		t.Fatal(err)
	}
	maps.Copy(release, foreign)
	if diff := cmp.Diff(release, w.annotations(cp, "eu-1-cp")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestSetPermissionWritesUTC(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()))
	if err := w.member.SetPermission(t.Context(), w.cluster(), now); err != nil {
		t.Fatal(err)
	}
	if got := w.annotations(kinds.Cluster, "eu-1")[protocol.StartBeforeKey]; got != "2026-11-30T02:00:00Z" {
		t.Errorf("it is %q", got)
	}
}

func TestAPermissionIsWrittenDespiteAnOutdatedCacheButNotWithoutTheClaim(t *testing.T) {
	for name, c := range map[string]struct {
		live map[string]string
		want error
	}{"the claim is still ours": {ours(), nil}, "the claim was removed": {nil, drive.ErrClaimLost}} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, object(kinds.Cluster, "eu-1", c.live))
			seen := w.cluster()
			seen.Annotations, seen.ResourceVersion = ours(), "12345678"
			err := w.member.SetPermission(t.Context(), seen, now)
			if _, written := w.annotations(kinds.Cluster, "eu-1")[protocol.StartBeforeKey]; !errors.Is(err, c.want) || written != (c.want == nil) {
				t.Errorf("written: %t, %v", written, err)
			}
		})
	}
}

// endedUpgrade is a cluster at the end of an upgrade. Some node groups and machines have our annotations.
func endedUpgrade(t *testing.T) *fixture {
	release := map[string]string{keys.Release: "channel=1.33/stable", keys.Status: protocol.StatusDone}
	return newFixture(t,
		object(kinds.Cluster, "eu-1", ours(), permission, foreign),
		object(cp, "eu-1-cp", granted, release, foreign),
		object(kinds.MachineDeployment, "eu-1-md", map[string]string{keys.To: "channel=9/edge"}, foreign),
		object(kinds.Machine, "eu-1-cp-a", release, foreign, map[string]string{protocol.HolderKey: "hub-1/cu-1"}),
		object(kinds.Machine, "eu-1-md-a", failed, foreign, mayRun),
		object(kinds.Machine, "eu-1-md-b", release, foreign),
	)
}

func settle(ctx context.Context, w *fixture) error {
	return w.member.Settle(ctx, w.cluster(),
		[]drive.NodeGroup{w.owner(cp, "eu-1-cp"), w.owner(kinds.MachineDeployment, "eu-1-md")},
		[]capi.Machine{w.machine("eu-1-cp-a"), w.machine("eu-1-md-a"), w.machine("eu-1-md-b")})
}

// Node groups are cleaned up first, then machines, then the permission (invariant "Nothing is left behind").
func TestSettleRemovesOnlyOurAnnotations(t *testing.T) {
	w := endedUpgrade(t)
	if err := settle(t.Context(), w); err != nil {
		t.Fatal(err)
	}
	order := []string{"CK8sControlPlane/eu-1-cp", "Machine/eu-1-cp-a", "Machine/eu-1-md-a", "Cluster/eu-1"}
	if diff := cmp.Diff(order, w.objects()); diff != "" {
		t.Errorf("order (-want +got):\n%s", diff)
	}
	release := map[string]string{keys.Release: "channel=1.33/stable", keys.Status: protocol.StatusDone}
	with := func(more map[string]string) map[string]string {
		all := maps.Clone(foreign)
		maps.Copy(all, more)
		return all
	}
	want := map[string]map[string]string{
		"Cluster/eu-1": with(ours()), "CK8sControlPlane/eu-1-cp": with(release),
		"MachineDeployment/eu-1-md": with(map[string]string{keys.To: "channel=9/edge"}),
		"Machine/eu-1-cp-a":         with(release), "Machine/eu-1-md-a": with(mayRun), "Machine/eu-1-md-b": with(release),
	}
	got := map[string]map[string]string{
		"Cluster/eu-1":              w.annotations(kinds.Cluster, "eu-1"),
		"CK8sControlPlane/eu-1-cp":  w.annotations(cp, "eu-1-cp"),
		"MachineDeployment/eu-1-md": w.annotations(kinds.MachineDeployment, "eu-1-md"),
		"Machine/eu-1-cp-a":         w.annotations(kinds.Machine, "eu-1-cp-a"),
		"Machine/eu-1-md-a":         w.annotations(kinds.Machine, "eu-1-md-a"),
		"Machine/eu-1-md-b":         w.annotations(kinds.Machine, "eu-1-md-b"),
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// While a node group has our target, the engine would annotate the machine again.
func TestSettleStopsIfANodeGroupCannotBePatched(t *testing.T) {
	w := endedUpgrade(t)
	w.once(func() {
		w.Annotate(cp, "eu-1-cp", map[string]string{"changed": "meanwhile"})
	})
	if err := settle(t.Context(), w); !errors.Is(err, drive.ErrStale) {
		t.Errorf("it gave %v", err)
	}
	if diff := cmp.Diff([]string{"CK8sControlPlane/eu-1-cp"}, w.objects()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	w.Writes = nil
	if err := settle(t.Context(), w); err != nil || len(w.Writes) != 4 {
		t.Errorf("looking again: %v, %v", err, w.objects())
	}
}

func TestHasLeftovers(t *testing.T) {
	cases := map[string]struct {
		annotations map[string]string
		want        bool
	}{
		"none":                               {nil, false},
		"foreign ones":                       {foreign, false},
		"a release and a last status":        {map[string]string{keys.Release: "x", keys.Status: protocol.StatusDone}, false},
		"a failed status":                    {map[string]string{keys.Status: protocol.StatusFailed}, true},
		"a target":                           {map[string]string{keys.To: ""}, true},
		"a change id":                        {map[string]string{keys.ChangeID: ""}, true},
		"an earlier failure":                 {map[string]string{keys.LastFailed: "x"}, true},
		"our record of attempts":             {map[string]string{protocol.AttemptKey: "{}"}, true},
		"our plan":                           {map[string]string{protocol.PlanKey: "{}"}, true},
		"our holder":                         {map[string]string{protocol.HolderKey: "hub-1/cu-1"}, true},
		"our skip-remediation":               {map[string]string{protocol.SkipRemediationKey: "set"}, true},
		"a user's skip-remediation":          {map[string]string{capi.SkipRemediationAnnotation: ""}, false},
		"the engine's request to a provider": {mayRun, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			machine := capi.Machine{Annotations: c.annotations}
			if got := drive.HasLeftovers(machine); got != c.want {
				t.Errorf("it has leftovers: %t", got)
			}
		})
	}
}

// A value that a user has set is kept.
func TestSettleRemovesOnlyOurSkipRemediation(t *testing.T) {
	for value, want := range map[string]bool{"": false, "by hand": true} {
		w := endedUpgrade(t)
		w.Annotate(kinds.Machine, "eu-1-md-a", map[string]string{
			protocol.SkipRemediationKey: protocol.SkipRemediationSet, capi.SkipRemediationAnnotation: value,
		})
		if err := settle(t.Context(), w); err != nil {
			t.Fatal(err)
		}
		after := w.annotations(kinds.Machine, "eu-1-md-a")
		if _, stays := after[capi.SkipRemediationAnnotation]; stays != want {
			t.Errorf("of value %q it stays: %t", value, stays)
		}
		if _, stays := after[protocol.SkipRemediationKey]; stays {
			t.Errorf("of value %q ours stays", value)
		}
	}
}
