// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ownership is the evidence of which objects in a management cluster belong to a ManagementCluster.
type ownership struct {
	mc *fleetv1.ManagementCluster
	// fresh is the identity that it would get as a new registration.
	fresh Identity
	adopt bool
	// clusterID is the UID of kube-system.
	clusterID string
	// own, legacy and agent have no name if they do not exist.
	own, legacy, agent corev1.ServiceAccount
	// legacyNamespaces limit the legacy identity.
	legacyNamespaces []string
}

// readOwnership reads the evidence. With toFile the management cluster is not changed, so it need not be readable: the
// ManagementCluster alone decides then.
func (p *Registrar) readOwnership(ctx context.Context, mc *fleetv1.ManagementCluster, toFile bool) (*ownership, error) {
	o := &ownership{mc: mc, fresh: identityFor(mc, p.HubAddress), adopt: p.Adopt, clusterID: mc.Status.ClusterID}
	if p.Member == nil {
		return o, nil
	}
	if err := o.read(ctx, p.Member); err != nil && (!toFile || !apierrors.IsForbidden(err)) {
		return nil, fmt.Errorf("reading the management cluster at %s: %w", p.Member.Config.Host, err)
	}
	return o, nil
}

func (o *ownership) read(ctx context.Context, member client.Reader) error {
	for name, into := range map[string]*corev1.ServiceAccount{o.fresh.account(): &o.own, account: &o.legacy, agentAccount: &o.agent} {
		if err := member.Get(ctx, client.ObjectKey{Namespace: system, Name: name}, into); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	var kubeSystem corev1.Namespace
	if err := member.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &kubeSystem); client.IgnoreNotFound(err) != nil {
		return err
	}
	o.clusterID = string(kubeSystem.UID)
	var bindings rbacv1.RoleBindingList
	err := member.List(ctx, &bindings, client.MatchingLabels{registrationLabel: o.mc.Name})
	for _, b := range bindings.Items {
		if b.RoleRef.Name == readRole {
			o.legacyNamespaces = append(o.legacyNamespaces, b.Namespace)
		}
	}
	return err
}

// identity returns the identity whose objects a command may change.
func (o *ownership) identity() (Identity, error) {
	id, existing := o.fresh, &o.own
	switch foreign := o.ofAnotherHub(&o.own); {
	case foreign && !o.adopt:
		return id, fmt.Errorf("the management cluster is registered as %s on another hub, at %s; choose another name or namespace, or "+
			"add --adopt if this hub replaces that one", id.Owner, o.own.Annotations[hubAnnotation])
	case !foreign && o.ownsLegacy():
		id.Suffix, existing = "", &o.legacy
	}
	id.Hub = cmp.Or(id.Hub, existing.Annotations[hubAnnotation])
	return id, nil
}

// connected reports whether the hub has reached this very cluster with the ManagementCluster's credential.
func (o *ownership) connected() bool {
	return o.clusterID != "" && o.clusterID == o.mc.Status.ClusterID
}

// ofAnotherHub compares addresses only if there is no better evidence, since one hub can have several.
func (o *ownership) ofAnotherHub(sa *corev1.ServiceAccount) bool {
	hub := sa.Annotations[hubAnnotation]
	return hub != "" && o.fresh.Hub != "" && hub != o.fresh.Hub && !o.connected()
}

// ownsLegacy reports whether the legacy identity belongs to the ManagementCluster. Earlier releases recorded at most its name,
// which several tenants may use, so any doubt means no.
func (o *ownership) ownsLegacy() bool {
	switch owner := o.legacy.Annotations[ownerAnnotation]; {
	case owner != "" && owner != o.fresh.Owner, cmp.Or(o.legacy.Labels[registrationLabel], o.mc.Name) != o.mc.Name:
		return false
	case o.adopt:
		return true
	case stateOf(o.mc).Account == o.fresh.account():
		return false
	case owner != "":
		return !o.ofAnotherHub(&o.legacy)
	case stateOf(o.mc).Account == account && o.legacy.Name == "":
		return true
	}
	ready := meta.FindStatusCondition(o.mc.Status.Conditions, fleetv1.ReadyCondition)
	shared := ready != nil && (ready.Reason == fleetv1.AlsoRegisteredReason || ready.Reason == fleetv1.DuplicateReason)
	return o.connected() && !shared && overlap(o.legacyNamespaces, o.mc.Spec.Namespaces)
}

// overlap reports whether two registrations have a namespace in common. An empty list means all.
func overlap(a, b []string) bool {
	return len(a) == 0 || len(b) == 0 || slices.ContainsFunc(a, func(namespace string) bool { return slices.Contains(b, namespace) })
}

// warnOfLegacy reports a legacy identity that may be that of the ManagementCluster, but is not treated so.
func (p *Registrar) warnOfLegacy(o *ownership) {
	adopted := *o
	adopted.adopt = true
	if o.legacy.Name != "" && o.own.Name == "" && !o.ownsLegacy() && adopted.ownsLegacy() {
		p.printf("The ServiceAccount %s/%s of an earlier release may belong to another tenant, so it and its permissions are not changed. "+
			"If it belongs to %s alone, run this command again with --adopt.", system, account, o.fresh.Owner)
	}
}

// conflict returns an error if a registration is for another cluster, or would take over the agent of another one.
func (o *ownership) conflict(r Registration, hubFlags string) error {
	if registered := o.mc.Status.ClusterID; registered != "" && o.clusterID != "" && !o.connected() {
		return fmt.Errorf("this is not the cluster that is registered as %s: its namespace kube-system has UID %s instead of %s; "+
			"choose another --member-context, or first run %s", r.Name, o.clusterID, registered,
			term.ForHub("windlass unregister", hubFlags)+" "+r.Name+" -n "+o.mc.Namespace)
	}
	label := o.agent.Labels[registrationLabel]
	unclaimed := label == "" && (o.legacy.Name == "" || r.Identity.Suffix == "")
	if !r.hasAgent() || o.agent.Name == "" || unclaimed || label == r.Identity.label(r.Name) {
		return nil
	}
	return fmt.Errorf("--engine Agent: a management cluster has only one agent, and this one belongs to %s; use --engine Hub",
		cmp.Or(o.agent.Annotations[ownerAnnotation], "a registration of an earlier release"))
}

// identify returns the identity of a registration, or an error if it conflicts with another one.
func (p *Registrar) identify(ctx context.Context, old *fleetv1.ManagementCluster, r Registration, given Options) (Identity, error) {
	if p.Member != nil {
		if _, err := p.Member.endpoint(); err != nil {
			return Identity{}, err
		}
	}
	o, err := p.readOwnership(ctx, old, given.MemberOut != "")
	if err != nil {
		return Identity{}, err
	}
	if r.Identity, err = o.identity(); err != nil {
		return Identity{}, err
	}
	p.warnOfLegacy(o)
	if newScope := old.UID == "" || !slices.Equal(old.Spec.Namespaces, r.Spec.Namespaces); newScope && given.HubOut == "" && o.clusterID != "" {
		err = p.Hub.refuseDuplicate(ctx, r, o.clusterID)
	}
	return r.Identity, cmp.Or(err, o.conflict(r, p.Hub.Flags))
}

// refuseDuplicate returns an error if the hub would ignore this registration or another one as a duplicate.
func (h Hub) refuseDuplicate(ctx context.Context, r Registration, clusterID string) error {
	var all fleetv1.ManagementClusterList
	if err := h.List(ctx, &all, client.InNamespace(h.Namespace)); err != nil {
		return fmt.Errorf("listing ManagementClusters: %w", err)
	}
	for _, other := range all.Items {
		if other.Name != r.Name && other.Status.ClusterID == clusterID && overlap(other.Spec.Namespaces, r.Spec.Namespaces) {
			return fmt.Errorf("the management cluster is already registered as %s in namespace %s; use that name, or --namespaces that "+
				"it does not cover", other.Name, h.Namespace)
		}
	}
	return nil
}
