// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/gitserver"
)

const (
	declaredClusters, repositoryFiles = 100, 10000
	runningVersion, committedVersion  = "v1.33.4", "v1.34.2"
)

// BenchmarkCommits has the hub commit for 100 clusters at once, in 10 management clusters and one repository of 10,000 files.
// Nothing applies the commits. It reads the hub's memory from /proc, so it needs Linux.
func BenchmarkCommits(b *testing.B) {
	https := func(s *gitserver.Server) gitserver.Endpoint { return s.HTTPS }
	ssh := func(s *gitserver.Server) gitserver.Endpoint { return s.SSH }
	b.Run("HTTPS", func(b *testing.B) { benchmarkCommits(b, startDeclared(b, https)) })
	b.Run("SSH", func(b *testing.B) { benchmarkCommits(b, startDeclared(b, ssh)) })
	b.Run("Freeze", func(b *testing.B) { benchmarkFrozenCommits(b, startDeclared(b, https)) })
}

// benchmarkCommits measures from the creation of the policy until each ClusterUpgrade has its hash, including the first fetch.
func benchmarkCommits(b *testing.B, f declaredFleet) {
	const timeLimit, memoryLimit = time.Minute, 200
	idle, before := f.megabytes("VmRSS"), f.usageAfter(0)
	f.createPolicy()
	took := f.awaitAll(committed)
	peak := f.megabytes("VmHWM")
	report(b, figures{
		"s-until-committed": took.Seconds(), "CPU-s": f.usageAfter(0).cpu - before.cpu, "MB-peak": peak, "MB-growth": peak - idle,
		"MB-fetched": float64(f.git.SentBytes()) / 1e6, "Git-requests": float64(f.git.Requests()),
		"status-writes/cluster": float64(f.writes()["patch/clusterupgrades/status"]) / declaredClusters,
	})
	f.expectOneCommitEach()
	if took > timeLimit || peak > memoryLimit {
		b.Errorf("the commits took %s and %.0f MB, want at most %s and %d MB", took, peak, timeLimit, memoryLimit)
	}
}

// benchmarkFrozenCommits creates a Freeze in the middle of the commits, and measures as BenchmarkFreeze does. The hub decides before
// it connects, so the server may still see the one push that was in progress. The other commits must follow when the Freeze is deleted.
func benchmarkFrozenCommits(b *testing.B, f declaredFleet) {
	f.createPolicy()
	until(b, 5*time.Millisecond, func() bool { return f.git.Pushes() >= declaredClusters/4 })
	freeze := f.freezeAll()
	atFreeze := f.git.Pushes()
	holding := f.awaitAll(func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Intent != fleetv1.IntentRun })
	atHold := f.git.Pushes()
	f.usageAfter(15 * time.Second)
	pushes := f.git.Pushes()
	if holding > holdLimit {
		b.Errorf("the last cluster had the intent Hold after %s, want at most %s", holding, holdLimit)
	}
	if pushes > atFreeze+1 || pushes > atHold || pushes >= declaredClusters {
		b.Errorf("the Freeze did not stop the pushes: %d at its creation, %d at the last hold, and %d later", atFreeze, atHold, pushes)
	}
	must(b, f.Hub.Delete(b.Context(), freeze))
	report(b, figures{"s-until-held": holding.Seconds(), "pushes-after-freeze": float64(pushes - atFreeze), "s-for-the-rest": f.awaitAll(committed).Seconds()})
	f.expectOneCommitEach()
}

// report also logs the figures, because a benchmark that misses a limit prints no metrics.
func report(b *testing.B, all figures) {
	for _, unit := range slices.Sorted(maps.Keys(all)) {
		b.ReportMetric(all[unit], unit)
		b.Logf("%6.1f %s", all[unit], unit)
	}
}

// declaredFleet is a hub whose clusters are all in one ClusterRepository.
type declaredFleet struct {
	*hub
	git      *gitserver.Server
	upgrades client.Reader
}

func startDeclared(tb testing.TB, endpoint func(*gitserver.Server) gitserver.Endpoint) declaredFleet {
	const members = declaredClusters / clustersOfMember
	git, h := gitserver.Start(tb, repository(runningVersion)), newHub(tb)
	git.Git("repack", "-a", "-d", "-q") // as a hosted repository is
	h.clusterAPI = true
	h.createClusters(1, clustersOfMember)
	// Without this CRD, the hub would repeat API discovery each time it checks the bootstrap template of a pool.
	must(tb, h.api.InstallSchemaless(tb.Context(), schema.FromAPIVersionAndKind("bootstrap.cluster.x-k8s.io/v1beta2", "CK8sConfigTemplate")))
	h.run(h.StartHub)
	h.fill(name, 1, members)
	for i := range members {
		h.register(name(i))
	}
	must(tb, h.AddRepository(tb.Context(), "clusters", endpoint(git), "clusters/${cluster.namespace}/${cluster.name}", nil))
	h.awaitHealthy(clustersOfMember)
	h.usageAfter(5 * time.Second) // Pending work finishes first.
	return declaredFleet{h, git, watch(tb, h.Server)}
}

// repository returns a directory of 100 files for each cluster, all of which the hub must search for markers. Each file has 2 kB,
// and hashes keep Git from compressing it to less than a third.
func repository(version string) map[string]string {
	files := map[string]string{}
	for i := range repositoryFiles {
		cluster, file := i%declaredClusters, i/declaredClusters
		var text strings.Builder
		if file == 0 {
			fmt.Fprintf(&text, "kubernetesVersion: %s # windlass: ${version}\n", version)
		}
		for line := range 20 {
			fmt.Fprintf(&text, "image%02d: example.com/server@sha256:%x\n", line, sha256.Sum256(fmt.Append(nil, i, line)))
		}
		files[fmt.Sprintf("clusters/%s/%s/%02d.yaml", name(cluster/clustersOfMember), clusterName(cluster%clustersOfMember), file)] = text.String()
	}
	return files
}

func (f declaredFleet) createPolicy() {
	p := policy("all", "")
	p.Spec.Target = fleetv1.Target{Version: committedVersion, MinorUpgrade: "Allow", ClusterAPI: &fleetv1.ClusterAPITarget{}}
	must(f.tb, f.Hub.Create(f.tb.Context(), p))
}

func committed(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Commit != nil && cu.Status.Commit.Hash != ""
}

// list returns the cached ClusterUpgrades, which must not be modified.
func (f declaredFleet) list() []fleetv1.ClusterUpgrade {
	all := &fleetv1.ClusterUpgradeList{}
	must(f.tb, f.upgrades.List(f.tb.Context(), all, client.UnsafeDisableDeepCopy))
	return all.Items
}

// awaitAll returns how long it takes until a condition holds for the upgrades of all clusters.
func (f declaredFleet) awaitAll(is func(*fleetv1.ClusterUpgrade) bool) time.Duration {
	deadline := time.Now().Add(5 * time.Minute)
	return until(f.tb, 25*time.Millisecond, func() bool {
		all := f.list()
		for i := range all {
			if cu := &all[i]; !is(cu) {
				if time.Now().After(deadline) {
					f.tb.Fatalf("%s is still %s with %s: %s", cu.Name, cu.Status.Phase, cu.Status.Reason, cu.Status.Message)
				}
				return false
			}
		}
		return len(all) == declaredClusters
	})
}

// expectOneCommitEach compares the history with the hashes in the ClusterUpgrades, and checks all files.
func (f declaredFleet) expectOneCommitEach() {
	var reported []string
	for _, cu := range f.list() {
		reported = append(reported, cu.Status.Commit.Hash)
	}
	pushed := strings.Fields(f.git.Git("rev-list", "--min-parents=1", gitserver.Branch))
	if diff := cmp.Diff(reported, pushed, cmpopts.SortSlices(strings.Compare)); diff != "" {
		f.tb.Errorf("commits (-reported +pushed):\n%s", diff)
	}
	if diff := cmp.Diff(repository(committedVersion), f.git.Files(gitserver.Branch)); diff != "" {
		f.tb.Errorf("files (-want +got):\n%s", diff)
	}
}

// megabytes reads a field of the hub's process status. Unlike samples of its metrics, VmHWM includes short peaks.
func (f declaredFleet) megabytes(field string) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", f.process.PID()))
	must(f.tb, err)
	_, value, _ := strings.Cut(string(status), field+":")
	var kibibytes float64
	_, err = fmt.Sscan(value, &kibibytes)
	must(f.tb, err)
	return kibibytes * 1024 / 1e6
}
