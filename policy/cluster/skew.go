// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// versionSkew is what the versions that run now say against the owner that is next, whatever the plan saw (law 19).
func (s snapshot) versionSkew() policy.Waiting {
	next, found := s.turn.next()
	target, err := version.Parse(next.Version)
	switch {
	case !found || err != nil:
		return policy.Waiting{} // a version that cannot be read is found by the proof
	case next.Role == ControlPlane:
		return tooFarAhead(next, target, append(s.all.kubelets(Workers), s.OtherKubelets[Workers]...))
	}
	return passesControlPlane(next, target, append(s.all.kubelets(ControlPlane), s.OtherKubelets[ControlPlane]...))
}

// tooFarAhead: a control plane moves one minor at a time, and not too far from its workers.
func tooFarAhead(o Owner, target version.Version, workers []string) policy.Waiting {
	for _, m := range o.Machines {
		if v, err := version.Parse(m.Kubelet); err == nil && target.Minors(v) > 1 {
			return waiting(policy.ReasonSkewTooWide, "machine %s runs %s: a control plane is upgraded to %s one minor version at a time",
				m.Name, v, target)
		}
	}
	for _, text := range cmp.Or(o.Summary, &Summary{}).Versions {
		if v, err := version.Parse(text); err == nil && target.Minors(v) > 1 {
			return waiting(policy.ReasonSkewTooWide, "%s runs %s: a control plane is upgraded to %s one minor version at a time", o.ID(), v, target)
		}
	}
	for _, text := range workers {
		if v, err := version.Parse(text); err == nil && target.Minors(v) > version.MaxWorkerLag {
			return waiting(policy.ReasonSkewTooWide,
				"workers at %s would be more than %d minor versions older than a control plane at %s", v, version.MaxWorkerLag, target)
		}
	}
	return policy.Waiting{}
}

// passesControlPlane: the control plane is not yet where the workers are to go, or does not say where it is.
func passesControlPlane(workers Owner, target version.Version, controlPlane []string) policy.Waiting {
	for _, text := range controlPlane {
		if v, err := version.Parse(text); err != nil || target.Minors(v) > 0 {
			return waiting(policy.ReasonControlPlaneBehind, "%s at %s would be newer than the control plane, which runs %q",
				workers.ID(), target, text)
		}
	}
	return policy.Waiting{}
}

// kubelets are the versions that machines of a role run.
func (all owners) kubelets(role Role) []string {
	var versions []string
	for _, o := range all {
		if o.Summary != nil && o.Role == role {
			versions = append(versions, o.Summary.Versions...)
		}
		for _, m := range o.Machines {
			if o.Role == role {
				versions = append(versions, m.Kubelet)
			}
		}
	}
	return versions
}
