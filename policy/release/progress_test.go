// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestProgressShowsTheStateOfANewImage(t *testing.T) {
	const image = "v1.33.7 with image=eu-b"
	published := func() *fixture {
		f := upToDate()
		f.publish(85, v7, "eu-b")
		return f
	}
	scenarios{
		"no cluster has tried it":       {unchanged, "Untested; 0 of 2"},
		"the first one soaks":           {func(f *fixture) { f.try(f.start(v7, "eu-b"), policy.Succeeded, policy.EvidenceUntested) }, "OnTrial eu-1; 1 of 2"},
		"it has passed":                 {func(f *fixture) { f.succeed(v7, "eu-b") }, "Passed eu-1; 2 of 2"},
		"it has failed":                 {func(f *fixture) { f.fail(v7, "eu-b") }, "Failed eu-1; 0 of 2"},
		"it has failed without a trial": {func(f *fixture) { f.upgrade(f.start(v7, "eu-b"), "eu-2", policy.Failed) }, "Failed eu-2; 0 of 2"},
		"a local failure is no evidence": {
			func(f *fixture) {
				f.upgrade(f.start(v7, "eu-b"), "eu-2", policy.Failed).Reason = policy.ReasonDrainBlocked
			}, "Untested; 0 of 2",
		},
		"its rollout was cancelled": {func(f *fixture) { cancel(f.succeed(v7, "eu-b")) }, "Cancelled eu-1; 2 of 2"},
		"it has broken a cluster later": {func(f *fixture) {
			f.succeed(v7, "eu-b")
			f.Status.Suspensions = suspended(image, "eu-2", 1)
		}, "Suspended eu-2; 2 of 2"},
		"it has broken one in staging": {func(f *fixture) {
			f.followStaging()
			f.After.Suspensions = suspended(image, "test", 1)
		}, "Suspended; 0 of 2"},
		"it has failed in a minor upgrade": {func(f *fixture) {
			f.Links = []release.Link{{Status: release.Status{Name: "minor", Evidence: release.Ledger{{Artifact: image, Cluster: "test", Evidence: policy.EvidenceFailed}}}}}
		}, "Suspended; 0 of 2"},
		"it is blocked": {func(f *fixture) { f.block(v7, "eu-b") }, "Blocked; 0 of 2"},
		"a cluster with a later version is not counted": {func(f *fixture) { f.install("eu-2", v8, "eu-x") }, "Untested; 0 of 1"},
		"a newer version has overtaken it":              {func(f *fixture) { f.publish(1, v8, "eu-c") }, ""},
	}.run(t, published, func(f *fixture) []string {
		for _, p := range f.Progress(noon) {
			if p.Artifact == image {
				return []string{strings.TrimSpace(p.State + " " + p.TriedIn), fmt.Sprintf("%d of %d", p.Installed, p.Clusters)}
			}
		}
		return nil
	})
}
