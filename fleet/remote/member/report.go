// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// probeTimeInterval limits how often a status is written only to update the time of the last probe (invariant
// "Bounded objects and writes").
const probeTimeInterval = 5 * time.Minute

// outageEventDelay is how long a management cluster must be unreachable before an event is recorded. It matches
// the alert WindlassMemberSilent.
const outageEventDelay = 15 * time.Minute

// findings is the result of inspecting a management cluster.
type findings struct {
	// unknown describes the unknown fields of the registration. Such a registration is not used.
	unknown string
	// credential is the error that prevents a connection. readError is the error from reading a reachable
	// management cluster.
	credential, readError error
	health                Health
	// notUpgraded describes the missing permissions for upgrades.
	notUpgraded string
	// forbidden are the registered namespaces that the hub may not read.
	forbidden []string
	// unreviewed is why the permissions of a connected management cluster could not be checked again.
	unreviewed string
	// drain reports whether nodes can be drained.
	drain bool
	// confined is the WriteConfined condition, or nil if the hub has read-only access.
	confined *metav1.Condition
	// guardOutdated means that the registered guard does not cover variables.
	guardOutdated bool
	// registeredID is the identity that was found first. The current one, in info, is empty if it was not read.
	registeredID string
	info
	installation installation
	// duplicateOf is an older ManagementCluster of the same namespace for the same management cluster.
	duplicateOf string
	// alsoRegistered means that a ManagementCluster in another namespace reports the same identity, which may be
	// forged.
	alsoRegistered bool

	served             []string
	clusters, machines int32
	// clustersUntil is the creation time of the newest managed cluster if others exceed the limit. overLimit
	// counts those others.
	clustersUntil *metav1.Time
	overLimit     int
	expires       *metav1.Time
	// renewing means that the hub renews its token, and that more than one renewal interval is left for that.
	renewing bool
	// renewalError is why the renewal has failed just now, if that requires action.
	renewalError error
	// machinePoolsUnread means that the hub may not list MachinePools.
	machinePoolsUnread bool
	// unmigrated means that the registration has storage format 1, and is not used until it is migrated.
	unmigrated bool
}

// identityChanged reports whether the connected cluster differs from the registered one.
func (f findings) identityChanged() bool {
	return f.registeredID != "" && f.clusterID != f.registeredID
}

// report writes findings into a status. Fields keep their last value if they could not be read, or if a different
// cluster responds at the address.
func report(s *fleetv1.ManagementClusterStatus, generation int64, f findings, now time.Time) {
	s.ObservedGeneration = generation
	for _, c := range [...]metav1.Condition{reachable(f), authorized(f), clusterAPIInstalled(f), ready(f)} {
		setCondition(s, generation, c.Type, &c, now)
	}
	setSilent(s, now)
	s.Command = ""
	if err, is := errors.AsType[*credentialError](f.credential); is {
		s.Command = err.command
	}
	s.CredentialExpiry = f.expires
	setCondition(s, generation, fleetv1.CredentialExpiresCondition, credentialExpires(f, now), now)
	if f.clusterID == "" || f.identityChanged() {
		return
	}
	s.ClusterID = f.clusterID
	if f.readError != nil {
		return
	}
	setCondition(s, generation, fleetv1.WriteConfinedCondition, f.confined, now)
	s.ServerVersion, s.ClusterAPIVersions, s.MachinePoolsUnread = f.health.ServerVersion, f.served, f.machinePoolsUnread
	s.ClusterAPIRelease, s.Fingerprints = f.installation.release, f.installation.fingerprints
	s.ClusterAPIReleases = f.installation.conflicting
	s.ForbiddenNamespaces = f.forbidden
	s.GuardOutdated = f.guardOutdated
	s.Engine = engineStatus(s.Engine, f)
	s.Clusters, s.Machines, s.ClustersUntil = &f.clusters, &f.machines, f.clustersUntil
	if s.LastProbeTime == nil || now.Sub(s.LastProbeTime.Time) >= probeTimeInterval {
		s.LastProbeTime = new(metav1.NewTime(now))
	}
}

// engineStatus keeps the key prefix that a hub of format 1 reported for as long as an agent of that format uses it.
func engineStatus(old *fleetv1.EngineStatus, f findings) *fleetv1.EngineStatus {
	s := &fleetv1.EngineStatus{ProviderPresent: f.provider, AgentPresent: f.agent, AgentLacksBatches: f.agentLacksBatches, Drain: f.drain}
	if old != nil && old.KeyPrefix == protocol.ProviderPrefix && f.format1Agent && !f.provider {
		s.KeyPrefix = old.KeyPrefix
	}
	return s
}

func setSilent(s *fleetv1.ManagementClusterStatus, now time.Time) {
	c := meta.FindStatusCondition(s.Conditions, fleetv1.ReachableCondition)
	switch {
	case c.Status == metav1.ConditionTrue:
		s.SilentSince = nil
	case c.Status == metav1.ConditionFalse && s.SilentSince == nil && now.Sub(c.LastTransitionTime.Time) >= outageEventDelay:
		s.SilentSince = c.LastTransitionTime.DeepCopy()
	}
}

// setCondition sets the condition of the given type, or removes it if the condition is nil.
func setCondition(s *fleetv1.ManagementClusterStatus, generation int64, kind string, is *metav1.Condition, now time.Time) {
	if is == nil {
		meta.RemoveStatusCondition(&s.Conditions, kind)
		return
	}
	c := *is
	c.Message, c.ObservedGeneration, c.LastTransitionTime = fleetv1.Bound(c.Message), generation, metav1.NewTime(now)
	meta.SetStatusCondition(&s.Conditions, c)
}

// credentialExpires is the condition CredentialExpires. It is absent while the hub is expected to renew the token in time.
func credentialExpires(f findings, now time.Time) *metav1.Condition {
	switch {
	case f.renewalError != nil:
		c := trueCondition(fleetv1.CredentialExpiresCondition, fleetv1.RenewalFailedReason)
		c.Message = "the hub cannot renew its token: " + stableText(f.renewalError) + "; register the management cluster again with --renew-token"
		return &c
	case f.renewing, f.expires == nil, f.expires.Sub(now) >= 14*24*time.Hour: // as in the alert WindlassCredentialExpires
		return nil
	}
	c := trueCondition(fleetv1.CredentialExpiresCondition, fleetv1.ExpiresSoonReason)
	c.Message = "the hub's credential expires on " + f.expires.UTC().Format("2006-01-02 15:04 UTC") +
		"; register the management cluster again with --renew-token"
	return &c
}

func trueCondition(kind, reason string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: reason}
}

func reachable(f findings) metav1.Condition {
	c := trueCondition(fleetv1.ReachableCondition, fleetv1.ReachableReason)
	switch {
	case f.unmigrated:
		c.Status, c.Reason = metav1.ConditionUnknown, fleetv1.MigrationRequiredReason
		c.Message = "it has storage format 1, in which engine: Hub meant refresh: K8sd; run windlass migrate"
	case f.credential != nil:
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, fleetv1.KubeconfigInvalidReason, f.credential.Error()
	case f.unknown != "" && f.health.State == Connecting:
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, fleetv1.UnknownFieldReason, f.unknown
	case f.health.State == Unreachable, f.health.State == Connecting:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnreachableReason, f.health.Message
	}
	return c
}

func authorized(f findings) metav1.Condition {
	c := trueCondition(fleetv1.AuthorizedCondition, fleetv1.AuthorizedReason)
	switch {
	case f.health.State == Unauthorized:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnauthorizedReason, f.health.Message
	case f.health.State == unreviewed:
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, fleetv1.NotObservedReason, f.health.Message
	case f.health.State != Ready && f.health.State != APIMissing:
		c.Status, c.Reason = metav1.ConditionUnknown, fleetv1.UnreachableReason
	case f.readError != nil:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnauthorizedReason, f.readError.Error()
	case f.notUpgraded != "":
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UpgradeNotPermittedReason, f.notUpgraded
	case f.unreviewed != "":
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, fleetv1.NotObservedReason, f.unreviewed
	}
	return c
}

func clusterAPIInstalled(f findings) metav1.Condition {
	c := trueCondition(fleetv1.ClusterAPIInstalledCondition, fleetv1.InstalledReason)
	switch {
	case f.health.State == APIMissing:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.NotAManagementClusterReason, f.health.Message
	case f.health.State != Ready && f.health.State != unreviewed: // The reviews come after the discovery.
		c.Status, c.Reason = metav1.ConditionUnknown, fleetv1.UnreachableReason
	}
	return c
}

// ready returns the Ready condition, which reports the first problem in the order in which problems should be
// fixed. If only permissions for upgrades are missing, the clusters can still be read, so it is True with a reason
// that reports this (see ManagementCluster.WhyReadOnly).
func ready(f findings) metav1.Condition {
	c := trueCondition(fleetv1.ReadyCondition, fleetv1.AvailableReason)
	if f.unknown != "" {
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, fleetv1.UnknownFieldReason, f.unknown
		return c
	}
	for _, part := range [...]metav1.Condition{reachable(f), authorized(f), clusterAPIInstalled(f)} {
		usesLastReview := part.Reason == fleetv1.NotObservedReason && f.health.State == Ready
		if part.Status != metav1.ConditionTrue && part.Reason != fleetv1.UpgradeNotPermittedReason && !usesLastReview {
			c.Status, c.Reason, c.Message = metav1.ConditionFalse, part.Reason, part.Message
			return c
		}
	}
	switch {
	case f.identityChanged():
		c.Status, c.Reason = metav1.ConditionFalse, fleetv1.IdentityChangedReason
		c.Message = "the kubeconfig points to another cluster (kube-system has UID " + f.clusterID + ") than the one " +
			"registered (" + f.registeredID + "); the hub neither modifies it nor treats any cluster as removed. If this is intended, " +
			"delete this " +
			"ManagementCluster and create it again"
	case f.duplicateOf != "":
		c.Status, c.Reason = metav1.ConditionFalse, fleetv1.DuplicateReason
		c.Message = "ManagementCluster " + f.duplicateOf + " is the same management cluster and covers the same namespaces"
	case f.notUpgraded != "":
		c.Reason, c.Message = fleetv1.UpgradeNotPermittedReason, f.notUpgraded
	case len(f.forbidden) > 0:
		c.Reason = fleetv1.NamespaceForbiddenReason
		c.Message = "the hub may not read namespace " + strings.Join(f.forbidden, ", ") + ", which may have been deleted"
	case f.overLimit > 0:
		c.Reason = fleetv1.TooManyClustersReason
		c.Message = fmt.Sprintf("it has %d clusters, and the hub manages only the oldest %d per management cluster: limit "+
			"spec.namespaces, or start the hub with a higher --max-clusters-per-member", int(f.clusters)+f.overLimit,
			f.clusters)
	case f.alsoRegistered:
		c.Reason = fleetv1.AlsoRegisteredReason // The message omits the other namespace, which the reader may not be allowed to know.
		c.Message = "a ManagementCluster in another namespace has the same status.clusterID; if this is not intended, delete one of the two"
	}
	return c
}

// findDuplicates finds other registrations of the same management cluster. Within a namespace, the oldest one
// wins. A registration in another namespace never displaces this one, because its identity may be forged. Claims
// prevent both from upgrading the same cluster.
func (f *findings) findDuplicates(mc *fleetv1.ManagementCluster, others []*fleetv1.ManagementCluster) {
	for _, other := range others {
		if other.UID == mc.UID || !isSameMember(other, mc, f.clusterID) {
			continue
		}
		switch name := other.Namespace + "/" + other.Name; {
		case other.Namespace != mc.Namespace:
			f.alsoRegistered = true
		case isOlder(other, mc) && (f.duplicateOf == "" || name < f.duplicateOf): // The result is independent of the list order.
			f.duplicateOf = name
		}
	}
}

// isOlder compares two ManagementClusters by age, then by name.
func isOlder(a, b *fleetv1.ManagementCluster) bool {
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
		cmp.Compare(a.Namespace+"/"+a.Name, b.Namespace+"/"+b.Name)) < 0
}

// isSameMember reports whether two registrations are for the same management cluster and have a namespace in common.
func isSameMember(other, mc *fleetv1.ManagementCluster, clusterID string) bool {
	if clusterID == "" || other.Status.ClusterID != clusterID {
		return false
	}
	if len(other.Spec.Namespaces) == 0 || len(mc.Spec.Namespaces) == 0 {
		return true
	}
	return slices.ContainsFunc(mc.Spec.Namespaces, func(ns string) bool {
		return slices.Contains(other.Spec.Namespaces, ns)
	})
}
