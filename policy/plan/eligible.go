// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// eligibility of one candidate.
type eligibility struct {
	// unknown says what has not been read yet. The plan waits for it.
	unknown string
	// reason and message say why it is ineligible.
	reason, message string
	// minor: it leaves its minor version.
	minor bool
	// skew says that its workers are newer than its control plane.
	skew string
}

// checker checks candidates. Many have the same versions, so the results are kept.
type checker struct {
	Input
	moves map[string]eligibility
}

// check says whether a candidate can have the target.
func (j checker) check(c *Candidate) eligibility {
	switch {
	case c.Unsupported != "":
		return eligibility{reason: policy.ReasonUnsupported, message: c.Unsupported}
	case c.ClusterClass != "" && !j.AllowManagedTopology:
		return ineligible(policy.ReasonManagedTopology, "it has ClusterClass %s, and after an in-place upgrade Cluster API 1.14 and "+
			"newer reject every other version for it: upgrade it through spec.topology.version of its Cluster, or set "+
			"upgrade.managedTopology: Allow", c.ClusterClass)
	case c.AtTarget:
		return eligibility{}
	case c.Refusal.Reason != "":
		return eligibility{reason: c.Refusal.Reason, message: c.Refusal.Message}
	case !c.Known:
		return eligibility{unknown: "its versions have not been read"}
	case len(c.ControlPlaneVersions) == 0 || c.ControlPlaneReplicas <= 0:
		return eligibility{unknown: "its control plane has not been read"}
	}
	if v := j.checkMachines(c); v != (eligibility{}) {
		return v
	}
	key := strings.Join(c.ControlPlaneVersions, " ") + "/" + strings.Join(c.WorkerVersions, " ") + "/" + string(c.Carried)
	v, found := j.moves[key]
	if !found {
		v = j.checkVersions(c)
		j.moves[key] = v
	}
	return v
}

// checkVersions compares versions with the target.
func (j checker) checkVersions(c *Candidate) eligibility {
	result, err := version.Move{
		Target:           j.Target.Version,
		Exact:            !strings.HasPrefix(j.Target.Text, "channel="),
		Carried:          c.Carried,
		ControlPlane:     c.ControlPlaneVersions,
		Workers:          c.WorkerVersions,
		KeepControlPlane: j.Order == policy.WorkersOnly,
		KeepWorkers:      j.Order == policy.ControlPlaneOnly,
		AllowMinor:       j.Target.MinorUpgrade,
	}.Check()
	if err != nil {
		return eligibility{unknown: err.Error()}
	}
	return eligibility{reason: string(result.Refusal), message: result.Message, minor: result.Minor, skew: result.Skew}
}

func ineligible(reason, format string, args ...any) eligibility {
	return eligibility{reason: reason, message: fmt.Sprintf(format, args...)}
}

// checkMachines looks at architectures and at the size of the control plane.
func (j checker) checkMachines(c *Candidate) eligibility {
	wanted := j.Target.Architecture
	switch {
	case j.Order != policy.WorkersOnly && c.ControlPlaneReplicas <= 2 && !j.AllowSingleControlPlane && !c.AllowSingleControlPlane:
		return ineligible(policy.ReasonSingleControlPlane, "the control plane would be unavailable while a machine of it is "+
			"upgraded, and singleControlPlane is Refuse")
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
