// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// refusedSync is a cluster whose files in Git the guard refuses, as after a reverted commit. No upgrade ends that, since the hub pushes
// nothing while the GitOps tool fails.
type refusedSync struct {
	subject

	cluster *fleetv1.WorkloadCluster
}

func (r refusedSync) item() Item {
	what := "cluster " + r.label() + " has earlier values in Git that would undo its upgrade, so the guard refuses every sync of " + r.cluster.Status.GitOps.Object
	return r.itemWith(r.offer(nil, r.steps), policy.ReasonSyncBlocked, what)
}

func (r refusedSync) steps(subject) []Step {
	objects, values := r.guarded()
	restore := Step{
		When: "put its current values back into Git, for example by reverting the revert: " + values + ". See them all", Tool: MemberKubectl, Verb: "get",
		Args: objects, Namespace: r.cluster.Spec.Cluster.Namespace, Flags: []string{"-o", "yaml"}, ReadOnly: true,
	}
	return slices.Concat([]Step{restore}, stepsIf(r.RepositoryOf(r.cluster) == nil, addRepository), r.allow(objects))
}

// guarded names the objects that the guard checks for kubectl, and lists the values of the topology or of the control plane.
func (r refusedSync) guarded() (objects []string, values string) {
	s := r.cluster.Status
	if s.ClusterClass != "" {
		return []string{resourceOf("Cluster") + "/" + r.cluster.Spec.Cluster.Name}, topologyValues(s)
	}
	for _, g := range append([]fleetv1.OwnerStatus{*s.ControlPlane}, s.Pools...) {
		objects = append(objects, resourceOf(g.Kind)+"/"+g.Name)
	}
	values = "version " + s.ControlPlane.Version
	if s.ControlPlane.MachineTemplate != "" {
		values += ", and machine template " + s.ControlPlane.MachineTemplate + " for the control plane"
	}
	return objects, values
}

// allow returns the step that lets the guard admit the files in Git. There is none for a lower version of a topology, which Cluster API
// would refuse next.
func (r refusedSync) allow(objects []string) []Step {
	s, tool := r.cluster.Status, r.cluster.Status.GitOps
	if s.ClusterClass != "" && version.Downgrades(s.ControlPlane.Version, tool.RefusedVersion) {
		return nil
	}
	step := Step{
		When: "To go back on purpose instead, which replaces its machines, allow the values in Git", Tool: MemberKubectl, Verb: "annotate",
		Args: objects, Namespace: r.cluster.Spec.Cluster.Namespace, Flags: []string{"--overwrite", fleetv1.AllowVersionAnnotation + "=" + tool.RefusedVersion},
	}
	if strings.HasPrefix(tool.Object, "Kustomization ") { // Otherwise Flux removes the annotation in the very write that needs it.
		step.Flags = append(step.Flags, "--field-manager=flux-client-side-apply")
	} else { // Argo CD and Helm stop retrying a commit that has failed.
		step.When += ", and then sync " + tool.Object + " again"
	}
	return []Step{step}
}
