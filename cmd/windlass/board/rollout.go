// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/audit"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/cmd/windlass/why"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// rollout is the page of one rollout.
type rollout struct {
	report.Rollout

	ETA      *metav1.Time
	Timeline timeline
	Waves    []wave
	// Acts are the commands that make sense now.
	Acts []report.Way
	// Earlier are the records of rollouts of the same policy.
	Earlier few[string]
	// Ended: it has a record.
	Ended bool
}

// wave is a wave with what its status says beside the report.
type wave struct {
	report.Wave

	Approvals *fleetv1.WaveApprovals
	Soak      *fleetv1.WaveSoak
	// List has the clusters that are not done first.
	List few[report.Cluster]
}

func (b *board) rolloutPage(r *http.Request, now seen) (string, any, error) {
	namespace, name := r.PathValue("namespace"), r.PathValue("name")
	i := slices.IndexFunc(now.input.Rollouts, func(ro fleetv1.Rollout) bool { return ro.Namespace == namespace && ro.Name == name })
	if i < 0 {
		return "", nil, &notFoundError{fmt.Sprintf("There is no rollout %s in namespace %s. If it has ended, see its record.", name, namespace)}
	}
	ro := &now.input.Rollouts[i]
	page := rollout{ETA: ro.Status.ETA, Ended: ro.Status.EndedAt != nil}
	if ro.Status.Phase == fleetv1.RolloutHalted {
		page.ETA = nil // nobody knows when a person acts
	}
	var err error
	if page.Rollout, err = reportOf(now, ro, b.Now()); err != nil {
		return "", nil, err
	}
	for i, w := range page.Rollout.Waves {
		one := wave{Wave: w, List: first(unfinishedFirst(w.Clusters), shown)}
		if i < len(ro.Status.Waves) && ro.Status.Waves[i].Name == w.Name {
			one.Approvals, one.Soak = ro.Status.Waves[i].Approvals, ro.Status.Waves[i].Soak
		}
		page.Waves = append(page.Waves, one)
	}
	if page.Timeline, err = b.waveTimeline(r, now, ro); err != nil {
		return "", nil, err
	}
	records, err := audit.Rollouts(r.Context(), b.Hub, namespace, ro.Spec.Policy.Name)
	if err != nil {
		return "", nil, err
	}
	page.Earlier = first(slices.DeleteFunc(records, func(other string) bool { return other == name }), shown)
	page.Acts = actsOn(page.Rollout)
	return name, page, nil
}

// reportOf is the report of one rollout, also of one that is no longer the newest of its policy.
func reportOf(now seen, ro *fleetv1.Rollout, at time.Time) (report.Rollout, error) {
	in := now.input
	in.Rollouts = []fleetv1.Rollout{*ro}
	in.Policy = ro.Spec.Policy.Name
	r, err := report.Build(in, at)
	if err != nil || len(r.Rollouts) == 0 {
		return report.Rollout{}, cmp.Or(err, error(&notFoundError{"The rollout has just been deleted."}))
	}
	return r.Rollouts[0], nil
}

// unfinishedFirst puts clusters that failed before those at work, then those that wait, then those that are done.
func unfinishedFirst(clusters []report.Cluster) []report.Cluster {
	order := []string{"Failed", "Holding", "Progressing", "Verifying", "Deferred", "Pending"}
	rank := func(c report.Cluster) int {
		if i := slices.Index(order, c.Phase); i >= 0 {
			return i
		}
		return len(order)
	}
	clusters = slices.Clone(clusters)
	slices.SortStableFunc(clusters, func(a, b report.Cluster) int { return rank(a) - rank(b) })
	return clusters
}

// actsOn are the commands for a rollout that has not ended.
func actsOn(ro report.Rollout) []report.Way {
	command := func(words ...string) string {
		return "windlass " + strings.Join(append(words, "-n", ro.Namespace), " ")
	}
	freeze := report.Way{When: "Freeze upgrades", Command: command("freeze", "--policy="+ro.Policy)}
	switch {
	case ro.EndedAt != nil:
		return nil
	case ro.Phase == string(fleetv1.RolloutHalted) && ro.Why != nil:
		ways := slices.DeleteFunc(report.WaysOn(ro), func(w report.Way) bool { return actLink(w.Command) == "" })
		for i := range ways {
			ways[i].When = does(ways[i].Command)
		}
		return ways
	case ro.Phase == string(fleetv1.RolloutAwaitingApproval):
		return []report.Way{{When: "Approve", Command: command("approve", ro.Name)}, {When: "Reject", Command: command("reject", ro.Name)}}
	case ro.Why != nil && ro.Why.Reason == policy.ReasonSoaking:
		return []report.Way{{When: "Promote the wave", Command: command("promote", ro.Name)}, freeze}
	}
	return []report.Way{freeze}
}

// waveTimeline shows each wave as it was and as it is expected, with closed hours and Freezes.
func (b *board) waveTimeline(r *http.Request, now seen, ro *fleetv1.Rollout) (timeline, error) {
	h, err := b.hours(r.Context(), ro.Namespace)
	if err != nil {
		return timeline{}, err
	}
	predicted, last := predictions(now.input.ClusterUpgrades, ro)
	start := cmp.Or(fleetv1.Instant(ro.Status.StartedAt), ro.CreationTimestamp.Time, b.Now())
	end := policy.Later(cmp.Or(fleetv1.Instant(ro.Status.EndedAt), b.Now()), last)
	room := max(time.Hour, end.Sub(start)/20)
	t := b.newTimeline(window.Span{Start: start.Add(-room / 4), End: end.Add(room)})
	shade := b.closedHours(&t, h, now, ro)
	for i := range ro.Status.Waves {
		w := &ro.Status.Waves[i]
		row := track{Name: w.Name, Note: fmt.Sprintf("%d of %d", w.Succeeded, w.Planned), Bars: slices.Clone(shade)}
		if w.StartedAt != nil {
			kind, until := "done", fleetv1.Instant(w.CompletedAt)
			if until.IsZero() {
				kind, until = "busy", cmp.Or(fleetv1.Instant(ro.Status.EndedAt), b.Now())
			}
			row.Bars = append(row.Bars, t.bar(kind, "from "+b.clock(w.StartedAt), window.Span{Start: w.StartedAt.Time, End: until})...)
		}
		if p := predicted[w.Name]; !p.End.IsZero() {
			p.Start = policy.Later(p.Start, b.Now())
			row.Bars = append(row.Bars, t.bar("planned", "expected until "+b.clock(&metav1.Time{Time: p.End}), p)...)
		}
		if s := w.Soak; s != nil && w.CompletedAt != nil && s.Until != nil {
			row.Bars = append(row.Bars, t.bar("soak", "soaks until "+b.clock(s.Until), window.Span{Start: w.CompletedAt.Time, End: s.Until.Time})...)
		}
		t.Rows = append(t.Rows, row)
	}
	return t, nil
}

// predictions are when the clusters of each wave that are not done are expected to be upgraded, and the last end of all.
func predictions(upgrades []fleetv1.ClusterUpgrade, ro *fleetv1.Rollout) (map[string]window.Span, time.Time) {
	waves, last := map[string]window.Span{}, time.Time{}
	if ro.Status.EndedAt != nil || ro.Status.Phase == fleetv1.RolloutHalted {
		return waves, last
	}
	for i := range upgrades {
		cu := &upgrades[i]
		p := cu.Spec.Predicted
		if cu.Spec.Rollout.UID != ro.UID || p == nil || p.EndAt == nil || policy.ClusterPhase(cu.Status.Phase).Ended() {
			continue
		}
		s := waves[cu.Spec.Wave]
		s.Start, s.End = policy.Earlier(s.Start, fleetv1.Instant(p.StartAt)), policy.Later(s.End, p.EndAt.Time)
		waves[cu.Spec.Wave], last = s, policy.Later(last, p.EndAt.Time)
	}
	return waves, last
}

// closedHours are the bars in which the calendars of the policy are closed, and those of Freezes.
func (b *board) closedHours(t *timeline, h hours, now seen, ro *fleetv1.Rollout) []bar {
	var bars []bar
	if calendars := b.calendarsOf(h, now, ro); len(calendars) > 0 {
		at := t.Start
		for _, s := range append(openings(window.NewSet(calendars...), t.Span), window.Span{Start: t.End, End: t.End}) {
			if s.Start.After(at) {
				bars = append(bars, t.bar("closed", "calendar closed", window.Span{Start: at, End: s.Start})...)
			}
			at = s.End
		}
	}
	for _, f := range h.freezes {
		all := f.Spec.Scope.All != nil && *f.Spec.Scope.All
		if all || slices.Contains(f.Spec.Scope.Policies, ro.Spec.Policy.Name) {
			bars = append(bars, b.freeze(t, f)...)
		}
	}
	return bars
}

// calendarsOf are those that the policy of a rollout names and that are the same for all clusters.
func (b *board) calendarsOf(h hours, now seen, ro *fleetv1.Rollout) []*window.Calendar {
	i := slices.IndexFunc(now.input.Policies, func(p fleetv1.RolloutPolicy) bool { return p.UID == ro.Spec.Policy.UID })
	if i < 0 {
		return nil
	}
	var calendars []*window.Calendar
	for _, cal := range h.calendars {
		compiled, err := b.compiled.Compile(cal, "")
		if err == nil && slices.Contains(now.input.Policies[i].Spec.Calendars, cal.Name) && cal.Spec.TimeZoneFrom == "" {
			calendars = append(calendars, compiled)
		}
	}
	return calendars
}

// recordPage is what is kept of a rollout that has ended.
func (b *board) recordPage(r *http.Request, _ seen) (string, any, error) {
	name := r.PathValue("name")
	record, err := audit.Load(r.Context(), b.Hub, r.PathValue("namespace"), name)
	if err != nil {
		return "", nil, err
	}
	var text strings.Builder
	err = record.Text(&text)
	return "Record of " + name, text.String(), err
}

// cluster is the page of one workload cluster.
type cluster struct {
	report.Cluster

	// Rollout that upgrades it; empty: none does.
	Rollout  string
	Machines few[report.Machine]
	// Waits are the conditions for its start, and Said is what windlass explain says.
	Waits []policy.Condition
	Said  string
	Acts  []report.Way
}

func (b *board) clusterPage(r *http.Request, now seen) (string, any, error) {
	namespace := r.PathValue("namespace")
	path := strings.Join([]string{r.PathValue("member"), r.PathValue("in"), r.PathValue("name")}, "/")
	page, found := findCluster(now.report, namespace, path)
	if !found {
		return "", nil, &notFoundError{fmt.Sprintf("There is no cluster %s in namespace %s.", path, namespace)}
	}
	page.Machines = first(page.Cluster.Machines, 4*shown)
	waits, err := why.Find(r.Context(), b.Hub, why.In{Namespace: namespace, HubNamespace: b.HubNamespace}, path, b.Now())
	if apierrors.IsForbidden(err) {
		page.Said = "Some start conditions could not be read: " + err.Error()
		return path, page, nil
	}
	if err != nil {
		return "", nil, err
	}
	var text strings.Builder
	if err := waits.Text(&text, "windlass"); err != nil {
		return "", nil, err
	}
	page.Said = text.String()
	for _, in := range waits.Rollouts {
		if in.Rollout.Name == page.Rollout {
			page.Waits = in.Conditions
		}
	}
	return path, page, nil
}

func findCluster(r report.Report, namespace, path string) (cluster, bool) {
	is := func(c report.Cluster) bool { return c.Namespace == namespace && c.Name == path }
	for _, ro := range r.Rollouts {
		for _, w := range ro.Waves {
			i := slices.IndexFunc(w.Clusters, is)
			if i < 0 {
				continue
			}
			page := cluster{Cluster: w.Clusters[i], Rollout: ro.Name}
			command := func(verb string) string {
				return "windlass " + strings.Join([]string{verb, ro.Name, path, "-n", namespace}, " ")
			}
			skip := report.Way{When: "Skip the cluster", Command: command("skip")}
			switch phase := policy.ClusterPhase(page.Phase); {
			case ro.EndedAt != nil:
			case phase == policy.Failed:
				page.Acts = []report.Way{{When: "Retry", Command: command("retry")}, skip}
			case phase == policy.Deferred, !phase.Ended():
				page.Acts = []report.Way{skip, {When: "Freeze its upgrade", Command: "windlass freeze --cluster=" + path + " -n " + namespace}}
			}
			return page, true
		}
	}
	if i := slices.IndexFunc(r.OtherClusters, is); i >= 0 {
		return cluster{Cluster: r.OtherClusters[i]}, true
	}
	return cluster{}, false
}
