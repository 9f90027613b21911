// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import "time"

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
	Release ReleaseState `json:"release"`
	// BehindSince is the start of its patch lag. It is absent unless the cluster is behind.
	BehindSince time.Time `json:"behindSince,omitzero"`
	// Blocked is the release that it runs, if that is blocked or withdrawn.
	Blocked string `json:"blocked,omitempty"`
	// Activity is Upgrading, Failed, Holding, Deferred, Waiting, AwaitingRollout or Idle.
	Activity Activity `json:"activity"`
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
		Namespace: c.Namespace, Cluster: c.Name, Version: c.Release.Compared.Version, Health: c.Health, Release: c.Release.State,
		BehindSince: c.Release.Since, Blocked: c.Release.Blocked, Activity: c.Progress.Activity,
		RequiresAction: c.RequiresAction(), Now: c.Now(), State: c.State(), Contact: c.Object.Status.Contact,
	}
}
