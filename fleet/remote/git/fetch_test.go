// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
)

func (f *fixture) wantSameFiles() {
	f.t.Helper()
	files, err := f.branch.Read(".")
	must(f.t, err)
	got := map[string]string{}
	for _, file := range files {
		got[file.Path] = string(file.Data)
	}
	equal(f.t, f.Files("main"), got)
}

func TestFetchDownloadsOnlyWhatTheHeadNeeds(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		fetchAtMost := func(limit int) {
			t.Helper()
			before := f.SentBytes()
			if f.fetch(); f.SentBytes()-before > limit {
				t.Errorf("downloaded %d bytes, want at most %d", f.SentBytes()-before, limit)
			}
			f.wantSameFiles()
		}
		old := f.Commit("Add", map[string]string{"large": noise(1, 100_000), "empty": ""})
		f.Git("branch", "other", old)
		f.Git("tag", "v1", old)
		f.Commit("Replace", map[string]string{"large": noise(2, 100_000), "similar": noise(2, 90_000)})
		f.Git("repack", "-adf")
		equal(t, 0, f.Requests())
		fetchAtMost(105_000)
		fetchAtMost(1000)
		held := len(f.branch.objects)
		must(t, f.tryPush("new"))
		f.Commit("Append", map[string]string{"large": noise(2, 100_010)})
		f.bury(3)
		fetchAtMost(3000)
		f.reset(old)
		fetchAtMost(105_000)
		equal(t, held-1, len(f.branch.objects))

		must(t, f.tryPush("pruned"))
		f.reset(old)
		f.Git("gc", "--prune=now")
		fetchAtMost(105_000)
	})
}

func TestFetchStartsOverIfAnObjectIsMissing(t *testing.T) {
	f := newFixture(t, "https")
	f.fetch()
	delete(f.branch.objects, f.branch.tree())
	f.bury(1)
	f.fetch()
	f.wantSameFiles()
}

func TestLargeRepositoriesAreRefused(t *testing.T) {
	similar := func(files, size int) map[string]string {
		all := map[string]string{}
		for i := range files {
			all[fmt.Sprint(i)] = noise(0, size+i)
		}
		return all
	}
	zeros := strings.Repeat("0", 1500_000)
	for name, tc := range map[string]struct {
		fetched, added map[string]string
		want           string
	}{
		"download":    {nil, similar(1, 1<<20), "1 MiB compressed"},
		"compression": {nil, map[string]string{"a": zeros + zeros}, "2 MiB uncompressed"},
		"deltas":      {nil, similar(30, 100_000), "2 MiB uncompressed"},
		"growth":      {map[string]string{"a": zeros}, map[string]string{"b": zeros + "1"}, "2 MiB uncompressed"},
		"objects":     {nil, similar(50, 1), "50 files and directories"},
	} {
		t.Run(name, func(t *testing.T) {
			overBothTransports(t, func(t *testing.T, f *fixture) {
				f.branch.limits = limits{download: 1 << 20, expanded: 2 << 20, objects: 50}
				f.Commit("Add", tc.fetched)
				small := f.fetch()
				f.Commit("Grow", tc.added)
				wantResult(t, "refused: exceeds the limit of "+tc.want, f.tryFetch())
				requests := f.Requests()
				wantResult(t, "refused: exceeds the limit of "+tc.want, f.tryFetch())
				equal(t, requests+1, f.Requests())
				f.reset(small)
				f.bury(1)
				f.fetch()
			})
		})
	}
}

// BenchmarkHundredCommits starts with an empty copy of 10,000 files of 4 kB. Another user commits before every tenth cluster.
func BenchmarkHundredCommits(b *testing.B) {
	path := func(i int) string { return fmt.Sprintf("clusters/%d/%d.yaml", i%1000, i) }
	for _, scheme := range []string{"https", "ssh"} {
		b.Run(scheme, func(b *testing.B) {
			f := newFixture(b, scheme)
			for batch := range 20 {
				files := map[string]string{}
				for i := batch * 500; i < (batch+1)*500; i++ {
					files[path(i)] = fmt.Sprintf("%x", noise(i, 2000))
				}
				f.Commit("Add", files)
			}
			for b.Loop() {
				f.branch = open(f.endpoint)
				for i := range 100 {
					if i%10 == 0 {
						f.upgrade()
					}
					head := f.fetch()
					_, err := f.branch.Push(b.Context(), change(head, path(i)))
					must(b, err)
				}
			}
			var memory runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.HeapAlloc)/1e6, "live-MB")
			b.ReportMetric(float64(memory.Sys)/1e6, "peak-MB")
			runtime.KeepAlive(f)
			f.branch = nil
			f.Fsck()
		})
	}
}
