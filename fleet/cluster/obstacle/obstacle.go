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

// Find returns the obstacles of an upgrade, except for its Refusals. Each is a warning unless the failure is certain.
func Find(u Upgrade) []fleetv1.Finding {
	all, _ := evaluate(u, rules[:], false)
	return all
}

// Refusals returns the obstacles that a user cannot bypass.
func (u Upgrade) Refusals() []fleetv1.Finding {
	all, _ := evaluate(u, rules[:], true)
	return all
}

// Check returns the Refusals, the other obstacles, and warnings about what Windlass has not examined. unread is the part of them that is
// about missing facts.
func (u Upgrade) Check() (all, unread []fleetv1.Finding) {
	all, unread = evaluate(u, append(rules[:], rule{fact: uncheckedFlags}), false)
	all = append(u.Refusals(), all...)
	gap := u.Cluster.Unsupported
	if u.Cluster.ControlPlane == nil {
		gap = cmp.Or(gap, "its control plane is not in the inventory")
	}
	if u.Target == "" {
		gap = cmp.Or(gap, "its next version is unknown")
	}
	if gap == "" {
		return all, unread
	}
	partial := fleetv1.Finding{Object: "Cluster/" + u.Name, Problem: "was not fully checked: " + gap, Fix: seeUnknownFacts, Warning: true}
	return append(all, partial), append(unread, partial)
}

// AddOns describes what a minor upgrade of the control plane leaves as it is. It is empty for any other upgrade.
func (u Upgrade) AddOns() string {
	const kept, page = "a minor upgrade changes none of your add-ons, such as network and storage plugins", " (docs/tasks/minor-upgrade.md#add-ons)"
	switch cp := u.Cluster.ControlPlane; {
	case cp == nil, !(subject{Upgrade: &u, group: cp}).changesMinor():
		return ""
	case cp.Kind == "KubeadmControlPlane":
		return kept + ", and with kubeadm CoreDNS stays until you change clusterConfiguration.dns.imageTag" + page
	}
	return kept + page
}

// evaluate applies the rules that refuse, or the others.
func evaluate(u Upgrade, table []rule, refusing bool) (all, unread []fleetv1.Finding) {
	for i := range table {
		row := &table[i]
		for k := range u.Groups {
			s := subject{&u, &u.Groups[k], row}
			if s.rule.refuses != refusing || !s.applies() {
				continue
			}
			for _, m := range s.rule.fact(s) {
				f := s.finding(m)
				isWritten := refusing && !s.awaitsWrite()
				if isWritten || slices.Contains(all, f) {
					continue
				}
				if all = append(all, f); m.unknown != "" && f.Warning {
					unread = append(unread, f)
				}
			}
		}
	}
	return all, unread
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

func (s subject) finding(m match) fleetv1.Finding {
	if m.unknown != "" || m.complete {
		waits := m.onRequest && s.ImageCheck == fleetv1.ImageCheckStrict
		return fleetv1.Finding{Object: m.object, Problem: m.text, Fix: cmp.Or(m.unknown, m.fix), Warning: !waits}
	}
	fill := strings.NewReplacer("${target}", s.Target, "${fix}", m.fix, "${releases}", strings.Join(s.rule.releases, ", ")+" or later").Replace
	f := fleetv1.Finding{Object: m.object, Problem: strings.TrimSuffix(m.text+", "+fill(s.rule.effect), ", "), Fix: fill(s.rule.fix)}
	f.Warning = !s.rule.certain && !s.rule.refuses
	if s.rule.fixReplaces && s.followsConfig() {
		f.Fix += "; that edit can replace machines at once, outside any window"
	}
	if len(s.rule.from) > 0 && !has(s.earliestTarget(), s.rule.from) {
		m.unless = "the patch is older than " + strings.Join(s.rule.from, ", ")
	}
	if m.unless != "" && s.rule.certain {
		f.Problem, f.Warning = f.Problem+", unless "+m.unless, true
	}
	if m.onRequest && !s.ImageCheck.Waits() {
		f.Warning = true
	}
	return f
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
