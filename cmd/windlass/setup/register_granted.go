// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A tenant's registrar can edit a ManagementCluster, so its settings are only requests. A setting that no flag repeats is kept only
// if the management cluster already grants it.

// grants has the namespaces in which each role is bound for a registration, by the name of the role in config/. "" means all.
type grants map[string][]string

// formerRoles are the roles of the first release that included several of today's.
var formerRoles = map[string][]string{"windlass-member-hosted-engine": {k8sdRole, secretsRole}}

// readGrants finds bindings by their subject, since those that were applied from manifests have no label.
func (m Member) readGrants(ctx context.Context, r Registration) (grants, error) {
	var everywhere rbacv1.ClusterRoleBindingList
	var namespaced rbacv1.RoleBindingList
	if err := errors.Join(m.List(ctx, &everywhere), m.List(ctx, &namespaced)); err != nil {
		return nil, fmt.Errorf("reading the RBAC permissions in the management cluster: %w", err)
	}
	all := grants{}
	add := func(namespace string, role rbacv1.RoleRef, subjects []rbacv1.Subject) {
		for _, s := range subjects {
			isOwn := s.Name == r.Identity.account() || s.Name == agentAccount
			if s.Namespace == system && isOwn {
				name := strings.TrimSuffix(role.Name, r.Identity.Suffix)
				for _, included := range append([]string{name}, formerRoles[name]...) {
					all[included] = append(all[included], namespace)
				}
			}
		}
	}
	for _, b := range everywhere.Items {
		add("", b.RoleRef, b.Subjects)
	}
	for _, b := range namespaced.Items {
		add(b.Namespace, b.RoleRef, b.Subjects)
	}
	return all, nil
}

// covers reports whether a role is bound in all of some namespaces. An empty list means all namespaces.
func (g grants) covers(role string, namespaces []string) bool {
	if slices.Contains(g[role], "") {
		return true
	}
	return len(namespaces) > 0 && len(without(namespaces, g[role])) == 0
}

// addsSecrets reports whether a registration for all namespaces would let the hub read something that can be secret for the first time.
func (g grants) addsSecrets(r Registration) bool {
	if g.covers(secretsRole, nil) {
		return false
	}
	addsConfigMaps := r.replacesMachines() && !g.covers(clusterAPIRole, nil)
	return r.readsSecrets() || addsConfigMaps
}

// missingFlags returns the flags that would confirm each setting of a registration which is neither given nor granted.
func (g grants) missingFlags(r Registration, given Settings) (flags []string) {
	// A role counts if it is bound wherever the hub may read. Further namespaces have their own flag.
	has := func(role string) bool { return g.covers(role, g[readRole]) }
	coversKept := grants{readRole: slices.Concat(g[readRole], given.AddNamespaces)}.covers(readRole, r.Spec.Namespaces)
	if len(r.Spec.Namespaces) == 0 && g.addsSecrets(r) { // Reading Clusters in all namespaces is no consent to that.
		coversKept = false
	}
	reads := r.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	for _, s := range []struct {
		flag                   string
		wanted, given, granted bool
	}{
		{"--namespaces=" + cmp.Or(strings.Join(r.Spec.Namespaces, ","), "'*'"), true, len(given.Namespaces) > 0, coversKept},
		{"--access=Upgrade", r.Spec.Access == fleetv1.AccessUpgrade, given.Access != "", has(upgradeRole)},
		{"--cluster-api", r.replacesMachines(), given.ClusterAPI != nil, has(clusterAPIRole)},
		{"--gitops-namespaces=" + strings.Join(r.GitOpsNamespaces, ","), len(r.GitOpsNamespaces) > 0, given.GitOpsNamespaces != nil, g.covers(gitOpsRole, r.GitOpsNamespaces)},
		{"--rollback-patches", r.Spec.RollbackPatches, given.RollbackPatches != nil, has(rollbackRole)},
		{"--set-worker-release", r.Spec.SetWorkerRelease, given.SetWorkerRelease != nil, has(releaseRole)},
		{"--engine=Agent", r.hasAgent(), given.Engine != "", has(agentAccount)},
		{"--refresh=K8sd", r.callsK8sd(), given.Refresh != "", has(k8sdRole) || given.Engine != "" && has(agentAccount)},
		{"--refresh=Provider", slices.Contains(r.roles(), providerRole), given.Refresh != "" || given.Access != "", has(providerRole)},
		{"--drain", r.engineRunsInHub() && r.Drain, given.Drain != nil, has(secretsRole)},
		{"--workload-access=" + string(r.Spec.WorkloadAccess), reads, given.WorkloadAccess != "", has(secretsRole)},
		{"--renew-token", r.Spec.RenewToken, given.RenewToken != nil, len(g[tokenRole]) > 0},
	} {
		if s.wanted && !s.given && !s.granted {
			flags = append(flags, s.flag)
		}
	}
	return flags
}

// missingAgentFlags returns the flags that would confirm the settings of the agent that are neither given nor deployed, since its Pods run
// with its permissions. deployed is empty if there is no Deployment.
func missingAgentFlags(r Registration, given Settings, deployed corev1.PodTemplateSpec, network networkingv1.NetworkPolicySpec) (flags []string) {
	a, container := r.Agent, append(deployed.Spec.Containers, corev1.Container{})[0]
	hasArgument := func(name string, values []string) bool {
		return len(values) == 0 || slices.Contains(container.Args, name+"="+strings.Join(values, ","))
	}
	// The repository of a mirror gets the digest of each new release.
	sameImage := a.Image == "" || container.Image == a.Image || strings.HasPrefix(container.Image, a.Image+"@") || strings.HasPrefix(container.Image, a.Image+":")
	var secrets []string
	for _, s := range deployed.Spec.ImagePullSecrets {
		secrets = append(secrets, s.Name)
	}
	for _, s := range []struct {
		flag           string
		given, granted bool
	}{
		{"--engine-image=" + a.Image, given.EngineImage != nil, sameImage},
		{"--engine-pull-secret=" + strings.Join(a.PullSecrets, ","), given.EnginePullSecrets != nil, len(without(a.PullSecrets, secrets)) == 0},
		{"--engine-control-plane-kinds=" + strings.Join(a.ControlPlaneKinds, ","), given.EngineControlPlaneKinds != nil, hasArgument("--control-plane-kinds", a.ControlPlaneKinds)},
		{"--engine-snap-folders=" + strings.Join(a.SnapFolders, ","), given.EngineSnapFolders != nil, hasArgument("--snap-folders", a.SnapFolders)},
		{"--engine-api-ports=<ports>", given.EngineAPIPorts != nil, opens(network, a.APIPorts)},
		{"--engine-values=<file>", given.EngineValues != nil, a.Values.appliedTo(deployed)},
	} {
		if !s.given && !s.granted {
			flags = append(flags, s.flag)
		}
	}
	return flags
}

func opens(network networkingv1.NetworkPolicySpec, ports []int) bool {
	closed := sets.New(ports...)
	for _, rule := range network.Egress {
		for _, p := range rule.Ports {
			if rule.To == nil && p.Port != nil {
				closed.Delete(p.Port.IntValue())
			}
		}
	}
	return closed.Len() == 0
}

// checkGranted keeps a renewal from granting anything that was added on the hub alone.
func (p *Registrar) checkGranted(ctx context.Context, old *fleetv1.ManagementCluster, r Registration, o Options) error {
	if old.UID == "" {
		return nil
	}
	var flags []string
	var err error
	if p.Member != nil {
		flags, err = p.Member.unconfirmed(ctx, r, o.Settings)
	}
	switch {
	case p.Member == nil, o.MemberOut != "" && apierrors.IsForbidden(err):
		p.printf("Warning: omitted flags have the values of ManagementCluster %s, which its registrar can edit, and the management cluster was "+
			"not read. Before you apply %s, check what it changes with kubectl diff.", r.Name, o.MemberOut)
		return nil
	case err != nil, len(flags) == 0:
		return err
	}
	if err := p.refuseDeleted(ctx, r); err != nil {
		return err
	}
	return fmt.Errorf("ManagementCluster %s has settings that the management cluster does not grant, so nothing was changed. Find out who "+
		"has added them. To grant them, add %s; to drop them, give those flags the values that you intend", r.Name, strings.Join(flags, " "))
}

func (m Member) unconfirmed(ctx context.Context, r Registration, given Settings) ([]string, error) {
	granted, err := m.readGrants(ctx, r)
	if err != nil {
		return nil, err
	}
	copyFlags, err := m.missingCopyFlags(ctx, r, given, granted)
	if err != nil {
		return nil, err
	}
	guardFlags, err := m.missingGuardFlag(ctx, r, given)
	flags := slices.Concat(granted.missingFlags(r, given), copyFlags, guardFlags)
	if err != nil || !r.hasAgent() {
		return flags, err
	}
	var deployment appsv1.Deployment
	var network networkingv1.NetworkPolicy
	for _, o := range []client.Object{&deployment, &network} {
		if err := m.Get(ctx, agentKey, o); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading the agent: %w", err)
		}
	}
	return append(flags, missingAgentFlags(r, given, deployment.Spec.Template, network.Spec)...), nil
}
