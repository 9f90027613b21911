// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// Overview summarizes the clusters that a policy selects and the rules of its rollout.
type Overview struct {
	// Policy and Namespace identify the policy. Target is its target, and Version the minimum kubelet version.
	Policy    string `json:"policy"`
	Namespace string `json:"namespace,omitempty"`
	Target    string `json:"target"`
	Version   string `json:"version"`
	// Repair is set for a rollback or a correction, such as "rollback to v1.33.4 in eu-1-md".
	Repair string `json:"repair,omitempty"`
	// Continues is the name of the running Rollout that the forecast continues, if any.
	Continues string `json:"continues,omitempty"`
	// Others are the other rollouts of a policy with one version, such as that of new values. The output for a policy with several
	// versions is a SeriesSummary, which lists them all.
	Others []StepSummary `json:"otherRollouts,omitempty"`
	// Members and Selected count the management clusters and clusters that the policy selects. The others break the selected
	// clusters down by their planning result.
	Members    int `json:"members"`
	Selected   int `json:"selected"`
	Planned    int `json:"planned"`
	Patch      int `json:"patch"`
	Minor      int `json:"minor"`
	AtTarget   int `json:"atTarget"`
	Ineligible int `json:"ineligible"`
	// Terms are the rules of each wave, in order.
	Terms []Terms `json:"terms"`
	// Trials are the clusters that go first with each artifact.
	Trials []Trial `json:"trials,omitempty"`
	// Limits apply to all waves together.
	Limits []Limit `json:"limits,omitempty"`
	// ReserveBudget is true if clusters in progress count as failures until they are done.
	ReserveBudget bool `json:"reserveBudget,omitempty"`
	// Calendars and Freezes list only the objects that apply to clusters of the plan.
	Calendars []Calendar `json:"calendars,omitempty"`
	Freezes   []Freeze   `json:"freezes,omitempty"`
	// Checks are the checks of the policy.
	Checks []fleetv1.PolicyCheck `json:"checks,omitempty"`
	// NotSuited are the ineligible clusters, which cannot be upgraded to the target.
	NotSuited []Cluster `json:"notSuited,omitempty"`
	// Skewed has a message for each planned cluster whose workers are newer than its control plane.
	Skewed []string `json:"skewed,omitempty"`
	// Templates are the changes of machine templates and ClusterClasses.
	Templates []TemplateChange `json:"templates,omitempty"`
	// Values lists what the target uses from the release, and Variables the changes of ClusterClass variables.
	Values    []fleetv1.ReleaseValue `json:"values,omitempty"`
	Variables []VariableChange       `json:"variables,omitempty"`
	// Reviews is set if upgrades are proposed.
	Reviews *Reviews `json:"reviews,omitempty"`
	// Notes are about the assumptions of the forecast.
	Notes []string `json:"notes,omitempty"`
	// Verdict is set only in the output for a policy with one version.
	Verdict `json:",inline"`
}

// Verdict is what a user has to know about all rollouts of a forecast.
type Verdict struct {
	Findings findings.List `json:"findings,omitempty"`
	// Warnings has each message of Findings once.
	Warnings []string `json:"warnings,omitempty"`
	// Register has the commands that grant a hub the access, if the inventory is not that of a hub.
	Register []string `json:"register,omitempty"`
}

// Terms are the rules of a wave.
type Terms struct {
	Name   string `json:"name"`
	Canary bool   `json:"canary,omitempty"`
	// Planned of the Selected clusters need an upgrade. TakenBefore counts clusters that also match but are in an
	// earlier wave.
	Planned     int `json:"planned"`
	Selected    int `json:"selected"`
	TakenBefore int `json:"takenBefore,omitempty"`
	// MaxConcurrency and MaxFailures are numbers of clusters.
	MaxConcurrency int `json:"maxConcurrency"`
	MaxFailures    int `json:"maxFailures"`
	// Approvals is the number of required approvals, and Soak the soak duration. Deadline counts only the time in which upgrades are allowed.
	Approvals int    `json:"approvals,omitempty"`
	Soak      string `json:"soakDuration,omitempty"`
	Deadline  string `json:"deadline,omitempty"`
}

// Limit is the maximum number of clusters in progress in each group.
type Limit struct {
	// Label is the key by whose values clusters are grouped. If it is empty, they are grouped by management cluster.
	Label string `json:"label,omitempty"`
	Max   int    `json:"max"`
}

// Calendar is a calendar, and how many of the planned clusters it applies to.
type Calendar struct {
	Name     string `json:"name"`
	Clusters int    `json:"clusters"`
	// Own is true if the calendar applies by its own clusterSelector, not because the policy names it.
	Own bool `json:"ownSelector,omitempty"`
	// Zones are the time zones of its windows.
	Zones []string `json:"zones,omitempty"`
	// Problem is set if the calendar is missing or invalid, and therefore always closed.
	Problem string `json:"problem,omitempty"`
}

// Freeze is a period in which upgrades are stopped.
type Freeze struct {
	Name   string `json:"name"`
	By     string `json:"by,omitempty"`
	Reason string `json:"reason,omitempty"`
	// Clusters counts the clusters that it covers; 0 means all. If NewClustersOnly is true, clusters that have started continue.
	Clusters        int       `json:"clusters,omitempty"`
	NewClustersOnly bool      `json:"newClustersOnly,omitempty"`
	From            time.Time `json:"from,omitzero"`
	Until           time.Time `json:"until,omitzero"`
}

func (r *Rollout) overviewOf(t *Simulation) Overview {
	target := r.Hub.Rollout.Spec.Target
	h := Overview{
		Policy: r.Policy.Name, Namespace: r.Policy.Namespace, Target: model.Text(target), Version: target.Version,
		Members: r.members(), Selected: r.Plan.Total, Planned: r.Plan.Patch + r.Plan.Minor, Patch: r.Plan.Patch,
		Minor: r.Plan.Minor, AtTarget: len(r.Plan.AtTarget), Ineligible: len(r.Plan.Ineligible), Skewed: r.Plan.Skewed,
		Calendars: r.calendars(), Checks: r.Hub.CheckRules(), ReserveBudget: r.Fleet.ReserveBudget, Notes: r.recoveryNotes(),
		Values: target.Values, Repair: r.Hub.Rollout.Spec.Rollback.Summary(), Trials: r.trials(t), Reviews: r.reviews(t),
	}
	h.addReplacements(r.Hub)
	if r.continued {
		h.Continues, h.AtTarget = r.Hub.Rollout.Name, int(r.Hub.Rollout.Status.Plan.AtTarget)
	}
	for i, w := range r.Plan.Waves {
		rules := r.Fleet.Waves[i] // the fleet has the waves of the plan, and then catch-up
		h.Terms = append(h.Terms, Terms{
			Name: w.Name, Canary: w.Canary, Planned: w.Planned, Selected: w.Selected, TakenBefore: w.TakenBefore,
			MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures, Approvals: rules.ApprovalsNeeded(),
			Soak: term.Duration(r.Fleet.Expedite.Shorten(rules.Soak)), Deadline: term.Duration(rules.Deadline),
		})
	}
	for _, l := range r.Fleet.Limits {
		h.Limits = append(h.Limits, Limit{Label: l.Label, Max: l.Max})
	}
	for _, f := range r.Fleet.Freezes {
		if !f.Until.IsZero() && !f.Until.After(r.At) {
			continue
		}
		h.Freezes = append(h.Freezes, Freeze{
			Name: f.Name, By: f.By, Reason: f.Reason, Clusters: len(f.Clusters), NewClustersOnly: f.NewClustersOnly, From: f.From,
			Until: f.Until,
		})
	}
	for _, refused := range r.Plan.Ineligible {
		h.NotSuited = append(h.NotSuited, Cluster{Path: refused.Path, Reason: refused.Reason, Message: refused.Message})
	}
	return h
}

// members counts the management clusters of the selected clusters.
func (r *Rollout) members() int {
	seen := map[string]bool{}
	for _, cu := range r.Hub.ClusterUpgrades {
		seen[cu.Spec.ManagementCluster] = true
	}
	for _, path := range r.Plan.AtTarget {
		member, _, _ := strings.Cut(path, "/")
		seen[member] = true
	}
	return len(seen)
}

// calendars returns the calendars that apply to planned clusters, by name.
func (r *Rollout) calendars() []Calendar {
	clusters := map[string]int{}
	for i := range r.Fleet.Clusters {
		for _, key := range r.Fleet.Clusters[i].Calendars {
			clusters[key]++
		}
	}
	byName := map[string]Calendar{}
	for _, key := range slices.Sorted(maps.Keys(clusters)) {
		if key == policy.NoCalendar {
			continue
		}
		used := r.Fleet.Calendars[key]
		c := byName[used.Name]
		c.Name, c.Own = used.Name, !slices.Contains(r.namedCalendars(), used.Name)
		c.Clusters += clusters[key]
		if used.Hours == nil {
			c.Problem = used.Message
		} else if zone := used.Hours.Location().String(); !slices.Contains(c.Zones, zone) {
			c.Zones = append(c.Zones, zone)
		}
		byName[used.Name] = c
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b Calendar) int { return cmp.Compare(a.Name, b.Name) })
}
