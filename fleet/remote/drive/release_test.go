// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"errors"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

const wanted = "channel=1.33/stable"

func with(parts ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, m := range parts {
		maps.Copy(all, m)
	}
	return all
}

// The target is removed, not set to empty, and the annotations of our own engine stay.
func TestRetireIsOnePatch(t *testing.T) {
	own, provider := protocol.Own, protocol.Provider
	stays := with(foreign, map[string]string{own.To: wanted, own.Release: "channel=1.32/stable"})
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp", stays, map[string]string{
		provider.To: "", provider.Status: protocol.StatusFailed, provider.Release: "channel=1.31/stable",
	}))
	retire := func() error { return w.member.Retire(t.Context(), w.cluster(), w.owner(cp, "eu-1-cp")) }
	if err := retire(); err != nil {
		t.Fatal(err)
	}
	if err := retire(); err != nil || len(w.Writes) != 1 {
		t.Errorf("%v, %d writes", err, len(w.Writes))
	}
	if diff := cmp.Diff(stays, w.annotations(cp, "eu-1-cp")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	t.Run("ReturnRelease restores the release", func(t *testing.T) {
		err := w.member.ReturnRelease(t.Context(), w.cluster(), w.owner(cp, "eu-1-cp"), "channel=1.31/stable")
		if err != nil {
			t.Fatal(err)
		}
		want := with(stays, map[string]string{provider.Release: "channel=1.31/stable"})
		if diff := cmp.Diff(want, w.annotations(cp, "eu-1-cp")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestReleasesAreRemovedFromTheNodeGroupFirst(t *testing.T) {
	done := with(foreign, map[string]string{keys.Status: protocol.StatusDone})
	fresh := func(marks ...map[string]string) *fixture {
		return newFixture(t,
			object(kinds.Cluster, "eu-1", marks...), object(cp, "eu-1-cp", done, map[string]string{protocol.Own.Release: wanted}),
			object(kinds.Machine, "m", done, map[string]string{keys.Release: wanted, protocol.InstalledKey: protocol.Installed{Target: wanted}.Format()}),
		)
	}
	do := func(w *fixture) error {
		return w.member.ClearReleases(t.Context(), w.cluster(), w.owner(cp, "eu-1-cp"), []capi.Machine{w.machine("m")})
	}
	w := fresh(ours())
	if err := errors.Join(do(w), do(w)); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{cp.Kind + "/eu-1-cp", "Machine/m"}, w.objects()); diff != "" {
		t.Errorf("writes (-want +got):\n%s", diff)
	}
	got := []map[string]string{w.annotations(cp, "eu-1-cp"), w.annotations(kinds.Machine, "m")}
	if diff := cmp.Diff([]map[string]string{done, foreign}, got); diff != "" {
		t.Errorf("annotations of the node group and the machine (-want +got):\n%s", diff)
	}
	if w := fresh(); !errors.Is(do(w), drive.ErrClaimLost) || len(w.Writes) != 0 {
		t.Errorf("without the claim: %+v", w.Writes)
	}
}
