// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// rollout shows one rollout with its waves and clusters.
func (p *page) rollout(ro Rollout) {
	p.wrap("\n", "", "ROLLOUT "+p.name(ro.Namespace, ro.Name)+": "+text.Words(ro.Phase))
	about := func(what, text string) { p.wrap(fmt.Sprintf("  %-9s ", what), strings.Repeat(" ", 12), text) }
	ro.Why = ro.State()
	about("why", p.wait(brief(p.withVerdict(ro), ro.Why.RequiresAction() || p.listsFreezeOf(ro.Why)))) // its message is printed above
	about("target", ro.targetText())
	if ro.Image != "" && ro.RollbackOf == "" {
		about("values", cmp.Or(strings.Join(findings.ImageValues(ro.Values), ", "), ro.Image))
	}
	if plan := ro.Plan; plan != nil {
		about("plan", fmt.Sprintf("%s (%d patch, %d minor), %d already at the target, %d ineligible",
			term.Plural(plan.Total, "cluster"), plan.Patch, plan.Minor, plan.AtTarget, plan.Ineligible))
	}
	for _, v := range ro.Verified {
		about("verified", v.Version+" on "+v.Architecture)
	}
	if p.Policy != "" {
		about("kubelets", countsText(p.Fleet.ByKubelet))
	}
	var waves []term.Row
	for _, w := range ro.Waves {
		why := w.Phase
		if w.Why != nil && w.Why.Reason != ro.Why.Reason && !p.listsFreezeOf(w.Why) {
			why = p.line(w.Why)
		} else if w.Why != nil {
			why = p.reason(w.Why.Reason) // its message is printed above
		}
		waves = append(waves, term.Row{Cells: []string{
			w.Name, status.Ratio{Done: w.Succeeded, Total: w.Planned}.String(), fmt.Sprintf("%d (max %d)", w.Active, w.MaxConcurrency),
			fmt.Sprintf("%d (max %d)", w.Failed, w.MaxFailures), strconv.Itoa(w.Deferred), why,
		}})
	}
	p.table("WAVES", "WAVE DONE RUNNING FAILED DEFERRED WHY", waves)
	p.clustersOf(ro)
}

// clustersOf lists each cluster with its machines in the report of a policy, and otherwise only the clusters that need attention.
func (p *page) clustersOf(ro Rollout) {
	if p.Policy == "" {
		for c := range ro.Clusters {
			// Proposals have a list of their own, and the rollout that upgrades a cluster says more than one that waits for it.
			isListedElsewhere := c.Branch != "" || c.AwaitsClaim || (c.IsUpgrading && c.Stage != status.StageUpgrading)
			if !isUneventful(*c) && !isListedElsewhere {
				p.text.WriteString(p.cluster(*c))
			}
		}
		return
	}
	var clusters []term.Row
	for c := range ro.Clusters {
		clusters = append(clusters, term.Row{Above: p.cluster(*c)})
		clusters = append(clusters, machineRows(*c)...)
	}
	p.table("CLUSTERS AND MACHINES", "MACHINE STATE VERSION", clusters)
}

func (ro Rollout) targetText() string {
	switch {
	case ro.RepairBy != "":
		return ro.Repair + ", after rollout " + ro.RollbackOf + "; requested by " + ro.RepairBy
	case ro.RollbackOf != "":
		return ro.Repair + ", after rollout " + ro.RollbackOf
	case strings.Contains(ro.Target, ro.Version):
		return ro.Target
	}
	return join(ro.Target, ro.Version)
}

// cluster returns the header above the machines of a cluster.
func (p *page) cluster(c status.RolloutCluster) string {
	state := []string{c.Phase, c.Done().String() + " machines", "wave " + c.Wave}
	if c.Repaired != "" {
		state = append(state, c.Repaired)
	}
	switch {
	case c.Deleted:
		state = append(state, "no longer exists")
	case c.AtTarget && !c.Broken:
		state = append(state, "at the target now")
	case c.Broken:
		state = append(state, "broken")
	case c.Health == status.Unhealthy && c.Stage != status.StageUpgrading:
		state = append(state, "not healthy")
	}
	header := "\n" + wrap("", "  ", p.name(c.Namespace, c.Name)+": "+join(state...))
	why := whyWithError(c)
	if why != nil && why.Reason == policy.ReasonProven && c.EndedAt != nil && !p.all {
		header += wrap("  ", "  ", "Upgraded "+text.At(c.EndedAt.UTC(), p.Time.Time))
	} else {
		header += p.wrapped("  ", "  ", p.wait(brief(why, why.Own() == nil || p.listsFreezeOf(why)))) // a shared message is printed above
	}
	if c.Reachable != string(metav1.ConditionTrue) && !c.Deleted {
		header += wrap("  ", "  ", "This may be stale: "+p.lastReachable(c))
	}
	return header
}

// lastReachable describes when the management cluster of a cluster was last reachable.
func (p *page) lastReachable(c status.RolloutCluster) string {
	at := slices.IndexFunc(p.ManagementClusters, func(mc ManagementCluster) bool {
		return mc.Namespace == c.Namespace && mc.Name == c.ManagementCluster
	})
	if at < 0 {
		return "management cluster " + c.ManagementCluster + " is not registered"
	}
	mc := p.ManagementClusters[at]
	text := "management cluster " + mc.Name + " is unreachable"
	if !mc.Seen.IsZero() {
		text += ", last seen " + term.Ago(mc.Seen.Time, p.Time.Time)
	}
	return text
}

// machineRows lists the machines of a cluster, or counts them by node group if not all are known.
func machineRows(c status.RolloutCluster) []term.Row {
	var rows []term.Row
	told := reasonLine(whyWithError(c))
	for _, m := range c.Machines {
		about := installed(m.Kubelet, m.Release)
		if m.Attempts > 1 && m.State == status.MachineDone {
			about += fmt.Sprintf("; after %s", text.Count(m.Attempts, "attempt"))
		} else if m.Attempts > 1 {
			about += fmt.Sprintf("; attempt %d of %d", m.Attempts, c.MaxAttempts)
		}
		if last := text.Unrepeated(told, term.Line(m.LastError)); last != "" && m.State != status.MachineDone {
			about += "; last error: " + last
		}
		rows = append(rows, term.Row{Cells: []string{m.Name, m.State, about}})
	}
	if c.MachinesLeftOff == 0 {
		return rows
	}
	for _, o := range c.Groups {
		rows = append(rows, term.Row{Cells: []string{
			o.Name, term.Plural(o.Total, "machine"), installed(countsText(o.ByKubelet), countsText(o.ByRelease)),
		}})
	}
	return rows
}

// unknown replaces a value that a machine does not report.
const unknown = "unknown"

// installed is the kubelet version of machines, and the release if they were upgraded in place.
func installed(kubelet, release string) string {
	kubelet = cmp.Or(kubelet, unknown)
	if release == "" || release == unknown || strings.HasPrefix(release, "clusterAPI=") {
		return kubelet
	}
	return kubelet + " " + release
}

func (p *page) managementClusters() {
	var members []term.Row
	for _, mc := range p.ManagementClusters {
		members = append(members, term.Row{Cells: []string{
			p.name(mc.Namespace, mc.Name), mc.Engine, mc.Access, cmp.Or(mc.ClusterAPIRelease, "unknown"), strconv.Itoa(mc.Clusters), strconv.Itoa(mc.Machines),
			p.age(mc.Seen), cmp.Or(reasonLine(mc.Why), readyWord(mc.Ready)),
		}})
	}
	p.table("MANAGEMENT CLUSTERS", "NAME ENGINE ACCESS CAPI CLUSTERS MACHINES SEEN WHY", members)
}

// listsFreezeOf reports whether a wait is for a Freeze that the table of Freezes describes.
func (p *page) listsFreezeOf(why *advice.Why) bool {
	return why.Reason == policy.ReasonFrozen && slices.ContainsFunc(p.Freezes, func(f status.Freeze) bool { return f.Active })
}

// withVerdict returns the reason of a rollout. If it has halted during an incident, the verdict decides whether its release continues.
func (p *page) withVerdict(ro Rollout) *advice.Why {
	undecided := slices.ContainsFunc(p.Incidents, func(x status.Incident) bool {
		stops := x.Why.Reason == string(release.IncidentSuspended) || x.Why.Reason == status.StateOwnFault && x.Why.RequiresAction()
		version, _ := release.SplitArtifact(x.Artifact)
		return stops && x.Namespace == ro.Namespace && x.Policy == ro.Policy && version == ro.Version
	})
	if !undecided || ro.Phase != string(fleetv1.RolloutHalted) || ro.Why.Until != fleetv1.UntilEvent {
		return ro.Why
	}
	why := *ro.Why
	why.Until = "verdict"
	return &why
}
