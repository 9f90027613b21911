// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// cures returns the steps that keep the client which declares a cluster from undoing its next upgrade.
func (r reverted) cures(s subject) (steps []Step) {
	d := r.cluster.Status.DeclaredBy
	switch {
	case d == nil, d.IgnoresVersion, r.declared:
		return nil
	case d.UndoesWrites():
		return []Step{{
			When: declarerText(d) + " keeps applying the cluster, so declare it in a ClusterRepository. A draft prints one", Verb: "policy new", ReadOnly: true,
		}}
	case r.record != nil && r.record.State == fleetv1.RevertRestored:
		when := "put the lines that explain prints into that file, and apply it with " + declarerText(d)
		if d.Tool != "kubectl" { // A client-side apply of the present values leaves no trace.
			when += ". The hub sees only a server-side apply"
		}
		steps = append(steps, Step{When: when, Verb: "explain", Args: []string{r.name}, Flags: []string{"--all"}, ReadOnly: true})
	}
	if !r.isGuarded() {
		steps = append(steps, register("make the management cluster refuse such writes", "--guard-versions")(s)...)
	}
	return steps
}

// upgradeAgain returns the step for a cluster that the hub does not upgrade by itself.
func (r reverted) upgradeAgain(s subject) []Step {
	wentBack := r.stopped != nil || r.record.State == fleetv1.RevertReverted
	switch {
	case !wentBack, r.catchesUp():
		return nil
	case r.stopped != nil && len(s.offer(nil, func(s subject) []Step { return retry(s.with(r.stopped)) })) > 0:
		return retry(s.with(r.stopped))
	case r.declared && r.cluster.Status.Verified != nil && r.cluster.Status.Verified.Committed:
		return act("check with the author of the change, then commit the release again in a new rollout", "restart")(s)
	}
	return act("upgrade the cluster again in a new rollout", "restart")(s)
}

// acceptRevert annotates the objects that have gone back, with one step for each version.
func (r reverted) acceptRevert(subject) (steps []Step) {
	if r.record == nil || r.record.State != fleetv1.RevertReverted || r.cluster.Status.ClaimedBy != "" {
		return nil
	}
	index := map[string]int{}
	for _, o := range r.cluster.Status.Verified.Objects {
		if o.ReturnedWith == "" || o.Intended {
			continue
		}
		if _, found := index[o.ReturnedWith]; !found {
			index[o.ReturnedWith] = len(steps)
			steps = append(steps, Step{
				When: "If the cluster went back on purpose, keep it there until the next release", Tool: MemberKubectl, Verb: "annotate",
				Namespace: r.cluster.Spec.Cluster.Namespace, Flags: []string{"--overwrite", fleetv1.AllowVersionAnnotation + "=" + o.ReturnedWith},
			})
		}
		step := &steps[index[o.ReturnedWith]]
		step.Args = append(step.Args, resourceOf(o.Kind)+"/"+o.Name)
	}
	return steps
}

// resourceOf returns a name of a kind for kubectl. Other API groups have Clusters and MachinePools too.
func resourceOf(kind string) string {
	if strings.HasSuffix(kind, "ControlPlane") {
		return strings.ToLower(kind)
	}
	return strings.ToLower(kind) + "s.cluster.x-k8s.io"
}

// declarerText returns the shortest name that a user knows.
func declarerText(d *fleetv1.Declarer) string {
	if d.Tool != "" {
		return d.Tool
	}
	return "the client " + d.Name
}
