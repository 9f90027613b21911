// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// MissingAccess returns one windlass register command for each management cluster whose registration lacks something that the policies
// of a namespace need, now or with a later release. Its only argument is the name of the management cluster.
func MissingAccess(s model.Snapshot) (steps []Step) {
	needed, members := neededAccess(s), model.ByName(s.ManagementClusters)
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		mc := members[name]
		if lacking := needed[name].lacking(mc); len(lacking) > 0 {
			if needed[name].lacksRollbacks(mc) {
				lacking = append(lacking, rollbackPatchesFlag)
			}
			steps = append(steps, Step{
				When: "its registration lacks " + strings.Join(lacking, ", "),
				Verb: "register", Args: []string{name}, Namespace: mc.Namespace,
				Flags: append([]string{"--member-context=…"}, needed[name].flags(mc, s.WorkloadClusters)...),
			})
		}
	}
	return steps
}

// access is what upgrades need from the registration of a management cluster, besides --access=Upgrade.
type access struct {
	clusterAPI       bool
	variables, kinds []string
	workloads        []fleetv1.WorkloadAccess
	// abortable are the clusters whose rollbacks can use --rollback-patches. Their upgrades work without it.
	abortable []string
}

// neededAccess has an entry for each management cluster in which a policy selects a cluster.
func neededAccess(s model.Snapshot) map[string]access {
	needed, declarations := map[string]access{}, model.Declarations(s.Repositories, s.WorkloadClusters)
	for _, p := range s.Policies {
		target, workloads := p.Spec.Target.ClusterAPI, workloadAccess(p, model.ByName(s.Checks))
		for _, wc := range s.Series(p).Selected() {
			a := needed[wc.Spec.ManagementCluster].with(target)
			a.workloads = union(a.workloads, workloads...)
			if declarations[wc.Name].Repository == nil {
				a.kinds = union(a.kinds, model.CopiedKinds(target, wc)...)
				if mayAbort(p, wc) {
					a.abortable = append(a.abortable, wc.Path())
				}
			}
			needed[wc.Spec.ManagementCluster] = a
		}
	}
	return needed
}

// workloadAccess omits the checks of single waves, whose clusters only a plan knows.
func workloadAccess(p *fleetv1.RolloutPolicy, checks map[string]*fleetv1.Check) (levels []fleetv1.WorkloadAccess) {
	for _, rule := range p.Spec.Checks {
		if check := checks[rule.Name]; check != nil && len(rule.Waves) == 0 {
			levels = append(levels, check.Spec.NeedsAccess())
		}
	}
	return levels
}

// with adds what a target needs for any cluster. It is nil for an in-place upgrade.
func (a access) with(t *fleetv1.ClusterAPITarget) access {
	a.clusterAPI = a.clusterAPI || model.Method(t).Traits().WritesVersion
	for _, v := range t.VariableList() {
		a.variables = union(a.variables, v.Field())
	}
	return a
}

// GetsReadByDefault reports whether --access=Upgrade would add workload access to a registration.
func GetsReadByDefault(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Access != fleetv1.AccessUpgrade && mc.Spec.WorkloadAccess == "" && mc.Spec.Engine != fleetv1.EngineAgent
}

func replacesMachines(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Access == fleetv1.AccessUpgrade && mc.Spec.ClusterAPI
}

// UpgradeFlags returns the arguments of windlass register that allow upgrades with a read-only registration.
func UpgradeFlags(mc *fleetv1.ManagementCluster, clusters []*fleetv1.WorkloadCluster) []string {
	return access{}.flags(mc, clusters)
}

// lacking returns the names of the flags that a registration lacks for upgrades.
func (a access) lacking(mc *fleetv1.ManagementCluster) (names []string) {
	if mc.Spec.Access != fleetv1.AccessUpgrade {
		names = append(names, "--access=Upgrade")
	}
	if a.clusterAPI && !mc.Spec.ClusterAPI {
		names = append(names, "--cluster-api")
	}
	for _, flag := range a.extensions(mc) {
		name, _, _ := strings.Cut(flag, "=")
		names = append(names, name)
	}
	return names
}

// flags returns the arguments of windlass register that grant the access, and revoke none.
func (a access) flags(mc *fleetv1.ManagementCluster, clusters []*fleetv1.WorkloadCluster) []string {
	flags := []string{"--access=Upgrade"}
	if a.clusterAPI {
		flags = append(flags, "--cluster-api")
	}
	if a.lacksRollbacks(mc) {
		flags = append(flags, rollbackPatchesFlag)
	}
	flags = append(flags, a.extensions(mc)...)
	willReplaceMachines := a.clusterAPI || mc.Spec.ClusterAPI
	getsConfigMaps := willReplaceMachines && !replacesMachines(mc)
	getsSecrets := getsConfigMaps || GetsReadByDefault(mc) || a.missingLevel(mc) != ""
	if getsSecrets && !mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead) {
		flags = append(flags, NamespacesFlag(mc, clusters)...)
	}
	return flags
}

// extensions returns the flags with a value that a registration lacks. A list includes the current entries, which it replaces.
func (a access) extensions(mc *fleetv1.ManagementCluster) (flags []string) {
	if all := union(mc.Spec.Variables, a.variables...); len(all) > len(mc.Spec.Variables) {
		flags = append(flags, "--variables="+strings.Join(all, ","))
	}
	if all := union(mc.Spec.CopyTemplates, a.kinds...); len(all) > len(mc.Spec.CopyTemplates) {
		flags = append(flags, "--copy-templates="+strings.Join(all, ","))
	}
	if level := a.missingLevel(mc); level != "" {
		flags = append(flags, "--workload-access="+string(level))
	}
	return flags
}

// missingLevel returns the highest workload access that is needed, unless the registration has it or gets it by default.
func (a access) missingLevel(mc *fleetv1.ManagementCluster) fleetv1.WorkloadAccess {
	granted := mc.Spec.WorkloadAccess
	if GetsReadByDefault(mc) {
		granted = fleetv1.WorkloadAccessRead
	}
	for _, level := range []fleetv1.WorkloadAccess{fleetv1.WorkloadAccessRunJobs, fleetv1.WorkloadAccessRead} {
		if slices.Contains(a.workloads, level) && !granted.Allows(level) {
			return level
		}
	}
	return ""
}

// NamespacesFlag returns the flag without which windlass register grants nothing that can be secret. It is nil if the registration
// already names its namespaces.
func NamespacesFlag(mc *fleetv1.ManagementCluster, clusters []*fleetv1.WorkloadCluster) []string {
	if len(mc.Spec.Namespaces) > 0 {
		return nil
	}
	var namespaces []string
	for _, wc := range clusters {
		if wc.Namespace == mc.Namespace && wc.Spec.ManagementCluster == mc.Name {
			namespaces = append(namespaces, wc.Spec.Cluster.Namespace)
		}
	}
	return []string{"--namespaces=" + strings.Join(union(namespaces), ",")}
}

// union returns a sorted list without duplicates.
func union[T ~string](list []T, more ...T) []T {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(list, more))))
}

// grantAccess grants all that the policy needs, so that the cluster does not wait for the next flag afterwards.
func grantAccess(s subject) []Step {
	mc := s.ManagementCluster(s.namespace, s.member)
	if mc == nil {
		return nil
	}
	own := s.In(s.namespace)
	own.Policies = append(linkedPolicies(s), s.ownPolicy())
	needed := neededAccess(own)[mc.Name]
	checks := s.rolloutChecks()
	for _, cu := range s.filter(s.ownRollout(), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.ManagementCluster == mc.Name }) {
		level, _ := checks.NeededAccess(cu)
		needed.workloads = union(needed.workloads, level)
	}
	flags := needed.with(s.ownRollout().Spec.Target.ClusterAPI).flags(mc, own.WorkloadClusters)
	return register("grant the hub the access that the message names", flags...)(s)
}

func (s subject) rolloutChecks() model.Checks {
	ro := s.ownRollout()
	return model.NewChecks(ro, ro.Status.Checks, s.In(s.namespace).Checks, nil)
}

// allowChecks is grantAccess for the first cluster in which the hub may not run a check.
func allowChecks(s subject) []Step {
	checks := s.rolloutChecks()
	for _, cu := range s.clusters {
		level, _ := checks.NeededAccess(cu)
		if mc := s.ManagementCluster(s.namespace, cu.Spec.ManagementCluster); mc != nil && !mc.Spec.WorkloadAccess.Allows(level) {
			return grantAccess(s.with(cu))
		}
	}
	return nil
}

// allowChecksOfWave is allowChecks for a wait that any cluster of the current wave, or one that soaks, can cause.
func allowChecksOfWave(s subject) []Step {
	ro := s.ownRollout()
	wave := s.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Wave == ro.Status.Wave || cu.Status.Phase == fleetv1.UpgradeSucceeded
	})
	return allowChecks(s.with(slices.Concat(wave, s.clusters)...))
}

// allowCopies is grantAccess for the first cluster whose machine templates the hub may not copy.
func allowCopies(s subject) []Step {
	for _, cu := range s.clusters {
		wc, mc := s.ClusterOf(cu), s.ManagementCluster(s.namespace, cu.Spec.ManagementCluster)
		if wc != nil && mc != nil && cu.Spec.Repository == nil && mc.WhyNotCopied(model.CopiedKinds(cu.Spec.ClusterAPI, wc)) != "" {
			return grantAccess(s.with(cu))
		}
	}
	return nil
}

// correctNamespaces removes the namespaces that the hub may not read from a registration, or grants access to them again.
func correctNamespaces(s subject) []Step {
	mc := s.ManagementCluster(s.namespace, s.member)
	if mc == nil {
		return nil
	}
	forbidden := mc.Status.ForbiddenNamespaces
	others := slices.DeleteFunc(slices.Clone(mc.Spec.Namespaces), func(namespace string) bool { return slices.Contains(forbidden, namespace) })
	return slices.Concat(
		register("if it was deleted, register the management cluster without it", "--namespaces="+strings.Join(others, ","))(s),
		register("if it exists and belongs to this registration, grant access again", "--add-namespaces="+strings.Join(forbidden, ","))(s))
}
