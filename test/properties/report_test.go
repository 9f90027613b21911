// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// nodeJudge measures the times to patch from the publications and the nodes alone, once a minute.
type nodeJudge struct {
	f *stagedFleet
	// lacks has the publications that each cluster lacks, the oldest first.
	lacks            map[string][]publication
	patched, deleted []time.Duration
	// worst has the longest time that each cluster has been behind.
	worst map[string]time.Duration
}

type publication struct {
	version string
	at      time.Time
}

func (j *nodeJudge) published(v string) {
	for _, name := range j.f.clusters {
		j.lacks[name] = append(j.lacks[name], publication{v, j.f.Clock.Now()})
	}
}

func (j *nodeJudge) sample() {
	j.f.After(time.Minute, j.sample)
	for name, lacks := range j.lacks {
		since := j.f.Clock.Since(lacks[0].at)
		j.worst[name] = max(j.worst[name], since)
		if !slices.Contains(j.f.clusters, name) {
			j.deleted = append(j.deleted, since)
			delete(j.lacks, name)
			continue
		}
		oldest, _ := j.f.VersionRange(mgmt, name)
		if version.Newer(lacks[0].version, oldest) {
			continue
		}
		j.patched = append(j.patched, since)
		if j.lacks[name] = slices.DeleteFunc(lacks, func(p publication) bool { return !version.Newer(p.version, oldest) }); len(j.lacks[name]) == 0 {
			delete(j.lacks, name)
		}
	}
}

func (j *nodeJudge) figures(objective time.Duration) history.Figures {
	over := func(all []time.Duration) int {
		return len(slices.DeleteFunc(slices.Clone(all), func(d time.Duration) bool { return d <= objective }))
	}
	var open []time.Duration
	for _, lacks := range j.lacks {
		open = append(open, j.f.Clock.Since(lacks[0].at))
	}
	slices.Sort(j.patched)
	n := len(j.patched)
	f := history.Figures{
		Clusters: len(j.f.clusters), Met: n - over(j.patched), Late: over(j.patched) + over(j.deleted), Unknown: len(j.deleted) - over(j.deleted),
		Open: len(open), Overdue: over(open), Median: history.Seconds((j.patched[(n-1)/2] + j.patched[n/2]).Seconds() / 2), Worst: history.Seconds(j.patched[n-1].Seconds()),
	}
	for _, name := range j.f.clusters {
		if j.worst[name] <= objective {
			f.WithoutMiss++
		}
	}
	for name, worst := range j.worst {
		if worst > objective && !slices.Contains(j.f.clusters, name) {
			f.GoneWithMiss++
		}
	}
	f.ClusterPercent = new(100 * f.WithoutMiss / (f.Clusters + f.GoneWithMiss))
	f.Percent = new(100 * f.Met / (f.Met + f.Late + f.Overdue))
	return f
}

// compare allows for the judge's interval, and for the time that the hub takes to verify a cluster.
func (j *nodeJudge) compare(objective time.Duration) {
	var got history.Report
	out := j.f.windlass("report --since 90d -o json --objective " + objective.String())
	j.f.require(json.Unmarshal([]byte(out), &got) == nil, "that is no report")
	diff := cmp.Diff(j.figures(objective), got.Figures, cmp.Comparer(func(a, b history.Seconds) bool { return max(a-b, b-a) <= 90 }))
	j.f.require(diff == "", "(-nodes +report):\n"+diff)
}

func TestTheReportOfASeasonEqualsWhatTheNodesShow(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.editBoth(func(s *fleetv1.RolloutPolicySpec) { s.HistoryLimit = new(int32(1)) })
		f.addClusters("lab", 1) // No policy patches it.
		f.Run(time.Minute)
		j := &nodeJudge{f: f, lacks: map[string][]publication{}, worst: map[string]time.Duration{}}
		j.sample()
		release := func(v string, image virtual.Image, then time.Duration) {
			f.publishImage(v, "first-"+v, image)
			j.published(v)
			f.Run(then)
		}
		release("v1.33.8", virtual.Image{}, 6*time.Hour)
		j.compare(3 * time.Hour)

		f.publishImage("v1.33.8", "broken", virtual.Image{NeverBoots: true})
		j.published("v1.33.9") // No node ever runs that image, so only the next patch brings its fixes.
		f.Run(8 * time.Hour)
		j.compare(3 * time.Hour)
		f.want("report --since 30d", "mgmt/shop/s1 .* Broken: .* the upgrade to v1.33.8 has failed", "!Failed: upgrade to v1.33.8", "Rollback: rollback to first-v1.33.8")
		f.publish("v1.33.9")
		f.Run(6 * time.Hour)

		f.want("freeze --cluster=p3 --for=2d --reason=<b>migration</b> --reference=CHG7")
		f.StartFault(mgmt, "p2", virtual.QuotaExceeded)
		release("v1.33.10", virtual.Image{}, 5*time.Hour)
		f.EndFault(mgmt, "p2", virtual.QuotaExceeded)
		f.Run(5 * time.Hour)
		release("v1.33.11", virtual.Image{}, 6*time.Hour)
		f.want("report --since 30d --objective 3h", `mgmt/shop/p3 \(16h, overdue`)
		f.RemoveCluster(mgmt, "p3")
		f.clusters = slices.DeleteFunc(f.clusters, func(name string) bool { return name == "p3" })
		f.Run(time.Hour)
		release("v1.33.12", virtual.Image{}, 2*time.Minute)
		for _, objective := range []time.Duration{3 * time.Hour, 12 * time.Hour, 14 * 24 * time.Hour} {
			j.compare(objective)
		}

		f.want("report --since 30d --objective 3h --group-by tier", `Freeze by \S+: .*Reason: <b>migration</b>. Reference: CHG7`,
			"NOT COVERED BY ANY POLICY mgmt/shop/l1", "lab 1 0% 0% 0 0 1", `\(deleted\) 0`)
		f.want("report --since 30d --policy staging -o csv", "shop/s1", "!shop/[pl]")
		f.want("report --since 30d -l team=p1", "1 cluster ", "!shop/[sl]")
		f.want("report --since 30m -o csv", "Open", "!Met", "!shop/p3")
		f.want("report --since 30d -o html", "&lt;b&gt;migration", "!src=|href=")
		f.want("report --since 30d --policy prod", `--policy "prod" does not exist.*production, staging`)
		f.want("report --since month", `--since "month" must be`)
		f.want("versions --below v1.33.11", "^CLUSTER VERSION NEWEST mgmt/shop/l1 v1.33.4 v1.33.12$")
		f.want("versions --below v1.34 -o csv", "mgmt/shop/p1,v1.33.11,v1.33.12,1,false,,first-v1.33.11")
		f.want("versions --below v1.33,v1.34.2", "^No cluster")
		f.SetUnreachable(mgmt, "connection refused")
		f.Run(5 * time.Minute)
		f.want("report --since 30d", "UNREACHABLE, AND COUNTED AS LAST SEEN mgmt/shop/l1")
	})
}

func TestKubectlAndTheReportFollowEachCluster(t *testing.T) {
	t.Parallel()
	for follows, some := range map[bool][]route{true: routes, false: {withImages, inPlace}} {
		onRoutes(t, some, func(f *stagedFleet) {
			f.editBoth(atOnce)
			f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
			f.publish(urgentPatch)
			f.Run(2 * time.Hour)
			if !follows {
				f.edit("production", fixTarget)
			}
			f.wantOutdated(2*time.Minute, "production=3 staging=0")
			f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
			f.wantOutdated(time.Hour, "production=0 staging=0")
			f.want("report --since 1d --objective 50m", `40% \(2 of 5; 3 late, 0 overdue\)`)
			var events []string
			for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
				if cu.Labels[model.ClusterLabel] == "p2" {
					events = slices.Concat(events, f.Progress[cu.Spec.Rollout.Name], f.Progress[cu.Name])
				}
			}
			for i, e := range events {
				events[i] = strings.Fields(e)[0]
			}
			diff := cmp.Diff(strings.Fields("WaveStarted WaveCompleted WaveStarted WaveCompleted ClusterSucceeded"), events)
			f.require(diff == "", diff)
		})
	}
}

func fixTarget(s *fleetv1.RolloutPolicySpec) {
	if s.Target.ClusterAPI != nil {
		s.Target.ClusterAPI.Variables[0].Value = "ami-" + urgentPatch
	} else {
		s.Target = fleetv1.Target{Channel: new("1.33-classic/stable")}
	}
	s.Target.Follow = nil
	s.Target.Version = urgentPatch
}

func (f *stagedFleet) wantOutdated(after time.Duration, want string) {
	f.Run(after)
	var got []string
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		got = append(got, fmt.Sprint(p.Name, "=", *p.Status.Outdated))
	}
	f.require(strings.Join(got, " ") == want, fmt.Sprintf("outdated: %v, want %s", got, want))
}
