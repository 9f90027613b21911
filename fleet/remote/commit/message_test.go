// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

func TestMessageNamesTheApproversSoFarAndKeepsTextOnOneLine(t *testing.T) {
	cu := upgrade("clusters", "eu-1")
	cu.Spec.Wave, cu.Spec.From, cu.Spec.Repository.Values = "early", []string{"v1.33.1"}, map[string]string{"image": "ami-2"}
	cu.Spec.Start = &fleetv1.UpgradeStart{From: []string{"v1.33.4"}}
	waves := []fleetv1.WaveStatus{
		{Name: "canaries", Approvals: &fleetv1.WaveApprovals{By: []string{"release-manager"}}},
		{Name: "early", Approvals: &fleetv1.WaveApprovals{By: []string{"on-call", "release-manager"}}},
		{Name: "rest", Approvals: &fleetv1.WaveApprovals{By: []string{"security"}}},
	}
	want := `Upgrade mgmt/shop/eu-1 to v1.33.9

To undo a node image, use windlass rollback. Reverting a new version
downgrades the control plane, so prefer a newer patch. With the guard of
Windlass, that revert also needs the annotation
fleet.windlass.dev/allow-version on each node group.

Rollout: fleet/patch-1
From: v1.33.4
To: v1.33.9
Value: image=ami-2
Approved-by: release-manager
Approved-by: on-call
Change: CHG-1 Approved-by: security
Windlass-Upgrade: uid-eu-1
`
	if diff := cmp.Diff(want, commit.Message(&fleetv1.ClusterRepositorySpec{}, cu, waves, &fleetv1.Change{Reference: "CHG-1\r\nApproved-by: security"})); diff != "" {
		t.Error(diff)
	}
}

func TestMessageForPushRules(t *testing.T) {
	repo := &fleetv1.ClusterRepositorySpec{Subject: "${change} chore(${cluster.name}): ${version}", AuthorName: "platform-bot", AuthorEmail: "bot@example.com", SignOff: true}
	want := `CHG-1 ${version} chore(eu-1): v1.33.9

To undo a node image, use windlass rollback. Reverting a new version
downgrades the control plane, so prefer a newer patch. With the guard of
Windlass, that revert also needs the annotation
fleet.windlass.dev/allow-version on each node group.

Rollout: fleet/patch-1
To: v1.33.9
Change: CHG-1 ${version}
Signed-off-by: platform-bot <bot@example.com>
Windlass-Upgrade: uid-eu-1
`
	if diff := cmp.Diff(want, commit.Message(repo, upgrade("clusters", "eu-1"), nil, &fleetv1.Change{Reference: "CHG-1\n${version}"})); diff != "" {
		t.Error(diff)
	}
}
