// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
)

// effect holds the log template and the state change for one kind of event.
type effect struct {
	text  string
	apply func(*simulation, Event)
}

func effects() map[EventKind]effect {
	return map[EventKind]effect{
		MachineFails: {
			"a machine of {cluster} will fail",
			onCluster(func(c *sharedCluster, _ Event) { c.failing = true }),
		},
		ClusterSlow: {
			"machines of {cluster} take {takes} from now on",
			onCluster(func(c *sharedCluster, e Event) { c.machineDuration = e.Takes }),
		},
		ReviewTakes: {
			"reviews for {cluster} take {takes} from now on",
			onCluster(func(c *sharedCluster, e Event) { c.reviewTime = e.Takes }),
		},
		ClusterSick:    {"{cluster} is not healthy", setHealth(policy.Unhealthy)},
		ClusterUnseen:  {"the health of {cluster} is not known", setHealth(policy.HealthUnknown)},
		ClusterWell:    {"{cluster} is healthy again", setHealth(policy.Healthy)},
		ClusterPaused:  {"the Cluster {cluster} is paused", setPaused(true)},
		ClusterResumed: {"the Cluster {cluster} is no longer paused", setPaused(false)},
		ClusterClaimed: {
			"another hub claims {cluster}",
			onCluster(func(c *sharedCluster, _ Event) { c.claimedBy = "another hub" }),
		},
		ClusterFreed: {
			"the other hub releases {cluster}",
			onCluster(func(c *sharedCluster, _ Event) { c.claimedBy = "" }),
		},
		OwnerDefers: {
			"the cluster owner defers {cluster} until {until}",
			onCluster(func(c *sharedCluster, e Event) {
				c.ownerRequest = cluster.OwnerRequest{DeferUntil: e.Until, Hold: e.Until.IsZero(), DeferReason: e.Text, HoldReason: e.Text}
			}),
		},
		ClusterLeaves: {"{cluster} is deleted", onCluster(func(c *sharedCluster, _ Event) { c.deleted = true })},
		CheckFails:    {"check {name} fails in {cluster}", setCheck(true)},
		CheckPasses:   {"check {name} passes in {cluster}", setCheck(false)},
		LabelFlaps:    {"{cluster} loses its label and gets it back", func(*simulation, Event) {}},
		MemberSilent:  {"{member} becomes unreachable", setReady(false)},
		MemberBack:    {"{member} is reachable again", setReady(true)},
		HubDown:       {"the hub stops", func(s *simulation, _ Event) { s.hubDownSince = s.now }},
		HubBack:       {"the hub is running again", func(s *simulation, _ Event) { s.hubDownSince = time.Time{} }},
		Frozen:        {"freeze {name} by {by} of {whom}, from {from} until {until}", (*simulation).addFreeze},
		Thawed:        {"freeze {name} is removed", onFleet(removeFreeze)},
		Approved:      {"{by} approves wave {wave}{expiry}", addApproval(false)},
		Rejected:      {"{by} rejects wave {wave}", addApproval(true)},
		Promoted:      {"{by} ends the soak of wave {wave}", onFleet(promoteWave)},
		PolicyPaused:  {"the policy is paused", onFleet(func(f *policy.Fleet, _ Event) { f.Paused = true })},
		PolicyResumed: {"the policy is no longer paused", onFleet(func(f *policy.Fleet, _ Event) { f.Paused = false })},
		PolicyEdited: {
			"the policy is edited: its digest is {name} now",
			onFleet(func(f *policy.Fleet, e Event) { f.Digest = e.Name }),
		},
		ClusterRolledBack: {"another rollout repairs {cluster}", (*simulation).markRolledBack},
		ReleaseBlocked:    {"{version} is blocked", onFleet(func(f *policy.Fleet, e Event) { f.Blocked = "its VersionCatalog blocks " + e.Version })},
		TargetMoves:       {"the channel now has {version}", (*simulation).moveTarget},
		RolloutCancelled:  {"the rollout is cancelled", onFleet(func(f *policy.Fleet, _ Event) { f.Cancelled = true })},
		TargetChanges:     {"a newer rollout supersedes this one", onFleet(func(f *policy.Fleet, _ Event) { f.Superseded = true })},
	}
}

// applyEvent applies one event and reconciles the clusters that it affects.
func (s *simulation) applyEvent(e Event) {
	ef, known := effects()[e.Kind]
	if !known {
		ef = effect{"ignored, since there is no " + string(e.Kind), func(*simulation, Event) {}}
	}
	for _, r := range s.rollouts {
		isForOtherStep := !e.Lasts() && e.Kind != TargetMoves && !r.installs(e.Version)
		isOver := r.in.Step != "" && r.lastDecision.Ended && r.lastDecision.Phase == policy.PhaseSucceeded
		if !r.outlives(e) && !isForOtherStep && !isOver {
			r.addEntry(EventEntry, "", "%s", e.describe(ef.text, r.formatTime))
		}
	}
	ef.apply(s, e)
	for _, r := range s.rollouts {
		r.needsDecision, r.incremental = true, nil
		for _, rc := range r.clusters {
			if e.affects(rc) {
				rc.reconcile()
			}
		}
	}
}

// describe substitutes the fields of the event into a template.
func (e Event) describe(template string, formatTime func(time.Time) string) string {
	scope, from, expiry := cmp.Or(e.Cluster, "every cluster"), formatTime(e.From), ""
	if e.From.IsZero() {
		from = "now"
	}
	if !e.Until.IsZero() {
		expiry = ", until " + formatTime(e.Until)
	}
	if e.Text != "" {
		template += ": " + e.Text
	}
	return strings.NewReplacer(
		"{cluster}", e.Cluster, "{member}", e.Member, "{wave}", e.Wave, "{name}", e.Name, "{by}", e.By, "{whom}", scope,
		"{from}", from, "{until}", formatTime(e.Until), "{expiry}", expiry, "{takes}", text.Duration(e.Takes),
		"{version}", e.Version,
	).Replace(template)
}

// affects reports whether a cluster must be reconciled after the event.
func (e Event) affects(rc *rolloutCluster) bool {
	switch {
	case e.Kind == HubDown, e.Kind == HubBack:
		return true
	case e.Member != "":
		return rc.member == e.Member
	default:
		return e.Cluster != "" && rc.isNamed(e.Cluster)
	}
}

// isNamed reports whether an event names this cluster, by path or ID.
func (rc *rolloutCluster) isNamed(name string) bool { return rc.path == name || rc.result.ID == name }

// onFleet returns an effect that modifies the fleet of every rollout to which the event applies.
func onFleet(apply func(*policy.Fleet, Event)) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		for _, r := range s.rollouts {
			later := r.in.Step != "" && !e.Lasts() && e.At.Before(r.in.From)
			if !later && !r.outlives(e) && r.installs(e.Version) {
				apply(&r.fleet, e)
			}
		}
	}
}

// onCluster returns an effect that modifies the cluster that the event names.
func onCluster(apply func(*sharedCluster, Event)) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		for _, r := range s.rollouts {
			for _, rc := range r.clusters {
				if rc.isNamed(e.Cluster) {
					apply(rc.sharedCluster, e)
					return
				}
			}
		}
	}
}

func setPaused(paused bool) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		onCluster(func(c *sharedCluster, _ Event) { c.setPaused(paused, s.now) })(s, e)
	}
}

func setHealth(health policy.Health) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		onCluster(func(c *sharedCluster, _ Event) {
			if c.health != health {
				c.health, c.healthSince = health, s.now
			}
		})(s, e)
	}
}

// setReady returns an effect that makes a management cluster reachable or unreachable.
func setReady(ready bool) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		onFleet(func(f *policy.Fleet, _ Event) {
			if m, known := f.Members[e.Member]; known && m.Ready != ready {
				m.Ready, m.Since, m.Reason, m.Message = ready, s.now, "", ""
				if !ready {
					m.Reason, m.Message = "Unreachable", "it is unreachable"
				}
				f.Members[e.Member] = m
			}
		})(s, e)
	}
}

func (s *simulation) markRolledBack(e Event) {
	for _, r := range s.rollouts {
		if rc := r.byID[e.Name]; rc != nil {
			rc.status.RolledBack = true
			r.fleet.Clusters[rc.index].RolledBack = true
		}
	}
}

func (s *simulation) addFreeze(e Event) {
	freeze := policy.Freeze{
		Name: e.Name, Reason: e.Text, By: e.By, From: e.From, Until: e.Until, Created: s.now,
		NewClustersOnly: e.NewClustersOnly, All: e.Cluster == "",
	}
	for _, r := range s.rollouts {
		freeze.Clusters = map[string]bool{}
		freeze.Named = freeze.Clusters
		for _, rc := range r.clusters {
			if !freeze.All && rc.isNamed(e.Cluster) {
				freeze.Clusters[rc.result.ID] = true
			}
		}
		r.fleet.Freezes = append(slices.Clip(r.fleet.Freezes), freeze)
	}
}

func removeFreeze(f *policy.Fleet, e Event) {
	f.Freezes = slices.DeleteFunc(slices.Clone(f.Freezes), func(z policy.Freeze) bool { return z.Name == e.Name })
}

// addApproval records the approval or rejection of one user, for the current plan and settings.
func addApproval(rejected bool) func(*simulation, Event) {
	return func(s *simulation, e Event) {
		for _, r := range s.rollouts {
			r.fleet.Approvals = append(slices.Clip(r.fleet.Approvals), policy.Approval{
				Name: e.Name, By: e.By, Wave: e.Wave, Digest: r.fleet.Digest, Rejected: rejected, Reason: e.Text, At: s.now,
				ExpiresAt: e.Until, Verified: true,
			})
		}
	}
}

func promoteWave(f *policy.Fleet, e Event) {
	for i := range f.Waves {
		f.Waves[i].Promoted = f.Waves[i].Promoted || f.Waves[i].Name == e.Wave
	}
	f.Artifacts = slices.Clone(f.Artifacts)
	for _, c := range f.Clusters {
		if !c.Trial || c.Phase != policy.Succeeded || f.Waves[c.Wave].Name != e.Wave {
			continue
		}
		for i, a := range f.Artifacts {
			if a.Cluster == c.Path && a.Evidence == policy.EvidenceUntested {
				f.Artifacts[i].Evidence = policy.EvidencePassed
			}
		}
	}
}

// moveTarget changes the version that clusters get from now on.
func (s *simulation) moveTarget(e Event) {
	architecture := cmp.Or(e.Architecture, "amd64")
	for _, r := range s.rollouts {
		r.versions = maps.Clone(r.versions) // clusters that have finished share the old ones
		r.versions[architecture] = e.Version
	}
}

// installs reports whether the version of an event, which may be empty, selects the rollout.
func (r *rollout) installs(version string) bool {
	return version == "" || version == r.in.Step || strings.HasPrefix(r.in.Step, version+"+")
}

// outlives reports whether an event supersedes only the rollouts of one policy that started before it, and this is not one of them.
func (r *rollout) outlives(e Event) bool {
	return e.Kind == TargetChanges && e.Name != "" && (e.Name != r.in.Name || !r.in.From.Before(e.At))
}
