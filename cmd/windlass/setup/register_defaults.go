// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

// A registration that allows upgrades is safe without further flags. --access Upgrade includes workload access, without which the hub
// notices neither broken workloads nor a control plane node that has just died. --cluster-api includes the guard and aborts. These
// defaults apply only in the command that first grants that access, so a renewal never gains a permission.

import (
	"cmp"
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// withDefaults returns the settings with the defaults of the access that they add, and those defaults as flags.
func (p *Registrar) withDefaults(ctx context.Context, old *fleetv1.ManagementCluster, o Options) (s Settings, flags []string, err error) {
	s = o.Settings
	had := Registration{Spec: old.Spec}
	upgrades := fleetv1.Access(cmp.Or(s.Access, string(old.Spec.Access))) == fleetv1.AccessUpgrade
	addsUpgrades := upgrades && old.Spec.Access != fleetv1.AccessUpgrade
	addsClusterAPI := upgrades && ptr.Deref(s.ClusterAPI, old.Spec.ClusterAPI) && !had.replacesMachines()
	if !addsUpgrades && !addsClusterAPI {
		return s, nil, nil
	}
	allowed, err := p.allowedDefaults(ctx, old, o)
	if err != nil {
		return s, nil, err
	}
	if addsUpgrades {
		if level := allowed.workloadAccess(s, old.Spec); level != "" {
			s.WorkloadAccess = string(level)
			flags = append(flags, "--workload-access="+s.WorkloadAccess)
		}
	}
	if addsClusterAPI {
		flags = append(flags, enable(&s.RollbackPatches, allowed.aborts, "--rollback-patches")...)
		flags = append(flags, enable(&s.GuardVersions, allowed.guard, "--guard-versions")...)
	}
	return s, flags, nil
}

// enable sets a flag that was not given, and returns it if it has done so.
func enable(setting **bool, isAllowed bool, flag string) []string {
	if *setting != nil || !isAllowed {
		return nil
	}
	*setting = new(true)
	return []string{flag}
}

// defaults are those that a command may apply.
type defaults struct{ workloads, aborts, guard bool }

// workloadAccess is empty if no default applies.
func (d defaults) workloadAccess(s Settings, old fleetv1.ManagementClusterSpec) fleetv1.WorkloadAccess {
	switch {
	case s.WorkloadAccess != "", old.WorkloadAccess != "":
	case fleetv1.Engine(cmp.Or(s.Engine, string(old.Engine))) == fleetv1.EngineAgent:
		return fleetv1.WorkloadAccessNone // An agent exists to keep Secrets from the hub.
	case d.workloads:
		return fleetv1.WorkloadAccessRead
	}
	return ""
}

// allowedDefaults asks the management cluster whether the command is a renewal after all, because --hub-out reads no ManagementCluster,
// and a registrar can edit one. A default then applies only if it is granted already.
func (p *Registrar) allowedDefaults(ctx context.Context, old *fleetv1.ManagementCluster, o Options) (defaults, error) {
	all := defaults{workloads: true, aborts: true, guard: true}
	if old.UID == "" && o.HubOut == "" { // The hub was asked, and has no such registration.
		return all, nil
	}
	if p.Member == nil { // Nothing is applied, and the user reviews the file.
		return all, nil
	}
	evidence, err := p.readOwnership(ctx, old, o.MemberOut != "")
	if err != nil {
		return defaults{}, err
	}
	var r Registration
	if r.Identity, err = evidence.identity(); err != nil {
		return defaults{}, err
	}
	granted, err := p.Member.readGrants(ctx, r)
	if o.MemberOut != "" && apierrors.IsForbidden(err) {
		return all, nil // As without a connection, the user reviews the file.
	}
	if err != nil {
		return defaults{}, err
	}
	has := func(role string) bool { return len(granted[role]) > 0 }
	if has(upgradeRole) {
		// Workload access binds the role for Secrets, and with --cluster-api also that for KubeadmConfigs.
		hasMatchingConfigsRole := has(kubeadmConfigsRole) == has(clusterAPIRole)
		all.workloads = has(secretsRole) && hasMatchingConfigsRole
	}
	if has(clusterAPIRole) {
		all.aborts = has(rollbackRole)
		all.guard, err = p.Member.hasGuard(ctx, r.Identity)
	}
	return all, err
}
