// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

// startupGrace is how long a Pod that is starting without an error is only a warning.
const startupGrace = 2 * time.Minute

// replicas reports the Pods that are not ready, even if another replica is the leader. It includes an agent in the hub's cluster.
func (d *Diagnosis) replicas(s Seen, hubFlags string, now time.Time) {
	for _, deployment := range cmp.Or(s.Deployments, &appsv1.DeploymentList{}).Items {
		if deployment.Name != hubName && deployment.Name != "windlass-engine" {
			continue
		}
		for _, p := range setup.PodProblems(&deployment, cmp.Or(s.Pods, &corev1.PodList{}).Items, hubFlags) {
			if p.Starting && now.Sub(p.Created) < startupGrace {
				d.Findings = append(d.Findings, findings.Of(findings.PodStarting, "", p.String())...)
			} else {
				d.toDo(p.Command, "%s", p)
			}
		}
	}
}
