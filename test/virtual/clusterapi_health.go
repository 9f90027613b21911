// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// HealthCheckTimeout is how long a MachineHealthCheck tolerates a machine without a ready Node.
const HealthCheckTimeout = 10 * time.Minute

// AddHealthCheck gives the control plane and the MachineDeployments of a cluster a MachineHealthCheck.
func (e *Env) AddHealthCheck(managementCluster, cluster string) {
	e.SetField(managementCluster, "Cluster", cluster, true, "healthCheck")
}

// available reports whether the controller of the group counts on a machine. That of kubeadm goes by etcd and the static Pods.
func (g *group) available(m *unstructured.Unstructured) bool {
	if n := g.env.nodes[m.GetName()]; n.neverReady && g.object.GetKind() == Kubeadm {
		return g.node(m).Kubelet != "" && !n.NotReady
	}
	return g.ready(m)
}

func (g *group) sickFirst(machines []*unstructured.Unstructured) []*unstructured.Unstructured {
	ready, sick := where(machines, g.ready)
	return append(sick, ready...)
}

// dropsStuckMachine reports whether the only outdated machine of a kubeadm control plane is its unavailable surge. The preflight
// checks ignore the machine that is about to be deleted.
func (g *group) dropsStuckMachine(old, unavailable []*unstructured.Unstructured) bool {
	surged := len(g.machines) > g.replicas() && !slices.ContainsFunc(g.machines, deleting)
	return g.object.GetKind() == Kubeadm && surged && len(old) == 1 && slices.Equal(old, unavailable)
}

// checkHealth deletes a machine that has been unhealthy for too long. It returns when the next one will have been.
func (g *group) checkHealth(controlPlane *group) (next time.Time) {
	e, now := g.env, g.env.Clock.Now()
	for _, m := range g.machines {
		n := e.nodes[m.GetName()]
		if g.ready(m) {
			n.unhealthySince = time.Time{}
		} else if n.unhealthySince.IsZero() {
			n.unhealthySince = now
		}
		e.nodes[m.GetName()] = n
		switch due := n.unhealthySince.Add(HealthCheckTimeout); {
		case g.ready(m):
		case now.Before(due):
			next = earlier(next, due)
		case g.mayRemediate(m, controlPlane):
			e.delete(g.cluster.server, m)
			return next
		}
	}
	return next
}

func (g *group) mayRemediate(m *unstructured.Unstructured, controlPlane *group) bool {
	_, skipped := m.GetAnnotations()["cluster.x-k8s.io/skip-remediation"]
	switch {
	case skipped, deleting(m), g.paused(), g.isHosted(), g.isMachinePool():
		return false
	case !g.isControlPlane(): // the preflight checks of a MachineSet
		return !controlPlane.upgrading() && g.mayJoin(controlPlane)
	case slices.ContainsFunc(g.machines, deleting), len(g.machines) < g.replicas():
		return false
	}
	_, others := where(g.machines, func(other *unstructured.Unstructured) bool { return other == m })
	members, _ := where(others, g.available)
	return 2*len(members) > len(others)
}

// mayJoin applies the preflight checks of a MachineSet on versions. Only a ClusterClass requires the patch of the control plane.
func (g *group) mayJoin(controlPlane *group) bool {
	if specVersion(g.env.Object(g.cluster.server, "Cluster", g.cluster.name)) != "" {
		skipped := g.object.GetAnnotations()["machineset.cluster.x-k8s.io/skip-preflight-checks"] == "ControlPlaneVersionSkew"
		return g.version() == controlPlane.version() || skipped && MinorsAhead(controlPlane.version(), g.version()) == 0
	}
	behind := MinorsAhead(controlPlane.version(), g.version())
	if text(g.object, "spec", "template", "spec", "bootstrap", "configRef", "kind") == kubeadmTemplate {
		return behind == 0
	}
	return behind >= 0 && behind <= 3
}
