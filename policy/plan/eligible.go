// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The target is v1.36.2, and one of 300 clusters runs v1.34. Its upgrade would skip a minor version, so it is ineligible: the plan lists
// it with that reason, and continues with the others. That is no failure. A cluster whose versions have not been read is different, since
// it may well be eligible, so planning waits for it.

// eligibility is the result of checking a candidate against the target.
type eligibility struct {
	// unknown describes the inventory data that is missing. Planning waits until it is available.
	unknown string
	// reason and message are set if the candidate is ineligible.
	reason, message string
	// minor is true if the upgrade changes the minor version.
	minor bool
	// skew is a warning that is set if the workers are newer than the control plane.
	skew string
}

// eligibilityChecker determines the eligibility of candidates. It caches version checks, because many clusters run the same versions.
type eligibilityChecker struct {
	Input
	byVersions map[string]eligibility
}

// check determines whether a candidate can be upgraded to the target.
func (ec eligibilityChecker) check(c *Candidate) eligibility {
	switch {
	case c.Unsupported != "":
		return eligibility{reason: policy.ReasonUnsupported, message: c.Unsupported}
	case c.ClusterClass != "" && !ec.AllowManagedTopology:
		return ineligible(policy.ReasonManagedTopology, "it has ClusterClass %s, and after an in-place upgrade Cluster API 1.14 and "+
			"newer reject every other version for it: upgrade it through spec.topology.version of its Cluster, or set "+
			"upgrade.managedTopology: Allow (docs/platforms/canonical-kubernetes.md#clusterclasses)", c.ClusterClass)
	case c.AtTarget:
		return eligibility{}
	case c.Refusal.Reason != "":
		return eligibility{reason: c.Refusal.Reason, message: c.Refusal.Message}
	case !c.Known:
		return eligibility{unknown: "its versions have not been read"}
	case len(c.ControlPlaneVersions) == 0 || c.ControlPlaneReplicas <= 0:
		return eligibility{unknown: "its control plane has not been read"}
	}
	if v := ec.checkMachines(c); v != (eligibility{}) {
		return v
	}
	key := strings.Join(c.ControlPlaneVersions, " ") + "/" + strings.Join(c.WorkerVersions, " ") + "/" + string(c.Carried) + strconv.FormatBool(c.LiftWorkers)
	v, found := ec.byVersions[key]
	if !found {
		v = ec.checkVersions(c)
		ec.byVersions[key] = v
	}
	return v
}

// checkVersions validates the upgrade from the candidate's versions to the target.
func (ec eligibilityChecker) checkVersions(c *Candidate) eligibility {
	result, err := version.Move{
		Target:           ec.Target.Version,
		Exact:            !ec.Target.IsChannel(),
		Carried:          c.Carried,
		ControlPlane:     c.ControlPlaneVersions,
		Workers:          c.WorkerVersions,
		KeepControlPlane: ec.Order == policy.WorkersOnly,
		KeepWorkers:      ec.Order == policy.ControlPlaneOnly,
		AllowMinor:       ec.Target.MinorUpgrade,
		// After an in-place minor upgrade, workers still join with the old version. Otherwise it is their owner's choice.
		LiftWorkers: c.LiftWorkers || !ec.Target.Traits().WritesVersion,
	}.Check()
	if err != nil {
		return eligibility{unknown: err.Error()}
	}
	return eligibility{reason: string(result.Refusal), message: result.Message, minor: result.Minor, skew: result.Skew}
}

func ineligible(reason, format string, args ...any) eligibility {
	return eligibility{reason: reason, message: fmt.Sprintf(format, args...)}
}

// checkMachines checks the size of the control plane, earlier failures, the permission to drain, and the architectures.
func (ec eligibilityChecker) checkMachines(c *Candidate) eligibility {
	wanted := ec.Target.Architecture
	switch {
	case ec.Order != policy.WorkersOnly && c.ControlPlaneReplicas <= 2 && !ec.AllowSingleControlPlane && !c.AllowSingleControlPlane:
		return ineligible(policy.ReasonSingleControlPlane, "the control plane would be unavailable while a machine of it is "+
			"upgraded, and "+policy.NeedsConsentToDowntime)
	case c.FailedBefore:
		return ineligible(policy.ReasonFailedBefore, "it failed or was skipped in an earlier rollout of this target; a restart "+
			"includes it")
	case c.DrainNotPermitted:
		return ineligible(policy.ReasonDrainNotPermitted, "upgrade.drain needs the kubeconfig Secrets of the workload clusters, and the "+
			"hub may not read those of management cluster %s: grant that permission, or remove upgrade.drain", c.Member)
	case wanted == "":
		return eligibility{}
	case len(c.Architectures) == 0:
		return eligibility{unknown: "the architecture of its machines has not been read"}
	case len(c.Architectures) > 1 || c.Architectures[0] != wanted:
		return ineligible(policy.ReasonOtherArchitecture, "has %s machines, and the target is built for %s",
			strings.Join(c.Architectures, ", "), wanted)
	}
	return eligibility{}
}
