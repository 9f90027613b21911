// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Change is a difference from the previous report.
type Change struct {
	// Time of the report that shows it.
	Time time.Time
	// Subject is the path of a cluster, or a kind and a name.
	Subject string
	// Phase is the subject's current phase, or the state of its Ready condition.
	Phase string
	// Why is one line with the progress and its cause, and says whether action is required.
	Why string
}

// String formats the time, subject, phase and cause, and wraps long lines.
func (c Change) String() string {
	at := text.When(c.Time.UTC(), c.Time) + "  "
	line := text.WithTimes(c.Subject+": "+join(text.Words(c.Phase), c.Why), c.Time.UTC())
	return strings.TrimSuffix(wrap(at, strings.Repeat(" ", len(at)), line), "\n")
}

// Changes lists the differences between two reports, in this order: management clusters, policies, rollouts, waves, and clusters in
// plan order. It omits the progress of machines and counts, and at the start whatever is ready.
func Changes(before, after Report) []Change {
	old := map[string]string{}
	for _, c := range lines(before) {
		old[c.id] = c.state
	}
	var list []Change
	for _, c := range lines(after) {
		state, known := old[c.id]
		isQuietStart := !known && c.isQuiet
		if state != c.state && !isQuietStart {
			list = append(list, c.Change)
		}
	}
	return list
}

// line is the state of one subject. Equal lines in two reports mean that nothing changed.
type line struct {
	Change
	id string
	// state has only the phase and the reason. isQuiet means that a log need not start with it.
	state   string
	isQuiet bool
}

// stateOf returns line.state.
func stateOf(phase string, why *advice.Why) string {
	if why == nil {
		return phase
	}
	return fmt.Sprint(phase, " ", why.Reason, " ", why.RequiresAction())
}

// clusterState is the same while machines are upgraded, checked and verified, unless one is retried or action is required.
func clusterState(c status.RolloutCluster) string {
	switch {
	case isQueued(c):
		return "queued"
	case c.Stage == status.StageUpgrading && !c.Why.RequiresAction():
		return fmt.Sprint("running ", max(1, c.Attempts))
	}
	return stateOf(c.Phase, c.Why.Own())
}

func lines(r Report) []line {
	var list []line
	put := func(id string, c Change, uneventful bool, state string) {
		c.Time = r.Time.Time
		isIdle := c.Phase == readyWord(string(metav1.ConditionTrue)) || c.Phase == string(fleetv1.WaveWaiting) || c.Phase == string(fleetv1.WaveEmpty)
		list = append(list, line{Change: c, id: id, state: state, isQuiet: uneventful || isIdle})
	}
	if problem := r.Hub.Problem(); problem != "" {
		put("hub", Change{Subject: "hub", Phase: "NotRunning", Why: problem}, false, "NotRunning")
	} else {
		put("hub", Change{Subject: "hub", Phase: "Running"}, true, "Running")
	}
	for _, mc := range r.ManagementClusters {
		name := r.name(mc.Namespace, mc.Name)
		put("mc/"+name, Change{Subject: "management cluster " + name, Phase: readyWord(mc.Ready), Why: causeOf(mc.Why)}, false, stateOf(mc.Ready, mc.Why))
	}
	for _, p := range r.Policies {
		name := r.name(p.Namespace, p.Name)
		put("policy/"+name, Change{Subject: "policy " + name, Phase: readyWord(p.Ready), Why: causeOf(p.Why)}, false, stateOf(p.Ready, p.Why))
	}
	for _, ro := range r.Rollouts {
		name := r.name(ro.Namespace, ro.Name)
		put("rollout/"+name, Change{
			Subject: "rollout " + name, Phase: ro.Phase, Why: ro.line(),
		}, false, fmt.Sprint(ro.Phase, " ", ro.Why.RequiresAction()))
		for _, w := range ro.Waves {
			put("wave/"+name+"/"+w.Name, Change{
				Subject: "wave " + w.Name + " of " + name, Phase: w.Phase,
				Why: withCause(progressLine(w.Upgrades()), w.Why.Own()),
			}, false, waveState(w))
			for _, c := range w.Clusters {
				put("cluster/"+name+"/"+c.Name, Change{
					Subject: r.name(c.Namespace, c.Name), Phase: c.Phase, Why: clusterLine(c),
				}, isUneventful(c), clusterState(c))
			}
		}
	}
	return list
}

// name writes the name of an object on the hub, with its namespace where several are shown.
func (r Report) name(namespace, name string) string {
	if r.Namespace != "" {
		return name
	}
	return namespace + "/" + name
}

func readyWord(status string) string {
	switch status {
	case "True":
		return "Ready"
	case "False":
		return "NotReady"
	}
	return "Unknown"
}

// reasonLine formats the reason. It omits times, which would make every report look like a change.
func reasonLine(w *advice.Why) string {
	if w == nil {
		return ""
	}
	text := w.Reason
	if w.Message != "" {
		text += ": " + term.Line(w.Message)
	}
	if w.Until == fleetv1.UntilAct {
		text += " (action required)"
	}
	return text
}

// isQueued reports whether a cluster has not started and is only queued behind others.
func isQueued(c status.RolloutCluster) bool {
	why := c.Why.Own()
	return c.Phase == string(fleetv1.UpgradePending) && (why == nil || why.Reason == policy.ReasonWaiting)
}

// isUneventful reports whether a cluster is omitted from the overview and from the start of a watch.
func isUneventful(c status.RolloutCluster) bool {
	quiet := []fleetv1.UpgradePhase{fleetv1.UpgradeSucceeded, fleetv1.UpgradeIneligible, fleetv1.UpgradeSkipped, fleetv1.UpgradeRemoved}
	return isQueued(c) || slices.Contains(quiet, fleetv1.UpgradePhase(c.Phase))
}

func join(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

// waveState omits the waits for a slot, which come and go with each cluster.
func waveState(w status.Wave) string {
	if why := w.Why.Own(); why != nil && w.Active == 0 && why.Reason != policy.ReasonWaitingForWave {
		return stateOf(w.Phase, why)
	}
	return w.Phase
}
