// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestALagCountsFromTheOldestReleaseThatAClusterLacks(t *testing.T) {
	oneLacks := func() *fixture {
		f := upToDate()
		f.publish(95, v7, "eu-b")
		f.images["eu-1"] = "eu-b"
		return f
	}
	scenarios{
		"it lacks an image":                      {unchanged, "eu-2 for 95h"},
		"a newer one does not shorten it":        {func(f *fixture) { f.publish(10, v7, "eu-c") }, "eu-2 for 95h; eu-1 for 10h"},
		"a newer version does not shorten it":    {func(f *fixture) { f.publish(10, v8, "eu-c") }, "eu-2 for 95h; eu-1 for 10h"},
		"another minor version does not count":   {func(f *fixture) { f.publish(10, "v1.34.2", "eu-c") }, "eu-2 for 95h"},
		"a block ends it":                        {func(f *fixture) { f.block(v7, "eu-b") }, ""},
		"an upgrade ends it":                     {func(f *fixture) { f.succeed(v7, "eu-b") }, ""},
		"an upgrade in progress does not end it": {func(f *fixture) { f.upgrade(f.start(v7, "eu-b"), "eu-2", policy.Progressing) }, "eu-2 for 95h"},
		"an upgrade that is held does not":       {func(f *fixture) { f.upgrade(f.start(v7, "eu-b"), "eu-2", policy.Holding) }, "eu-2 for 95h"},
		"the cluster is newer than the image":    {func(f *fixture) { f.Workload("eu-2").CreatedAt = ago(5) }, "eu-2 for 5h"},
		"a named version counts from its rollout": {func(f *fixture) {
			f.name(v8)
			f.start(v8, "eu-c")
		}, "eu-1 for 80h; eu-2 for 80h"},
		"a missing catalog keeps the record": {func(f *fixture) {
			f.Catalog = release.Catalog{Unavailable: "does not exist"}
			recorded := map[string]release.Lag{"eu-2": {Since: ago(70)}}
			f.Status.Lag = func(cluster string) release.Lag { return recorded[cluster] }
		}, "eu-2 for 70h"},
	}.run(t, oneLacks, func(f *fixture) (all []string) {
		for _, l := range f.Lags(noon) {
			all = append(all, l.Cluster.Path+" for "+age(l.Lag.Since))
		}
		return all
	})
}

func TestNewValuesAreAReleaseOnlyForTheirClusters(t *testing.T) {
	scenarios{
		"a new image":                 {func(f *fixture) { f.publish(5, v7, "eu-b") }, "1000h; 5h"},
		"a new version":               {func(f *fixture) { f.publish(5, v8, "eu-b") }, "1000h; 5h"},
		"an image for another region": {func(f *fixture) { f.publish(5, v7, "eu-a", "us-a") }, "1000h"},
		"a version without an image":  {func(f *fixture) { f.publish(5, v8) }, "1000h"},
		"a blocked version": {func(f *fixture) {
			f.publish(5, v8, "eu-b")
			f.block(v8)
		}, "1000h"},
		"a version that the policy does not name": {func(f *fixture) {
			f.publish(5, v8, "eu-b")
			f.name(v7)
		}, "1000h"},
	}.run(t, withImages, func(f *fixture) (all []string) {
		for _, at := range f.ReleaseTimes(f.Workload("eu-1"), v7, noon) {
			all = append(all, age(at))
		}
		return all
	})
}
