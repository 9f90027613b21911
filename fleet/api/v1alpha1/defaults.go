// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// A policy with only the required fields is the safest one, and each further setting relaxes something. This file resolves the settings
// that a policy omits. Other code calls these methods, and does not read those fields. Each takes the objects on which its default
// depends, so that a caller cannot forget one.
//
// No default is set in the CRD or written into a Target, whose JSON names a Rollout.
//
// Some methods take the Rollout for which they are asked; nil means the next one. See RolloutSpec.Defaults.

const (
	// DefaultSoak is the soak of the canaries.
	DefaultSoak = 30 * time.Minute
	// DefaultFollowSoak is their soak in a policy with follow, whose rollouts no user watches.
	DefaultFollowSoak = 4 * time.Hour
	// DefaultMinAge is how long a release from a public source waits, so that its publisher can withdraw it.
	DefaultMinAge = 72 * time.Hour
	// WaveRest is the name of the only wave of a policy that lists none.
	WaveRest = "rest"
	// DefaultCheckName is the name of the default check, unless the policy has a check of that name.
	DefaultCheckName = "workloads"
)

// hasDefaults reports whether a Rollout gets the defaults that would change its digest, or let the hub act on it.
func (ro *Rollout) hasDefaults() bool { return ro == nil || ro.Spec.Defaults }

// RecoversAutomatically reports whether the hub continues a Rollout that it has stopped.
func (s *RolloutPolicySpec) RecoversAutomatically(ro *Rollout) bool {
	if s.Recovery == "" {
		return ro.hasDefaults()
	}
	return s.Recovery == RecoveryAutomatic
}

// RecoversAutomatically is false for a policy that was deleted, which is nil or has no name.
func (p *RolloutPolicy) RecoversAutomatically(ro *Rollout) bool {
	return p != nil && p.Name != "" && p.Spec.RecoversAutomatically(ro)
}

// HasPatchPolicies reports whether a policy only does a minor upgrade, and leaves patches to those of patchedBy. It is false for nil.
func (p *RolloutPolicy) HasPatchPolicies() bool { return p != nil && len(p.Spec.PatchedBy) > 0 }

// RollbackOf returns what the hub undoes by itself in the clusters that a Rollout has broken.
func (s *RolloutPolicySpec) RollbackOf(ro *Rollout) Rollback {
	switch {
	case !s.RecoversAutomatically(ro):
		return RollbackNever
	case s.Rollback != "":
		return s.Rollback
	case ro.hasDefaults():
		return RollbackPatches
	}
	return RollbackNever
}

// CanarySoak returns how long the canaries and the trials of a Rollout must stay healthy.
func (s *RolloutPolicySpec) CanarySoak(ro *Rollout) time.Duration {
	switch {
	case s.Canaries.SoakDuration != nil:
		return s.Canaries.SoakDuration.Duration
	case s.Canaries.None != nil, !ro.hasDefaults():
		return 0
	case s.Target.Follow != nil:
		return DefaultFollowSoak
	}
	return DefaultSoak
}

// MinAge returns how long a release waits. catalog is the one that the policy follows, or nil if that does not exist. A release that
// a user has published, or that staging has verified, does not wait by default.
func (s *RolloutPolicySpec) MinAge(catalog *VersionCatalog) time.Duration {
	switch f := s.Target.Follow; {
	case f == nil:
		return 0
	case f.MinAge != nil:
		return f.MinAge.Duration
	case f.After == "" && catalog != nil && catalog.Spec.Source != "":
		return DefaultMinAge
	}
	return 0
}

// defaultWaves upgrades a tenth of the clusters at a time, and at least two if there are four.
var defaultWaves = []Wave{{Name: WaveRest, Rest: new(true), MaxConcurrency: new(intstr.FromString("10%")), MinConcurrency: 2}}

// WavesOrDefault returns the waves after the canaries. The result must not be modified.
func (s *RolloutPolicySpec) WavesOrDefault() []Wave {
	if len(s.Waves) == 0 {
		return defaultWaves
	}
	return s.Waves
}

// UpgradesBehind reports whether a further Rollout upgrades the clusters that the last one has left behind. A policy with fixed versions
// does so only on request, because it may have finished long ago. So does one that would change their minor version without patchedBy.
func (s *RolloutPolicySpec) UpgradesBehind() bool {
	if s.CatchUp != nil && s.CatchUp.Behind != "" {
		return s.CatchUp.Behind == BehindUpgrade
	}
	keepsMinor := s.Target.MinorUpgrade != MinorUpgradeAllow
	return s.Target.Follow != nil && (keepsMinor || len(s.PatchedBy) > 0)
}

// ChecksOf returns the checks of a Rollout: those that the policy names, and the default check wherever none of them has builtin
// Workloads. checks are the Checks of the namespace.
func (s *RolloutPolicySpec) ChecksOf(ro *Rollout, checks []*Check) []PolicyCheck {
	isTurnedOff := s.CheckWorkloads != nil && !*s.CheckWorkloads
	if isTurnedOff || !ro.hasDefaults() {
		return s.Checks
	}
	name := DefaultCheckName
	for slices.ContainsFunc(s.Checks, func(c PolicyCheck) bool { return c.Name == name }) {
		name = "default-" + name
	}
	all := slices.Clone(s.Checks)
	for _, rule := range s.defaultChecks() {
		rule.Name = name
		rule.Default = true
		if rule, isNeeded := s.whereUnchecked(rule, checks); isNeeded {
			all = append(all, rule)
		}
	}
	return all
}

// defaultChecks returns the points of the default check.
func (s *RolloutPolicySpec) defaultChecks() (rules []PolicyCheck) {
	if s.Target.ClusterAPI == nil {
		rules = append(rules, PolicyCheck{At: AfterMachine})
	}
	rules = append(rules, PolicyCheck{At: AfterCluster})
	var soaking []string
	if s.Canaries.None == nil {
		soaking = append(soaking, WaveCanaries)
	}
	for _, w := range s.Waves {
		// A minor upgrade has the canaries of production in a later wave.
		if s.Target.MinorUpgrade == MinorUpgradeAllow && w.SoakDuration != nil {
			soaking = append(soaking, w.Name)
		}
	}
	if len(soaking) > 0 {
		rules = append(rules, PolicyCheck{At: Soak, Waves: soaking})
	}
	return rules
}

// whereUnchecked limits a rule to the waves in which no check of the policy has builtin Workloads at its point.
func (s *RolloutPolicySpec) whereUnchecked(rule PolicyCheck, checks []*Check) (limited PolicyCheck, isNeeded bool) {
	isChecked := func(wave string) bool {
		return slices.ContainsFunc(s.Checks, func(own PolicyCheck) bool {
			spec := own.SpecIn(checks)
			return own.RunsAt(rule.At) && own.AppliesTo(wave) && spec != nil && spec.Builtin == BuiltinWorkloads
		})
	}
	waves := rule.Waves
	if waves == nil {
		waves = []string{WaveCanaries}
		for _, w := range s.WavesOrDefault() {
			waves = append(waves, w.Name)
		}
	}
	if !slices.ContainsFunc(waves, isChecked) {
		return rule, true
	}
	rule.Waves = slices.DeleteFunc(waves, isChecked)
	return rule, len(rule.Waves) > 0
}

// imageCheck returns upgrade.imageCheck. An upgrade in place has no image.
func (s *RolloutPolicySpec) imageCheck() ImageCheck {
	written := cmp.Or(s.Upgrade, &PolicyUpgrade{}).ImageCheck
	if s.Target.ClusterAPI == nil {
		return written
	}
	return cmp.Or(written, ImageCheckStrict)
}

func (s *RolloutPolicySpec) finishesInWindow() bool {
	return s.Upgrade == nil || s.Upgrade.FinishInWindow == nil || *s.Upgrade.FinishInWindow
}

// CalendarsOf divides spec.calendars for a Rollout. The common ones apply to each cluster. If the policy names several with a
// clusterSelector, those are regional: they work like calendarsByCluster. calendars are the MaintenanceCalendars of the namespace.
func (s *RolloutPolicySpec) CalendarsOf(ro *Rollout, calendars []*MaintenanceCalendar) (common, regional []string) {
	for _, name := range s.Calendars {
		hasSelector := func(c *MaintenanceCalendar) bool { return c.Name == name && c.Spec.ClusterSelector != nil }
		if slices.ContainsFunc(calendars, hasSelector) {
			regional = append(regional, name)
		} else {
			common = append(common, name)
		}
	}
	if len(regional) <= 1 || !ro.hasDefaults() {
		return s.Calendars, nil
	}
	return common, regional
}

// FollowsRevisions reports whether each revision of the snap is a release. By default it is if the catalog reads the revisions of the
// policy's channel, and the policies whose results it waits for verify revisions too. policies and catalogs are those of the namespace.
func (s *RolloutPolicySpec) FollowsRevisions(policies []*RolloutPolicy, catalogs []*VersionCatalog) bool {
	f := s.Target.Follow
	if f == nil {
		return false
	}
	if f.Revisions != nil {
		return *f.Revisions
	}
	isStable := s.Target.Channel != nil && strings.TrimSuffix(*s.Target.Channel, "/stable") == "${minor}-classic"
	readsStore := func(c *VersionCatalog) bool { return c.Name == f.Catalog && c.Spec.Source == SourceSnap }
	if !isStable || !slices.ContainsFunc(catalogs, readsStore) {
		return false
	}
	earlier := s.PatchedBy
	if f.After != "" {
		earlier = []string{f.After}
	}
	for _, name := range earlier {
		i := slices.IndexFunc(policies, func(p *RolloutPolicy) bool { return p.Name == name })
		// The policies may form a cycle, so each is asked once.
		if i < 0 || !policies[i].Spec.FollowsRevisions(slices.Concat(policies[:i], policies[i+1:]), catalogs) {
			return false
		}
	}
	return true
}

// Announces reports whether the hub announces the upgrades of the policy's clusters.
func (s *RolloutPolicySpec) Announces() bool { return s.Announce == nil || *s.Announce }

// AnnouncesIn is Announces for the clusters of a management cluster. By default, one that the hub may not upgrade gets no announcement.
func (s *RolloutPolicySpec) AnnouncesIn(mc *ManagementCluster) bool {
	if s.Announce != nil {
		return *s.Announce
	}
	return mc != nil && mc.WhyReadOnly(s.Target.ClusterAPI) == ""
}

// Annotates reports whether an announcement may change the annotations of a Cluster. If its ClusterClass reads them, each change replaces
// machines. If the hub cannot rule that out, a user does so by writing announce.
func (s *RolloutPolicySpec) Annotates(wc *WorkloadCluster) bool {
	switch reads := wc.Status.ClassReadsAnnotations; {
	case wc.Status.ClusterClass == "":
		return s.Announces()
	case reads == nil:
		return s.Announce != nil && *s.Announce
	default:
		return s.Announces() && !*reads
	}
}

// deferralMax returns deferral.max. Its default sets no limit.
func (s *RolloutPolicySpec) deferralMax() *metav1.Duration {
	return cmp.Or(cmp.Or(s.Deferral, &Deferral{}).Max, &metav1.Duration{Duration: UnlimitedDeferral})
}

// DrainOf returns the drain before each refresh in a cluster, or nil if there is none. Kubernetes requires one before a kubelet
// changes its minor version, but the Pods of an only node have nowhere to go.
func (s *RolloutPolicySpec) DrainOf(wc *WorkloadCluster, changesMinor bool) *Drain {
	if written := s.Upgrade.Settings().Drain; written != nil {
		return written
	}
	if !changesMinor || s.Target.ClusterAPI != nil || cmp.Or(s.Upgrade, &PolicyUpgrade{}).NoDrain {
		return nil
	}
	nodes := cmp.Or(wc.Status.ControlPlane, &OwnerStatus{}).Replicas
	for i := range wc.Status.Pools {
		nodes += wc.Status.Pools[i].Replicas
	}
	if nodes <= 1 {
		return nil
	}
	return &Drain{Timeout: &metav1.Duration{Duration: DefaultDrainTimeout}}
}

// OmitsContinuouslyApplied reports whether the policy omits the clusters in which a tool would undo its upgrade. No tool undoes a refresh.
func (s *RolloutPolicySpec) OmitsContinuouslyApplied() bool {
	return s.Target.ClusterAPI != nil && s.Clusters.ContinuouslyApplied != ContinuouslyAppliedInclude
}
