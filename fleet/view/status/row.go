// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// JSON and CSV have one word each for the health, the release and the activity of a cluster. Those words are projections of its facts.
// Neither State nor a sentence depends on them.

// Health is the state of a cluster's machines and checks.
type Health string

// The values of Health.
const (
	Healthy       Health = "Healthy"
	Unhealthy     Health = "Unhealthy"
	Broken        Health = "Broken"
	HealthUnknown Health = "Unknown"
)

// Row is the status of a cluster as windlass clusters and the dashboard list it.
type Row struct {
	// Namespace is the namespace on the hub. Cluster is <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Version is what its oldest kubelet runs.
	Version string `json:"version"`
	// State sums it up in one word.
	State State `json:"state"`
	// Health is Healthy, Unhealthy, Broken or Unknown.
	Health Health `json:"health"`
	// Release is Current, Lacking, AwaitingCorrection, Blocked or Unknown.
	Release string `json:"release"`
	// BehindSince is the start of its patch lag. It is absent unless the cluster is behind.
	BehindSince time.Time `json:"behindSince,omitzero"`
	// Blocked is the release that it runs, if that is blocked or withdrawn.
	Blocked string `json:"blocked,omitempty"`
	// Activity is Upgrading, Failed, Holding, Deferred, Waiting, AwaitingRollout or Idle.
	Activity string `json:"activity"`
	// RequiresAction means that a required action names the cluster.
	RequiresAction bool `json:"requiresAction,omitempty"`
	// Now is the sentence of its state, without the next upgrade.
	Now string `json:"now,omitempty"`
	// Contact is from the annotation of the Cluster.
	Contact string `json:"contact,omitempty"`
}

// Row returns the status of the cluster without its next upgrade, which may take a simulation.
func (c *Cluster) Row() Row {
	return Row{
		Namespace: c.Namespace, Cluster: c.Name, Version: c.Release.Compared.Version, Health: c.Health(), Release: c.Release.word(),
		BehindSince: c.Release.Since, Blocked: c.Release.Blocked, Activity: c.Progress.word(),
		RequiresAction: c.RequiresAction(), Now: c.Now(), State: c.State(), Contact: c.Object.Status.Contact,
	}
}

// Health is unknown if the hub cannot observe the cluster, or cannot rule out a fault.
func (c *Cluster) Health() Health {
	switch {
	case c.IsBroken():
		return Broken
	case c.isUnhealthy():
		return Unhealthy
	case c.isHealthy():
		return Healthy
	}
	return HealthUnknown
}

func (r Release) word() string {
	switch {
	case r.IsCurrent:
		return "Current"
	case r.AwaitsCorrection:
		return "AwaitingCorrection"
	case r.IsBehind():
		return "Lacking"
	case r.Blocked != "":
		return "Blocked"
	}
	return "Unknown"
}

func (p Progress) word() string {
	switch {
	case p.AwaitsRollout:
		return "AwaitingRollout"
	case p.Stage == "":
		return "Idle"
	}
	return text.Capitalize(string(p.Stage))
}
