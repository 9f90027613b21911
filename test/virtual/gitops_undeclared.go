// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file models a GitOps tool that applies a cluster for which the hub has no ClusterRepository.

// StartSyncing makes a tool apply the file from which a cluster was created, as it does after any commit. It adds no ClusterRepository.
func (o Owner) StartSyncing(c Cluster) {
	e, before := o.env, o.object()
	c.Version, c.Image, c.Class = cmp.Or(c.Version, InitialVersion), cmp.Or(c.Image, InitialImage), o.hasClass()
	after := before.DeepCopy()
	e.declare(o.cluster.server, c, after)
	e.Git.applied[o.cluster] += "# The cluster has changed since.\n"
	for _, repo := range List[*fleetv1.ClusterRepository](e) {
		e.Delete(repo)
	}
	e.update(o.cluster.server, before, after)
	e.triggerGitOps()
}

// StopSyncing ends the GitOps of a cluster that was created with HiddenTool.
func (o Owner) StopSyncing() {
	o.env.CommitFile(FileOf(o.cluster.name), "")
	delete(o.env.Git.applied, o.cluster)
}

// HideTool deletes the object of the tool, which then applies the cluster from elsewhere.
func (o Owner) HideTool() { o.env.delete(o.cluster.server, o.tool()) }

// rejection returns the error of the guard, or else that of Cluster API for an artifact that lowers the version of a topology. It is empty
// for any other.
func (o Owner) rejection(artifact GitCommit) string {
	values := valuesIn(artifact.files[FileOf(o.cluster.name)])
	version := values["version"]
	if version == "" || o.object() == nil {
		return ""
	}
	if refusal := o.guardRefusal(values); refusal != "" {
		return ": " + refusal
	}
	if !o.hasClass() || CompareVersions(version, specVersion(o.object())) >= 0 {
		return ""
	}
	return fmt.Sprintf(": Cluster.cluster.x-k8s.io %q is invalid: spec.topology.version: Invalid value: %[2]q: version cannot be decreased from %[3]q to %[2]q",
		o.cluster.name, version, specVersion(o.object()))
}

// reportRejection sets or removes the condition SyncError of an Application.
func (o Owner) reportRejection(app *unstructured.Unstructured, artifact GitCommit) {
	conditions, _, _ := unstructured.NestedSlice(app.Object, "status", "conditions")
	if why := o.rejection(artifact); why != "" {
		o.env.must(unstructured.SetNestedSlice(app.Object, []any{fields{"type": "SyncError", "message": "Failed last sync attempt" + why}}, "status", "conditions"))
	} else if shown := fmt.Sprint(conditions); strings.Contains(shown, "version cannot be decreased") || strings.Contains(shown, guardDenial) {
		unstructured.RemoveNestedField(app.Object, "status", "conditions")
	}
}
