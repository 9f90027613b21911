// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

func TestAPolicyFollowsTheNewestReleaseThatQualifies(t *testing.T) {
	const none = "NoNewerVersion"
	scenarios{
		"nothing is new":              {unchanged, none},
		"a new image":                 {func(f *fixture) { f.publish(1, v7, "eu-b") }, "start v1.33.7@eu-b"},
		"an image for another region": {func(f *fixture) { f.publish(1, v7, "eu-a", "us-a") }, none},
		"a version without an image":  {func(f *fixture) { f.publish(1, v8) }, "v1.33.8 ValueMissing"},
		"a version that all clusters run needs no image": {func(f *fixture) {
			f.publish(1, v8)
			f.install("eu-1", v8, "eu-x")
			f.install("eu-2", v8, "eu-x")
		}, none},
		"a policy without values needs none": {func(f *fixture) {
			f.Settings.UsesValues = false
			f.publish(1, v8)
		}, "start v1.33.8"},
		"a version of another distribution": {func(f *fixture) { f.publish(1, "v1.33.8+rke2r1", "eu-b") }, none},
	}.run(t, upToDate, nextRollout)

	twoPatches := func() *fixture {
		f := upToDate()
		f.publish(80, v8, "eu-b")
		f.publish(1, v9, "eu-c")
		return f
	}
	scenarios{
		"the newer of two patches":                {unchanged, "start v1.33.9@eu-c"},
		"the newer one is blocked":                {func(f *fixture) { f.block(v9) }, "start v1.33.8@eu-b"},
		"its image is blocked":                    {func(f *fixture) { f.block(v9, "eu-c") }, "start v1.33.8@eu-b"},
		"it is withdrawn":                         {(*fixture).withdrawNewest, "start v1.33.8@eu-b"},
		"it is too new":                           {func(f *fixture) { f.Policy.Following.MinAge = 72 * time.Hour }, "start v1.33.8@eu-b"},
		"staging has verified only the older one": {func(f *fixture) { f.followStaging(verified(v8, "eu-b")) }, "start v1.33.8@eu-b"},
		"staging has verified other images":       {func(f *fixture) { f.followStaging(verified(v9, "eu-x")) }, "v1.33.9 VersionNotVerified"},
		"a user has accepted it": {func(f *fixture) {
			f.followStaging()
			f.Settings.Accepted = []string{"v1.33.9@eu-c"}
		}, "start v1.33.9@eu-c"},
		"staging has suspended it": {func(f *fixture) {
			f.followStaging(verified(v8, "eu-b"), verified(v9, "eu-c"))
			f.After.Suspensions = suspended("v1.33.9 with image=eu-c", "test", 1)
		}, "start v1.33.8@eu-b"},
	}.run(t, twoPatches, nextRollout)
}

func TestAReplacedImageStartsWhileItIsRetained(t *testing.T) {
	replaced := func() *fixture {
		f := upToDate()
		f.Policy.Following.MinAge = 72 * time.Hour
		f.publish(80, v7, "eu-b")
		f.publish(1, v7, "eu-c")
		return f
	}
	scenarios{
		"it has reached minAge":                     {unchanged, "start v1.33.7@eu-b"},
		"the image of the last rollout has expired": {func(f *fixture) { f.editions[v7] = f.editions[v7][1:] }, "start v1.33.7@eu-b"},
		"it has expired itself":                     {func(f *fixture) { f.expire(v7) }, "v1.33.7 VersionTooNew"},
		"it is blocked":                             {func(f *fixture) { f.block(v7, "eu-b") }, "v1.33.7 VersionTooNew"},
		"it lacks a region": {func(f *fixture) {
			f.addCluster("us-1", v7, "us-a")
			f.publish(0, v7, "eu-c", "us-c")
		}, "v1.33.7 VersionTooNew"},
		"a return to a verified image does not wait": {func(f *fixture) {
			f.succeed(v7, "eu-c")
			f.publish(0, v7, "eu-a")
			f.expire(v7)
		}, "start v1.33.7@eu-a"},
	}.run(t, replaced, nextRollout)
}

func TestAfterACancellationOnlyLaterPublicationsStart(t *testing.T) {
	abandoned := func() *fixture {
		f := upToDate()
		f.publish(85, v8, "eu-b")
		f.start(v8, "eu-b").Artifacts = []policy.ArtifactState{{Name: "v1.33.8 with image=eu-b"}}
		cancel(f.lastRollout())
		return f
	}
	scenarios{
		"nothing is published": {unchanged, "StepCancelled"},
		"a corrected image":    {func(f *fixture) { f.publish(1, v8, "eu-c") }, "start v1.33.8@eu-c"},
		"a later image of the version that the clusters run": {func(f *fixture) { f.publish(1, v7, "eu-c") }, "start v1.33.7@eu-c"},
		"an image from before the cancellation":              {func(f *fixture) { f.publish(78, v7, "eu-c") }, "StepCancelled"},
		"an image from during the rollout of a blocked version": {func(f *fixture) {
			f.publish(78, v7, "eu-c")
			f.block(v8)
		}, "start v1.33.7@eu-c"},
	}.run(t, abandoned, nextRollout)
}
