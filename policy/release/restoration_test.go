// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestARollbackReturnsToTheLastWorkingImage(t *testing.T) {
	scenarios{
		"the previous image has worked": {func(f *fixture) {
			f.succeed(v7, "eu-b")
			f.fail(v7, "eu-c")
		}, "eu-1 to eu-b"},
		"it has passed in a rollout that is unfinished": {func(f *fixture) {
			f.try(f.start(v7, "eu-b"), policy.Succeeded, policy.EvidencePassed)
			f.fail(v7, "eu-c")
		}, "eu-1 to eu-b"},
		"a correction fails too": {func(f *fixture) {
			f.fail(v7, "eu-b")
			f.fail(v7, "eu-c")
		}, "eu-1 to eu-a"},
		"a correction fails after a rollback": {func(f *fixture) {
			f.fail(v7, "eu-b")
			f.rollBack(f.lastUpgrade())
			f.fail(v7, "eu-c")
		}, "eu-1 to eu-a"},
		"the previous image has broken the cluster later": {func(f *fixture) {
			f.succeed(v7, "eu-b")
			f.Status.Suspensions = suspended("v1.33.7 with image=eu-b", "eu-1", 1)
			f.fail(v7, "eu-c")
		}, "eu-1 to eu-a"},
		"the image came with a new version": {func(f *fixture) { f.fail(v8, "eu-b") }, ""},
		"the image that it corrects did": {func(f *fixture) {
			f.fail(v8, "eu-b")
			f.fail(v8, "eu-c")
		}, ""},
		"the previous kubelets are unknown": {func(f *fixture) {
			f.fail(v7, "eu-b")
			f.lastUpgrade().From = nil
		}, ""},
	}.run(t, upToDate, dueRollbacks)
}

func TestARollbackReversesEachChange(t *testing.T) {
	commit := func(f *fixture, from, to string, ineffective bool) {
		f.lastUpgrade().Declared = true
		f.lastUpgrade().Details = details(release.Details{Markers: []release.Change{{Field: "ami", From: from, To: to}}, Ineffective: ineffective})
	}
	scenarios{
		"a pool gets its own image back": {func(f *fixture) {
			f.Workload("eu-1").Images = func() []release.Image {
				return []release.Image{{Field: "image", Pool: "gpu", Value: "eu-b"}, {Field: "image", Pool: "web", Value: "eu-b"}, {Field: "size", Value: "xl"}}
			}
			f.lastUpgrade().Details = details(release.Details{Changes: []release.Change{
				{Field: "image", From: "eu-a", To: "eu-b"}, {Field: "image", Pool: "gpu", From: "eu-gpu", To: "eu-b"},
			}})
		}, "image of gpu: eu-gpu; image of web: eu-a"},
		"a value of another client is kept": {func(f *fixture) { f.images["eu-1"] = "eu-x" }, ""},
		"a commit is reversed":              {func(f *fixture) { commit(f, "eu-a", "eu-b", false) }, "ami from eu-b to eu-a"},
		"a failed correction is reversed too": {func(f *fixture) {
			commit(f, "eu-a", "eu-b", false)
			f.fail(v7, "eu-c")
			commit(f, "eu-b", "eu-c", false)
		}, "ami from eu-c to eu-a"},
		"a commit that is not in effect stays": {func(f *fixture) { commit(f, "eu-a", "eu-b", true) }, ""},
	}.run(t, afterBadImage, func(f *fixture) (all []string) {
		for _, r := range f.Reviewed(noon).DueRollbacks() {
			for _, image := range r.To.Images {
				all = append(all, fmt.Sprintf("%s of %s: %s", image.Field, image.Pool, image.Value))
			}
			for _, m := range r.To.Markers {
				all = append(all, fmt.Sprintf("%s from %s to %s", m.Field, m.From, m.To))
			}
		}
		return all
	})
}

func TestARestorationInGitNamesOnlyImages(t *testing.T) {
	r := release.Restoration{Markers: []release.Change{{To: "eu-1-ami-0a4"}, {To: "ami-0a4"}, {To: "ami-0a4"}, {To: "sha256:12"}}}
	if diff := cmp.Diff("ami-0a4, sha256:12", r.String()); diff != "" {
		t.Error(diff)
	}
}
