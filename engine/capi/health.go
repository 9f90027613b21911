// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Verdict is the result of a check with its reason. The zero value is Unknown.
type Verdict struct {
	Status  Status
	Message string
}

// Good reports whether the status is True. Unknown is not good.
func (v Verdict) Good() bool { return v.Status == True }

func bad(format string, args ...any) Verdict {
	return Verdict{Status: False, Message: fmt.Sprintf(format, args...)}
}

func unknown(format string, args ...any) Verdict {
	return Verdict{Status: Unknown, Message: fmt.Sprintf(format, args...)}
}

// Health checks a machine: it is not being deleted, has a node, NodeReady and NodeHealthy are True, and
// HealthCheckSucceeded is not False. If a condition is missing, the result is Unknown.
func (m Machine) Health() Verdict {
	switch {
	case m.Deleting:
		return bad("machine %s is being deleted", m.Name)
	case m.NodeName == "":
		return unknown("machine %s has no node", m.Name)
	case m.HealthCheck == False:
		return bad("machine %s fails its health check", m.Name)
	case m.NodeReady == False:
		return bad("node of machine %s is not ready", m.Name)
	case m.NodeHealthy == False:
		return bad("node of machine %s is not healthy", m.Name)
	case m.NodeReady != True || m.NodeHealthy != True:
		return unknown("node %s of machine %s does not report its status; it may be switched off or unreachable", m.NodeName, m.Name)
	}
	return Verdict{Status: True}
}

// Health checks a control plane: all its replicas exist and are ready, and Available is not False.
func (c ControlPlane) Health() Verdict {
	switch {
	case c.Deleting:
		return bad("control plane %s is being deleted", c.Name)
	case c.Replicas == nil:
		return unknown("control plane %s does not report its number of replicas", c.Name)
	case c.StatusReplicas > *c.Replicas: // "1 of 1 ready" would read as healthy.
		return bad("control plane %s has %d machines instead of %d, with %d ready", c.Name, c.StatusReplicas, *c.Replicas, c.ReadyReplicas)
	case *c.Replicas != c.StatusReplicas || *c.Replicas != c.ReadyReplicas:
		return bad("control plane %s has %d of %d replicas ready (%d exist)", c.Name, c.ReadyReplicas, *c.Replicas,
			c.StatusReplicas)
	case c.Available == False:
		return bad("control plane %s is not available", c.Name)
	}
	return Verdict{Status: True}
}

// Etcd checks the etcd conditions of a control plane machine. Missing conditions count as healthy.
func (m Machine) Etcd() Verdict {
	switch {
	case m.EtcdMember == False:
		return bad("the etcd member of machine %s is not healthy", m.Name)
	case m.EtcdPod == False:
		return bad("the etcd pod of machine %s is not healthy", m.Name)
	}
	return Verdict{Status: True}
}

// Etcd checks the etcd condition of a control plane. A missing condition counts as healthy.
func (c ControlPlane) Etcd() Verdict {
	if c.EtcdHealthy == False {
		return bad("etcd of control plane %s is not healthy", c.Name)
	}
	return Verdict{Status: True}
}

// RollsOut explains why a control plane is replacing its machines, or will do so soon. The result is empty if it is not,
// or if that is unknown. The control plane's own conditions are only used if some machines do not report whether they are
// up to date.
func (c ControlPlane) RollsOut(machines []Machine) string {
	if outdated, known := outdatedMachine(machines); known {
		return outdated
	}
	switch {
	case c.RollingOut == True, c.SpecUpToDate == False:
		return fmt.Sprintf("control plane %s is replacing its machines", c.Name)
	case c.UpToDateReplicas != nil && *c.UpToDateReplicas < c.StatusReplicas:
		return fmt.Sprintf("%d of %d machines of control plane %s are up to date",
			*c.UpToDateReplicas, c.StatusReplicas, c.Name)
	}
	return ""
}

// outdatedMachine describes a machine that its node group will replace. known is false if there are no machines or some do
// not report whether they are up to date.
func outdatedMachine(machines []Machine) (outdated string, known bool) {
	known = len(machines) > 0
	for _, m := range machines {
		switch m.SpecUpToDate {
		case False:
			return fmt.Sprintf("machine %s is going to be replaced or updated", m.Name), true
		case Unknown:
			known = false
		case True:
		}
	}
	return "", known
}

// RollsOut explains why a pool is replacing its machines, or will do so soon. The result is empty if it is not. sets are
// the MachineSets of the pool and machines its machines. During a rollout more than one MachineSet has machines, or should
// have some.
func (d MachineDeployment) RollsOut(sets []MachineSet, machines []Machine) string {
	live := map[string]bool{}
	for _, s := range sets {
		if s.StatusReplicas > 0 || s.Replicas != nil && *s.Replicas > 0 {
			live[s.Name] = true
		}
	}
	for _, m := range machines {
		if m.Set != "" {
			live[m.Set] = true
		}
	}
	outdated, known := outdatedMachine(machines)
	switch {
	case len(live) > 1:
		names := slices.Sorted(maps.Keys(live))
		return fmt.Sprintf("pool %s has machines in %d MachineSets: %s", d.Name, len(live), strings.Join(names, ", "))
	case outdated != "":
		return outdated
	case d.RollingOut == True && !known:
		return fmt.Sprintf("pool %s is replacing its machines", d.Name)
	case d.SpecNotObserved:
		return fmt.Sprintf("the spec of pool %s has changed and has not been reconciled yet", d.Name)
	}
	return ""
}

// Health checks a cluster: it is not being deleted, and RemoteConnectionProbe is not False.
func (c Cluster) Health() Verdict {
	switch {
	case c.Deleting:
		return bad("cluster %s is being deleted", c.Name)
	case c.Connected == False:
		return bad("the management cluster has no connection to cluster %s", c.Name)
	}
	return Verdict{Status: True}
}
