// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

const v4, v9, v10 = "v1.33.4", "v1.33.9", "v1.33.10"

// history applies events to a cluster with one pool, and reconciles after each.
type history struct {
	RevertInput

	now time.Time
}

type event func(*history)

func pool(version, image string) Object {
	return Object{
		Kind: "MachineDeployment", Name: "eu-md", UID: "1", Version: version, Pool: "md",
		Values: []Value{{Field: TemplateField, Value: "eu-" + image}, {Field: "image", Value: image}},
	}
}

func writes(version, image string) event {
	return func(h *history) {
		h.Objects[0].Version = version
		h.Objects[0].Values = pool(version, image).Values
	}
}

func upgrades(version, image string, edits ...func(*fleetv1.ClusterUpgrade)) event {
	return func(h *history) {
		cu := &fleetv1.ClusterUpgrade{
			Spec: fleetv1.ClusterUpgradeSpec{
				ClusterAPI: &fleetv1.ClusterAPITarget{}, Artifact: version + " " + image,
				Owners:    []fleetv1.UpgradeOwner{{Kind: "MachineDeployment", Name: "eu-md", Version: version, PreviousTemplate: h.Objects[0].Values[0].Value}},
				Variables: []fleetv1.VariableChange{{Name: "image", From: h.Objects[0].Values[1].Value, To: image}},
			},
			Status: fleetv1.ClusterUpgradeStatus{
				Phase: fleetv1.UpgradeSucceeded, Reason: policy.ReasonProven, StartedAt: new(metav1.NewTime(h.now)), EndedAt: new(metav1.NewTime(h.now)),
				Owners: []fleetv1.OwnerProgress{{Write: &fleetv1.WriteStatus{State: "Applied"}}},
			},
		}
		for _, edit := range edits {
			edit(cu)
		}
		h.Upgrades = append(h.Upgrades, cu)
		writes(version, image)(h)
	}
}

func failed(cu *fleetv1.ClusterUpgrade)   { cu.Status.Phase = fleetv1.UpgradeFailed }
func rollback(cu *fleetv1.ClusterUpgrade) { cu.Spec.Restores = true }

func byName(cu *fleetv1.ClusterUpgrade) {
	cu.Spec.ClusterAPI.Templates.Workers = "eu-" + cu.Spec.Variables[0].To
	cu.Spec.Variables = nil
}

func inGit(cu *fleetv1.ClusterUpgrade) {
	cu.Spec.Repository = &fleetv1.UpgradeRepository{}
	cu.Status.Commit = &fleetv1.CommitStatus{Markers: []fleetv1.MarkerChange{{From: cu.Spec.Variables[0].From, To: cu.Spec.Variables[0].To}}}
	cu.Spec.Variables = nil
}

func allows(version string) event {
	return func(h *history) {
		h.Objects[0].Annotations = map[string]string{fleetv1.AllowVersionAnnotation: version}
	}
}

func unseen(events ...event) event {
	return func(h *history) {
		for _, e := range events {
			e(h)
		}
	}
}

func TestNextTellsARevertFromOtherChanges(t *testing.T) {
	patch, original := upgrades(v9, "B"), writes(v4, "A")
	prunes := func(h *history) { h.Upgrades = nil }
	for name, c := range map[string]struct {
		events []event
		want   string
	}{
		"an upgrade":                      {[]event{patch}, ""},
		"a failed upgrade is undone":      {[]event{upgrades(v9, "B", failed), original}, ""},
		"the original file":               {[]event{patch, original}, "Reverted 1"},
		"only the version":                {[]event{patch, writes(v4, "B")}, "Reverted 1"},
		"only the image":                  {[]event{upgrades(v4, "B"), original}, "Reverted 1"},
		"a named template":                {[]event{upgrades(v4, "B", byName), original}, "Reverted 1"},
		"an image in Git":                 {[]event{upgrades(v4, "B", inGit), original}, "Reverted 1"},
		"before the hub has recorded it":  {[]event{unseen(patch, original)}, "Reverted 1"},
		"the first image of a pruned one": {[]event{upgrades(v4, "B"), prunes, upgrades(v4, "C"), prunes, original}, "Reverted 1"},
		"the owner's upgrade":             {[]event{patch, writes(v10, "C")}, ""},
		"the owner's new image":           {[]event{patch, writes(v9, "C")}, ""},
		"a new pool with the same name":   {[]event{patch, unseen(original, func(h *history) { h.Objects[0].UID = "2" })}, ""},
		"during another upgrade":          {[]event{patch, unseen(original, func(h *history) { h.Claimed = true })}, ""},
		"a rollback":                      {[]event{patch, upgrades(v4, "A", rollback)}, ""},
		"a failed rollback":               {[]event{patch, upgrades(v4, "A", rollback, failed)}, ""},
		"an abort":                        {[]event{patch, upgrades(v10, "C", failed), upgrades(v9, "B", rollback)}, ""},
		"the original after a rollback":   {[]event{upgrades(v4, "B"), upgrades(v4, "C"), upgrades(v4, "B", rollback), original}, "Reverted 1"},
		"a release with the first image":  {[]event{upgrades(v4, "B"), upgrades(v4, "A", failed)}, ""},
		"an overruled write":              {[]event{patch, allows(v4), original, allows("")}, "Intended 0"},
		"an annotation for another one":   {[]event{patch, allows("v1.33.5"), original}, "Reverted 1"},
		"further back than was allowed":   {[]event{patch, allows("v1.33.5"), writes("v1.33.5", "B"), original}, "Reverted 1"},
		"the catch-up":                    {[]event{patch, original, patch}, "Restored 1"},
		"the catch-up by commit":          {[]event{upgrades(v9, "B", inGit), original, upgrades(v9, "B", inGit)}, ""},
		"the owner corrects it":           {[]event{patch, original, writes(v9, "B")}, ""},
		"a second revert":                 {[]event{patch, original, patch, original}, "Reverted 2"},
		"a second revert at once":         {[]event{patch, original, unseen(patch, original)}, "Reverted 2"},
		"the next release":                {[]event{patch, original, patch, original, upgrades(v10, "C")}, ""},
		"a revert of the next release":    {[]event{patch, original, patch, original, upgrades(v10, "C"), original}, "Reverted 1"},
	} {
		h := &history{Objects: []Object{pool(v4, "A")}, now: time.Date(2026, 9, 1, 0, 0, 0, 0, time.UTC)}
		for _, e := range c.events {
			e(h)
			for range 2 {
				h.now = h.now.Add(time.Minute)
				h.Last, _ = NextVerified(h.RevertInput, h.now)
			}
			h.now = h.now.Add(time.Hour)
		}
		got := ""
		if h.Last != nil && h.Last.Revert != nil {
			got = fmt.Sprint(h.Last.Revert.State, " ", h.Last.Reverts)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestCatchUpLeavesAClusterAlone(t *testing.T) {
	for name, c := range map[string]struct {
		state                           fleetv1.RevertState
		reverts                         int32
		continuous, declared, committed bool
		want                            bool
	}{
		"one revert":                   {state: fleetv1.RevertReverted, reverts: 1},
		"two reverts":                  {state: fleetv1.RevertReverted, reverts: 2, want: true},
		"a restart has undone those":   {state: fleetv1.RevertRestored, reverts: 2},
		"on purpose":                   {state: fleetv1.RevertIntended, want: true},
		"a tool keeps applying it":     {state: fleetv1.RevertReverted, reverts: 1, continuous: true, want: true},
		"a repository was added since": {state: fleetv1.RevertReverted, reverts: 2, continuous: true, declared: true},
		"one reverted commit":          {state: fleetv1.RevertReverted, reverts: 1, continuous: true, declared: true, committed: true},
		"two reverted commits":         {state: fleetv1.RevertReverted, reverts: 2, declared: true, committed: true, want: true},
	} {
		s := &fleetv1.WorkloadClusterStatus{
			DeclaredBy: &fleetv1.Declarer{Continuous: c.continuous},
			Verified:   &fleetv1.VerifiedUpgrade{Committed: c.committed, Reverts: c.reverts, Revert: &fleetv1.Revert{State: c.state}},
		}
		if got := LeftAlone(s, c.declared); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestACorrectedFileShowsInTheObject(t *testing.T) {
	const (
		version   = `{"f:spec":{"f:version":{}}}`
		both      = `{"f:spec":{"f:version":{},"f:machineTemplate":{"f:spec":{"f:infrastructureRef":{"f:name":{}}}}}}`
		inV1beta1 = `{"f:spec":{"f:version":{},"f:machineTemplate":{"f:infrastructureRef":{}}}}`
	)
	o := pool(v9, "B")
	verified := &fleetv1.VerifiedUpgrade{Objects: []fleetv1.VerifiedObject{{Kind: o.Kind, Name: o.Name, UID: o.UID, Earlier: []Value{{Field: "image", Value: "A"}}}}}
	for name, c := range map[string]struct {
		manifest, applied string
		want              bool
	}{
		"nothing was applied":            {},
		"the original manifest":          {manifest: `{"version":"v1.33.4","name":"eu-A"}`},
		"a manifest with the version":    {manifest: `{"version":"v1.33.9","name":"eu-A"}`},
		"a manifest with both":           {manifest: `{"version":"v1.33.9","name":"eu-B"}`, want: true},
		"server-side, with the version":  {applied: version},
		"server-side, with both":         {applied: both, want: true},
		"server-side, in an earlier API": {applied: inV1beta1, want: true},
	} {
		live := &metav1.ObjectMeta{Annotations: map[string]string{lastApplied: c.manifest}, ManagedFields: []metav1.ManagedFieldsEntry{
			{Manager: "windlass-hub", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(both)},
			{Manager: "helm", Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(c.applied)},
		}}
		if got := o.IsInFile(live, verified); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
