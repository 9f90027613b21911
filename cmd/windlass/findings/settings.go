// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// This file lists the settings of a policy whose defaults protect a fleet, so that a plan can print them and a draft can omit them.
// It knows no default: it removes a field, and asks the API what then applies.

// PolicySpec is a policy with the objects on which its defaults depend.
type PolicySpec struct {
	*fleetv1.RolloutPolicySpec
	// Policies and Catalogs are the objects in the namespace of the policy.
	Policies []*fleetv1.RolloutPolicy
	Catalogs []*fleetv1.VersionCatalog
}

// setting is one field of a policy.
type setting struct {
	topic, field string
	// value returns what applies to the next rollout. It is empty if the field has no meaning for the policy.
	value func(PolicySpec) string
	// remove clears the field. Its parents are not nil.
	remove func(PolicySpec)
}

var all = []setting{
	{"Releases", "follow.minAge", minAge, func(p PolicySpec) { p.Target.Follow.MinAge = nil }},
	{"Releases", "follow.revisions", revisions, func(p PolicySpec) { p.Target.Follow.Revisions = nil }},
	{"Canaries", "soakDuration", soak, func(p PolicySpec) { p.Canaries.SoakDuration = nil }},
	{"Checks", "checkWorkloads", checkWorkloads, func(p PolicySpec) { p.CheckWorkloads = nil }},
	{"Checks", "upgrade.imageCheck", imageCheck, func(p PolicySpec) { p.Upgrade.ImageCheck = "" }},
	{"Failures", "recovery", recovery, func(p PolicySpec) { p.Recovery = "" }},
	{"Failures", "rollback", rollback, func(p PolicySpec) { p.Rollback = "" }},
	{"Clusters", "catchUp.behind", behind, func(p PolicySpec) { p.CatchUp.Behind = "" }},
	{"Clusters", "continuouslyApplied", continuouslyApplied, func(p PolicySpec) { p.Clusters.ContinuouslyApplied = "" }},
	{"Upgrades", "upgrade.singleControlPlane", singleControlPlane, func(p PolicySpec) { p.Upgrade.SingleControlPlane = "" }},
	{"Upgrades", "upgrade.noDrain", noDrain, func(p PolicySpec) { p.Upgrade.NoDrain = false }},
	{"Upgrades", "upgrade.finishInWindow", finishInWindow, func(p PolicySpec) { p.Upgrade.FinishInWindow = nil }},
	{"Owners", "deferral.max", deferralMax, func(p PolicySpec) { p.Deferral.Max = nil }},
	{"Owners", "announce", announce, func(p PolicySpec) { p.Announce = nil }},
}

// confirmations are the fields with which a user also settles a doubt of the hub, so that writing their default has an effect.
var confirmations = []string{"follow.revisions", "continuouslyApplied", "announce"}

func minAge(p PolicySpec) string {
	if p.Target.Follow == nil {
		return ""
	}
	return text.Setting(p.MinAge(model.ByName(p.Catalogs)[p.Target.Catalog()]))
}

func isInPlace(p PolicySpec) bool { return model.Method(p.Target.ClusterAPI).Traits().InstallsSnap }

func revisions(p PolicySpec) string {
	if p.Target.Follow == nil || !isInPlace(p) {
		return ""
	}
	return strconv.FormatBool(p.FollowsRevisions(p.Policies, p.Catalogs))
}

func soak(p PolicySpec) string { return text.Setting(p.CanarySoak(nil)) }

func checkWorkloads(p PolicySpec) string {
	return strconv.FormatBool(ptr.Deref(p.CheckWorkloads, true))
}

func imageCheck(p PolicySpec) string { return string(p.Settings().ImageCheck) }

func recovery(p PolicySpec) string {
	if p.RecoversAutomatically(nil) {
		return string(fleetv1.RecoveryAutomatic)
	}
	return string(fleetv1.RecoveryManual)
}

func rollback(p PolicySpec) string { return string(p.RollbackOf(nil)) }

func behind(p PolicySpec) string {
	if p.UpgradesBehind() {
		return string(fleetv1.BehindUpgrade)
	}
	return string(fleetv1.BehindReport)
}

func continuouslyApplied(p PolicySpec) string {
	switch {
	case isInPlace(p):
		return ""
	case p.OmitsContinuouslyApplied():
		return string(fleetv1.ContinuouslyAppliedOmit)
	}
	return string(fleetv1.ContinuouslyAppliedInclude)
}

// noDrain concerns only minor upgrades in place.
func noDrain(p PolicySpec) string {
	if !isInPlace(p) || p.Target.MinorUpgrade != fleetv1.MinorUpgradeAllow {
		return ""
	}
	return strconv.FormatBool(p.Upgrade != nil && p.Upgrade.NoDrain)
}

func singleControlPlane(p PolicySpec) string { return string(p.Settings().SingleControlPlane) }

func finishInWindow(p PolicySpec) string { return strconv.FormatBool(p.Settings().FinishInWindow) }

func deferralMax(p PolicySpec) string {
	if limit := p.Settings().DeferralMax.Duration; policy.LimitsDeferral(limit) {
		return text.Setting(limit)
	}
	return "no limit"
}

func announce(p PolicySpec) string { return strconv.FormatBool(p.Announces()) }

// without returns a copy of a policy that lacks the setting, and any parent that is then empty.
func (s setting) without(p PolicySpec) PolicySpec {
	p.RolloutPolicySpec = p.DeepCopy()
	p.Upgrade = cmp.Or(p.Upgrade, &fleetv1.PolicyUpgrade{})
	p.CatchUp = cmp.Or(p.CatchUp, &fleetv1.CatchUp{})
	p.Deferral = cmp.Or(p.Deferral, &fleetv1.Deferral{})
	if s.value(p) != "" {
		s.remove(p)
	}
	p.Upgrade = nilIfEmpty(p.Upgrade)
	p.CatchUp = nilIfEmpty(p.CatchUp)
	p.Deferral = nilIfEmpty(p.Deferral)
	return p
}

func nilIfEmpty[T comparable](part *T) *T {
	var empty T
	if *part == empty {
		return nil
	}
	return part
}

// WithoutDefaults returns the spec without the fields that only repeat their default.
func (p PolicySpec) WithoutDefaults() fleetv1.RolloutPolicySpec {
	for _, s := range all {
		if shorter := s.without(p); s.value(shorter) == s.value(p) && !slices.Contains(confirmations, s.field) {
			p = shorter
		}
	}
	return *p.RolloutPolicySpec
}

// Text prints the settings in force by topic, and the default of each that the policy overrides.
func (p PolicySpec) Text(name string) string {
	var topics []string
	var advice string
	byTopic := map[string][]string{}
	for _, s := range all {
		value := s.value(p)
		if value == "" {
			continue
		}
		if usual := s.value(s.without(p)); usual != value && usual != "" {
			value += " (default: " + usual + ")"
			advice = "  To restore a default, remove that field from the policy.\n"
		}
		if byTopic[s.topic] == nil {
			topics = append(topics, s.topic)
		}
		byTopic[s.topic] = append(byTopic[s.topic], s.field+": "+value)
	}
	var b strings.Builder
	b.WriteString("Settings in force for policy " + name + ":\n")
	for _, topic := range topics {
		b.WriteString(topicText(topic, byTopic[topic]))
	}
	return b.String() + advice
}

// topicText breaks its lines between two settings, and within one only if that is longer than a line.
func topicText(topic string, settings []string) (lines string) {
	label := fmt.Sprintf("  %-10s", topic)
	indent := strings.Repeat(" ", len(label))
	line := settings[0]
	for _, setting := range settings[1:] {
		if longer := line + ", " + setting; len(indent+longer) < term.Width() {
			line = longer
			continue
		}
		lines += term.Wrap(term.Width(), label, indent, line+",")
		label = indent
		line = setting
	}
	return lines + term.Wrap(term.Width(), label, indent, line)
}
