// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package plan assigns the selected clusters to waves before a rollout starts, and defines the digest that an approval
// covers: the plan and its settings.
package plan

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Plan assigns clusters to waves, and lists those that are already at the target or are ineligible. The same input always
// produces the same plan.
//
// Hash is computed from its JSON, so the keys of this type and of its parts, and their order, are stored data.
type Plan struct {
	// Waves are in rollout order, starting with the canaries if there are any.
	Waves []Wave `json:"Waves"`
	// Ineligible are the selected clusters that cannot be upgraded to the target, sorted by path.
	Ineligible []Ineligible `json:"Ineligible"`
	// AtTarget are the paths of the clusters that need no upgrade.
	AtTarget []string `json:"AtTarget"`
	// Verified is the verified version per architecture, taken from canaries that are already at the target.
	Verified map[string]string `json:"Proven"`
	// Patch and Minor count the planned clusters that stay in their minor version, and those that leave it. Total counts
	// all selected clusters.
	Patch int `json:"Patch"`
	Minor int `json:"Minor"`
	Total int `json:"Total"`
	// Skewed names the planned clusters whose workers are already newer than their control plane, with the versions. It is
	// not part of the hash.
	Skewed []string `json:"-"`
	// Hash changes whenever the target, clusters, their order or the limits do.
	Hash string `json:"Hash"`
}

// These names are reserved for the waves that the hub adds.
const (
	// CanaryWave is the wave of canaries.
	CanaryWave = "canaries"
	// catchUpWave comes after the last wave.
	catchUpWave = "catch-up"
)

// Wave is one wave of a plan.
type Wave struct {
	// Name is the name from the policy, or CanaryWave.
	Name string `json:"Name"`
	// Canary is true for the canary wave.
	Canary bool `json:"Canary"`
	// Clusters are the clusters to upgrade, in order.
	Clusters []Cluster `json:"Clusters"`
	// Planned is the number of Clusters. Percentage limits are resolved against it.
	Planned int `json:"Planned"`
	// Selected is how many clusters are in the wave, including those that need no upgrade or are ineligible.
	Selected int `json:"Selected"`
	// TakenBefore is how many clusters match the wave but are in an earlier one. It is not part of the hash.
	TakenBefore int `json:"-"`
	// MaxConcurrency and MaxFailures are the limits as counts.
	MaxConcurrency int `json:"MaxConcurrency"`
	MaxFailures    int `json:"MaxFailures"`
}

// Cluster is one planned cluster.
type Cluster struct {
	// ID, Path and Member are copied from the Candidate. Only the hash uses Member.
	ID     string `json:"ID"`
	Path   string `json:"Path"`
	Member string `json:"Member"`
	// Position is the 1-based position of the cluster in the rollout.
	Position int `json:"Position"`
	// Recheck means that it is at the target, and is planned only for its checks.
	Recheck bool `json:"Recheck,omitzero"`
}

// Ineligible is a cluster that cannot be upgraded to the target.
type Ineligible struct {
	// ID and Path are copied from the Candidate.
	ID   string `json:"ID"`
	Path string `json:"Path"`
	// Reason is one of the reasons of package policy for ineligible clusters.
	Reason  string `json:"Reason"`
	Message string `json:"Message"`
}

// Error is the reason why a plan cannot be created yet. No upgrade starts until it is resolved.
type Error struct {
	// Reason is one of the reasons of package policy for planning.
	Reason string
	// Message describes the next step, and names at most ten clusters.
	Message string
}

// Error implements the error interface.
func (e *Error) Error() string { return e.Message }

// Make puts each selected cluster into exactly one wave, canaries first, and lists those that need no upgrade or are
// ineligible. It returns an *Error if the input is invalid or incomplete.
func Make(in Input) (Plan, error) {
	if err := in.check(); err != nil {
		return Plan{}, err
	}
	all := entries(in.Candidates)
	if err := in.checkCandidates(all); err != nil {
		return Plan{}, err
	}
	if _, why := in.MissingValues(); why.Reason != "" {
		return Plan{}, &Error{Reason: why.Reason, Message: why.Message}
	}
	p := planner{in: in}
	canaries, others := in.splitCanaries(all)
	if err := p.addCanaries(canaries); err != nil {
		return Plan{}, err
	}
	left := others
	for i, spec := range in.Waves {
		var taken []*entry
		taken, left = selectForWave(i, spec, left, len(others))
		p.add(Wave{Name: spec.Name}, spec, i, taken)
	}
	if len(left) > 0 {
		return Plan{}, planError(policy.ReasonClustersInNoWave, "%s are in no wave: add a wave with "+
			"rest: true, or select fewer clusters", paths(left))
	}
	p.finish(all)
	return p.plan, nil
}

// CheckUseful returns an *Error if the plan would upgrade nothing although clusters are not at the target. Such a plan is not
// run, because it would wrongly report success.
func (p Plan) CheckUseful() error {
	omitted := func(c Ineligible) bool { return c.Reason == policy.ReasonFailedBefore } // Only a rollout that has ended can be restarted.
	if p.Patch+p.Minor > 0 || len(p.Ineligible) == 0 || slices.ContainsFunc(p.Ineligible, omitted) {
		return nil
	}
	var refused []string
	for _, c := range p.Ineligible {
		refused = append(refused, fmt.Sprintf("%s (%s)", c.Path, policy.Phrase(c.Reason)))
	}
	return planError(policy.ReasonNoClusters, "nothing can be upgraded, because the target cannot be applied to %s; %s",
		policy.JoinNames(refused), p.Ineligible[0].Message)
}

// checkCandidates sets the eligibility of every candidate. It returns an error that names those with missing inventory data.
func (in Input) checkCandidates(all []*entry) error {
	ec := eligibilityChecker{Input: in, byVersions: map[string]eligibility{}}
	known := true
	for _, e := range all {
		e.eligibility = ec.check(e.Candidate)
		known = known && e.eligibility.unknown == ""
	}
	if known {
		return nil
	}
	var unknown []string
	why := ""
	for _, e := range inPlanOrder(all) {
		if e.eligibility.unknown != "" {
			unknown = append(unknown, e.Path)
			why = cmp.Or(why, e.eligibility.unknown)
		}
	}
	return planError(policy.ReasonInventoryIncomplete, "the plan waits for %s: %s", policy.JoinNames(unknown), why)
}

// planner makes a plan wave by wave.
type planner struct {
	in     Input
	plan   Plan
	placed int
}

// addCanaries adds the first wave: one cluster at a time, and none may fail.
func (p *planner) addCanaries(canaries []*entry) error {
	if len(canaries) == 0 && p.in.NoCanaries {
		return nil
	}
	if len(canaries) == 0 {
		return planError(policy.ReasonClusterNotFound, "no selected cluster is a canary: specify one, or set canaries: {none: true}")
	}
	var refused []string
	why := ""
	for _, e := range inPlanOrder(canaries) {
		if e.eligibility.reason != "" && !policy.ReasonIs(e.eligibility.reason, policy.SitsOut) {
			refused, why = append(refused, fmt.Sprintf("%s (%s)", e.Path, policy.Phrase(e.eligibility.reason))), cmp.Or(why, e.Path+": "+e.eligibility.message)
		}
	}
	if len(refused) > 0 {
		return planError(policy.ReasonCanaryIneligible, "the target cannot be applied to the canaries %s; %s", policy.JoinNames(refused), why)
	}
	for _, e := range canaries {
		for architecture, kubelet := range e.Kubelets {
			if p.plan.Verified == nil {
				p.plan.Verified = map[string]string{}
			}
			if e.AtTarget && !e.Unchecked && version.Newer(kubelet, p.plan.Verified[architecture]) {
				p.plan.Verified[architecture] = kubelet
			}
		}
	}
	p.add(Wave{Name: CanaryWave, Canary: true}, WaveSpec{}, -1, canaries)
	return nil
}

func (in Input) splitCanaries(all []*entry) (canaries, others []*entry) {
	return partition(all, func(e *entry) bool { return e.CanaryMatch && !in.NoCanaries })
}

// WaveNames returns the wave to which the policy assigns each candidate, by ID.
func (in Input) WaveNames() map[string]string {
	names := make(map[string]string, len(in.Candidates))
	canaries, left := in.splitCanaries(entries(in.Candidates))
	for _, e := range canaries {
		names[e.ID] = CanaryWave
	}
	for i, spec := range in.Waves {
		var taken []*entry
		taken, left = selectForWave(i, spec, left, len(in.Candidates)-len(canaries))
		for _, e := range taken {
			names[e.ID] = spec.Name
		}
	}
	return names
}

// selectForWave picks the clusters of a wave from those that are left. The percentage refers to all clusters other than canaries.
func selectForWave(index int, spec WaveSpec, left []*entry, all int) (taken, rest []*entry) {
	switch {
	case spec.Rest:
		return left, nil
	case spec.Percent > 0:
		count := min(len(left), (all*spec.Percent+99)/100)
		first := make(map[*entry]bool, count)
		for _, e := range inPlanOrder(left)[:count] {
			first[e] = true
		}
		return partition(left, func(e *entry) bool { return first[e] })
	default:
		return partition(left, func(e *entry) bool { return slices.Contains(e.WaveMatches, index) })
	}
}

// add appends a wave with those clusters that need the upgrade and are eligible.
func (p *planner) add(wave Wave, spec WaveSpec, index int, taken []*entry) {
	wave.Selected = len(taken)
	for _, e := range taken {
		e.wave = index
	}
	eligible, unplanned := partition(taken, (*entry).planned)
	for _, e := range unplanned {
		if v := e.eligibility; v.reason != "" {
			p.plan.Ineligible = append(p.plan.Ineligible, Ineligible{e.ID, e.Path, v.reason, e.Path + ": " + v.message})
			continue
		}
		p.plan.AtTarget = append(p.plan.AtTarget, e.Path)
	}
	wave.Planned = len(eligible)
	wave.MaxConcurrency, wave.MaxFailures = spec.Counts(wave.Planned)
	first, others := partition(byLag(inPlanOrder(eligible)), func(e *entry) bool { return e.First })
	for _, e := range slices.Concat(first, others) {
		p.placed++
		wave.Clusters = append(wave.Clusters, Cluster{ID: e.ID, Path: e.Path, Member: e.Member, Position: p.placed, Recheck: e.AtTarget})
		if e.eligibility.skew != "" {
			p.plan.Skewed = append(p.plan.Skewed, e.Path+": "+e.eligibility.skew)
		}
		if e.eligibility.minor {
			p.plan.Minor++
			continue
		}
		p.plan.Patch++
	}
	p.plan.Waves = append(p.plan.Waves, wave)
}

// finish sorts the lists, counts the clusters that earlier waves took from later ones, and adds the hash.
func (p *planner) finish(all []*entry) {
	slices.Sort(p.plan.AtTarget)
	slices.SortFunc(p.plan.Ineligible, func(a, b Ineligible) int { return strings.Compare(a.Path, b.Path) })
	before := len(p.plan.Waves) - len(p.in.Waves)
	for _, e := range all {
		for _, i := range e.WaveMatches {
			if i != e.wave && i >= 0 && i < len(p.in.Waves) {
				p.plan.Waves[before+i].TakenBefore++
			}
		}
	}
	p.plan.Total = len(p.in.Candidates)
	p.plan.Hash = hash(p.in.Target, p.in.Order, p.plan)
}

// hash returns the SHA-256 of the JSON encoding of its arguments.
func hash(parts ...any) string {
	sum := sha256.New()
	// Neither encoding these types nor writing to a hash can fail.
	_ = json.NewEncoder(sum).Encode(parts)
	return hex.EncodeToString(sum.Sum(nil))
}

func planError(reason, format string, args ...any) error {
	return &Error{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

func paths(clusters []*entry) string {
	names := make([]string, 0, len(clusters))
	for _, e := range inPlanOrder(clusters) {
		names = append(names, e.Path)
	}
	return policy.JoinNames(names)
}
