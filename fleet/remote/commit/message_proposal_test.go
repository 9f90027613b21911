// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

func TestAUsersTextStaysTextInAProposal(t *testing.T) {
	for name, c := range map[string]struct{ reference, want string }{
		"a ticket":             {"CHG-1", "CHG-1"},
		"an address":           {"ana@example.com", "ana@example.com"},
		"a reference":          {"platform/clusters#12", "platform/clusters#12"},
		"mentions":             {"@all (@org/team) _@ana_ a@@bo", "@·all (@·org/team) _@·ana_ a@@·bo"},
		"closing keywords":     {"Closes #1, FIXES: OPS-2 prefix 3", "Closes· #1, FIXES·: OPS-2 prefix 3"},
		"HTML and an entity":   {"<!-- &#64;ana", "<·!-- &·#64;ana"},
		"a link":               {"![x](https://example.com)", "![·x]·(https://example.com)"},
		"an instruction to CI": {"[skip ci]", "[·skip ci]·"},
		"a quick action":       {"x\n/merge\nApproved-by: security", "x /merge Approved-by: security"},
	} {
		review := commit.Review{Rollout: &fleetv1.Rollout{}, Change: &fleetv1.Change{Reference: c.reference}}
		message := commit.ProposalMessage(&fleetv1.ClusterRepositorySpec{Subject: "fix: ${change}"}, upgrade("clusters", "eu-1"), review)
		lines := strings.Split(strings.ReplaceAll(message, "\u200b", "·"), "\n")
		want := []string{"fix: " + c.want, "Change: " + c.want, "Windlass-Upgrade: uid-eu-1", ""}
		if diff := cmp.Diff(want, append(lines[:1], lines[len(lines)-3:]...)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAProposalTellsItsReviewer(t *testing.T) {
	version := commit.Edit{Template: "${version}", Value: "v1.33.4", To: "v1.33.9"}
	image := commit.Edit{Template: "${values.image}", Value: "ami-1", To: "ami-2"}
	template := commit.Edit{Template: "eu-1-${values.image}", Value: "eu-1-ami-1", To: "eu-1-ami-2"}
	staging := &fleetv1.RolloutPolicy{Status: fleetv1.RolloutPolicyStatus{Verified: []fleetv1.VerifiedVersion{{Version: "v1.33.9"}}}}
	staging.Name = "staging"
	for name, c := range map[string]struct {
		edit       func(*commit.Review)
		has, lacks string
	}{
		"an image once":    {func(*commit.Review) {}, "`v1.33.4` to `v1.33.9` * image: `ami-1` to `ami-2` Where", "together"},
		"only a name":      {func(r *commit.Review) { r.Edits = []commit.Edit{template} }, "image: `eu-1-ami-1` to `eu-1-ami-2`", "`ami-1`"},
		"the same version": {func(r *commit.Review) { r.Edits = r.Edits[1:] }, "may start together", "one at a time"},
		"staging":          {func(r *commit.Review) { r.Staging = staging }, "Policy staging verified v1.33.9", "Caution"},
		"another release in staging": {func(r *commit.Review) {
			r.Staging = staging
			r.Rollout.Spec.Target.Version = "v1.33.10"
		}, "This cluster goes first", "Policy staging"},
		"a caveat": {func(r *commit.Review) {
			r.Staging = staging
			r.Rollout.Status.Caveat = "a check did not pass"
		}, "Caution: a check did not pass.", "Policy staging"},
		"failures": {func(r *commit.Review) {
			r.Rollout.Status.Waves = []fleetv1.WaveStatus{{Name: "early", Planned: 4, Succeeded: 2, Failed: 1}, {Name: "late", Planned: 9}}
		}, "Wave early: 2 of 4 clusters upgraded, 1 failed.", "Wave late"},
		"a patch":         {func(*commit.Review) {}, "Windlass proposes", "This is a minor upgrade"},
		"a minor upgrade": {func(r *commit.Review) { r.Edits[0].Value = "v1.32.7" }, "This is a minor upgrade, from v1.32 to v1.33.", "expedited"},
		"an expedited release": {func(r *commit.Review) {
			r.Expedited = &fleetv1.ExpeditedRelease{Reason: "fixes #1 @all"}
		}, "Review it promptly. Reason: fixes\u200b #1 @\u200ball", "minor"},
		"a rollback": {func(r *commit.Review) {
			r.Rollout.Spec.Rollback = &fleetv1.RolloutRollback{Rollout: "patch-0"}
		}, "This is a repair: a rollback of cluster mgmt/shop/eu-1 after rollout patch-0.", "has passed"},
	} {
		cu := upgrade("clusters", "eu-1")
		cu.Spec.Owners = append(cu.Spec.Owners, fleetv1.UpgradeOwner{Role: fleetv1.RoleWorkers})
		review := commit.Review{Rollout: &fleetv1.Rollout{}, Edits: []commit.Edit{version, template, image, image}}
		review.Rollout.Spec.Target.Version = "v1.33.9"
		c.edit(&review)
		got := strings.Join(strings.Fields(commit.ProposalMessage(&fleetv1.ClusterRepositorySpec{}, cu, review)), " ")
		if !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("%s: want %q without %q:\n%s", name, c.has, c.lacks, got)
		}
	}
}
