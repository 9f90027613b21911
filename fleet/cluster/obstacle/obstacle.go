// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package obstacle finds what is known to break an upgrade, from the inventory alone. The rules are in rules.go.
package obstacle

import (
	"cmp"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Upgrade is the planned upgrade of one cluster.
type Upgrade struct {
	// Name identifies the Cluster.
	Name       string
	Cluster    *fleetv1.WorkloadClusterStatus
	Management *fleetv1.ManagementCluster
	// Groups are the node groups that have yet to get the target.
	Groups []fleetv1.OwnerStatus
	// Target is a version, a minor version for any of its patches, or empty if no upgrade is planned.
	Target string
	// ClusterAPI has the node image of the target. It may be nil, and may have placeholders.
	ClusterAPI *fleetv1.ClusterAPITarget
	// Committed are the values of a commit. From is empty unless an earlier commit was verified.
	Committed []fleetv1.VariableChange
	// Edits are the lines of that commit. They are empty unless it was rendered.
	Edits []Edit
	// ImageCheck, Restores and UsualChanges are copied from the ClusterUpgrade.
	ImageCheck   fleetv1.ImageCheck
	Restores     bool
	UsualChanges []fleetv1.VariableChange
	// SkipsImageNames omits the rules on the names of new images, so that advice can tell their obstacles from the others.
	SkipsImageNames bool
	// InPlace means that the machines are kept. Declared means that the target is committed to Git.
	InPlace, Declared bool
	// SingleControlPlane is the setting of the policy.
	SingleControlPlane fleetv1.SingleControlPlane
	// MachineTimeout is upgrade.machine.timeout, or zero if the policy has the default.
	MachineTimeout time.Duration
	// Start is the expected start, or zero if that is not known.
	Start, Now time.Time
}

// Severity tells what a finding means for an upgrade.
type Severity int

const (
	// Note is also true of a correct policy and fleet.
	Note Severity = iota
	// Warning is probably a mistake, which the user can fix.
	Warning
	// Refusal means that the hub does not start the cluster.
	Refusal
)

func (s Severity) String() string { return [...]string{"Note", "Warning", "Refusal"}[s] }

// Rule describes one kind of obstacle for the manual.
type Rule struct {
	Name string
	// Severity is the highest that a finding of the rule can have.
	Severity Severity
	Summary  string
}

// Rules returns each rule once, in the order of Findings.
func Rules() (all []Rule) {
	for i := range rules {
		all = append(all, Rule{Name: rules[i].name, Severity: rules[i].severity, Summary: rules[i].summary})
	}
	return slices.Compact(all)
}

// Finding is an obstacle of one upgrade. Its Fix is empty if there is nothing to do.
type Finding struct {
	fleetv1.Finding

	Rule     string
	Severity Severity
	// Unread means that the finding is about a fact that is missing.
	Unread bool
	// Reason is that with which the hub waits for a Refusal: KnownObstacle, which a user can bypass, VersionRefused or OwnerPaused.
	Reason string
}

// Findings applies all rules.
func (u Upgrade) Findings() []Finding { return u.evaluate(func(*rule) bool { return true }) }

// Causes describes the obstacles for which the hub waits with a reason. It is empty if there is none.
func (u Upgrade) Causes(reason string) string {
	var texts []string
	for _, f := range u.evaluate(func(r *rule) bool { return r.severity == Refusal && r.reason() == reason }) {
		if f.Severity == Refusal {
			texts = append(texts, f.String())
		}
	}
	return strings.Join(texts, "; ")
}

func (f Finding) String() string { return strings.TrimSuffix(f.Object+" "+f.Problem+": "+f.Fix, ": ") }

// reason is that with which the hub waits if a finding of the rule is a Refusal.
func (r *rule) reason() string {
	switch {
	case r.refuses:
		return policy.ReasonVersionRefused
	case r.pauses:
		return policy.ReasonOwnerPaused
	}
	return policy.ReasonKnownObstacle
}

// evaluate applies the selected rules. A finding that several node groups or rules have is listed once.
func (u Upgrade) evaluate(selected func(*rule) bool) (all []Finding) {
	apply := func(s subject) {
		for _, m := range s.rule.fact(s) {
			f := s.finding(m)
			isWritten := s.rule.refuses && !s.rule.ofCluster && !s.awaitsWrite()
			isListed := slices.ContainsFunc(all, func(other Finding) bool { return other.Finding == f.Finding })
			if !isWritten && !isListed {
				all = append(all, f)
			}
		}
	}
	for i := range rules {
		switch row := &rules[i]; {
		case !selected(row):
		case row.ofCluster:
			apply(subject{&u, u.Cluster.ControlPlane, row})
		default:
			for k := range u.Groups {
				if s := (subject{&u, &u.Groups[k], row}); s.applies() {
					apply(s)
				}
			}
		}
	}
	return all
}

// subject is one rule for one node group.
type subject struct {
	*Upgrade
	group *fleetv1.OwnerStatus
	rule  *rule
}

func (s subject) id() string { return s.group.Kind + "/" + s.group.Name }

func (s subject) isControlPlane() bool {
	return s.Cluster.ControlPlane != nil && s.Cluster.ControlPlane.Kind == s.group.Kind
}

// runs returns the versions of the group. An in-place upgrade leaves that of its spec behind.
func (s subject) runs() (all []string) {
	if !s.InPlace {
		return []string{s.group.Version}
	}
	for _, kubelet := range s.group.ByKubelet {
		all = append(all, kubelet.Name)
	}
	return all
}

func (s subject) changesMinor() bool {
	return slices.ContainsFunc(s.runs(), func(v string) bool { return version.LaterMinor(s.Target, v) })
}

func (s subject) applies() bool {
	from := s.rule.from
	return len(from) == 0 || has(s.Target, from) && slices.ContainsFunc(s.runs(), func(v string) bool { return !has(v, from) })
}

// has reports whether a version has a change, given the first version with it of each minor version. A version without a patch may have it.
func has(v string, first []string) bool {
	return version.LaterMinor(v, first[len(first)-1]) ||
		slices.ContainsFunc(first, func(listed string) bool {
			return version.Fits(v, listed) || version.OnlyMinor(v) && version.Fits(listed, v)
		})
}

func (s subject) finding(m match) Finding {
	f := Finding{Finding: s.describe(m), Rule: s.rule.name, Severity: s.severity(m), Unread: m.unknown != "" && !m.mistake}
	f.Warning = f.Severity != Refusal
	if f.Severity == Refusal {
		f.Reason = s.rule.reason()
	}
	return f
}

// severity lowers that of the rule for each doubt. A doubt that a correct fleet has too gives only a note, since no fix would remove it.
func (s subject) severity(m match) Severity {
	switch {
	case m.unknown != "" && m.onRequest && s.ImageCheck == fleetv1.ImageCheckStrict:
		return Refusal
	case m.mistake:
		return min(s.rule.severity, Warning)
	case m.unknown != "", m.unless != "":
		return Note
	case s.dependsOnPatch(), m.onRequest && !s.ImageCheck.Waits():
		return min(s.rule.severity, Warning)
	}
	return s.rule.severity
}

// dependsOnPatch reports whether the target is a minor version of which only later patches have the obstacle.
func (s subject) dependsOnPatch() bool {
	return len(s.rule.from) > 0 && !has(s.earliestTarget(), s.rule.from)
}

func (s subject) describe(m match) fleetv1.Finding {
	if m.unknown != "" || m.complete {
		return fleetv1.Finding{Object: m.object, Problem: m.text, Fix: cmp.Or(m.unknown, m.fix)}
	}
	fill := strings.NewReplacer("${target}", s.Target, "${fix}", m.fix, "${releases}", strings.Join(s.rule.releases, ", ")+" or later").Replace
	f := fleetv1.Finding{Object: m.object, Problem: strings.TrimSuffix(m.text+", "+fill(s.rule.effect), ", "), Fix: fill(s.rule.fix)}
	if s.rule.fixEdits || s.rule.fixReplaces {
		f.Fix += s.origin(m)
	}
	if s.rule.fixReplaces && s.followsConfig() {
		f.Fix += "; that edit can replace machines at once, outside any window"
	}
	if s.dependsOnPatch() {
		m.unless = "the patch is older than " + strings.Join(s.rule.from, ", ")
	}
	if m.unless != "" && s.rule.severity == Refusal {
		f.Problem += ", unless " + m.unless
	}
	return f
}

// origin completes the advice to edit an object. If a ClusterClass or a chart generates that object, a direct edit would be reverted.
func (s subject) origin(m match) (advice string) {
	class := s.Cluster.ClusterClass
	if class != "" && !m.namesSource && !s.rule.ofCluster {
		advice = "; ClusterClass " + class + " generates the node groups, so make that edit in its templates, or in spec.topology of the Cluster"
	}
	switch tool := cmp.Or(s.Cluster.GitOps, &fleetv1.GitOpsStatus{}).Object; {
	case s.isFromHelm():
		advice += "; the cluster comes from " + tool + ", so edit its values or its chart, and not the generated objects"
	case strings.HasPrefix(tool, "Application"):
		advice += "; the cluster comes from " + tool + ", so edit its source or its Helm values, and not the generated objects"
	}
	return advice
}

// isFromHelm reports whether a HelmRelease or a plain Helm release applies the cluster.
func (s subject) isFromHelm() bool {
	return s.Cluster.GitOps != nil && strings.HasPrefix(s.Cluster.GitOps.Object, "Helm")
}

// followsConfig reports whether Cluster API replaces the machines of the group when its configuration changes. It does not watch the
// template of workers, unless a ClusterClass generates that.
func (s subject) followsConfig() bool {
	isWatched := s.isControlPlane() || s.Cluster.ClusterClass != ""
	return isWatched && !s.group.Hosted
}

func (s subject) earliestTarget() string {
	if version.OnlyMinor(s.Target) {
		return s.Target + ".0"
	}
	return s.Target
}
