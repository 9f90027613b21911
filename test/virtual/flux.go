// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Tool is the object of Flux that applies a cluster. It has the name and the namespace of that cluster.
type Tool int

// With HiddenTool, the management cluster has no object to read. WaitingHelmRelease rolls back unless all pools are released within helmTimeout.
const (
	HiddenTool Tool = iota
	Kustomization
	HelmRelease
	WaitingHelmRelease
)

const helmTimeout = 5 * time.Minute

var (
	kustomizationKind = schema.GroupVersionKind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "Kustomization"}
	helmReleaseKind   = schema.GroupVersionKind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"}
)

// addTool creates the object, and labels a Cluster that is about to be created.
func (e *Env) addTool(server string, tool Tool, cluster *unstructured.Unstructured) {
	kind, spec := kustomizationKind, fields{}
	switch tool {
	case HiddenTool:
		return
	case Kustomization:
	case HelmRelease, WaitingHelmRelease:
		kind, spec = helmReleaseKind, fields{"upgrade": fields{"disableWait": tool == HelmRelease, "remediation": fields{"retries": int64(-1)}}}
	}
	for label, value := range map[string]string{"/name": cluster.GetName(), "/namespace": ClusterNamespace} {
		e.must(unstructured.SetNestedField(cluster.Object, value, "metadata", "labels", kind.Group+label))
	}
	if earlier := e.Owner(server, cluster.GetName()).tool(); earlier != nil {
		e.delete(server, earlier)
	}
	e.create(server, object(kind, cluster.GetName(), nil, spec))
}

func (o Owner) tool() *unstructured.Unstructured {
	return cmp.Or(o.env.Object(o.cluster.server, helmReleaseKind.Kind, o.cluster.name), o.env.Object(o.cluster.server, kustomizationKind.Kind, o.cluster.name))
}

func (o Owner) editTool(edit func(*unstructured.Unstructured) error) {
	if before := o.tool(); before != nil {
		after := before.DeepCopy()
		if o.env.must(edit(after)); !reflect.DeepEqual(before, after) {
			o.env.update(o.cluster.server, before, after)
		}
	}
}

// SetToolWait makes the Kustomization or the HelmRelease of the cluster wait for its objects, or not.
func (o Owner) SetToolWait(wait bool) {
	o.editTool(func(u *unstructured.Unstructured) error {
		if u.GetKind() == helmReleaseKind.Kind {
			return unstructured.SetNestedField(u.Object, !wait, "spec", "upgrade", "disableWait")
		}
		return unstructured.SetNestedField(u.Object, wait, "spec", "wait")
	})
}

// reportSync updates the object of the tool after it has tried to apply an artifact.
func (o Owner) reportSync(artifact GitCommit) {
	o.editTool(func(u *unstructured.Unstructured) error {
		ready := fields{"type": "Ready", "status": "False", "reason": "ReconciliationFailed", "message": "dry-run failed"}
		status := fields{"conditions": []any{ready}}
		if file := artifact.files[FileOf(o.cluster.name)]; file == "" || file == o.env.Git.applied[o.cluster] {
			ready["status"], ready["reason"], ready["message"] = "True", "ReconciliationSucceeded", "Applied"
			if u.GetKind() == kustomizationKind.Kind {
				status["lastAppliedRevision"] = "main@sha1:" + artifact.Hash
			}
		}
		if !o.env.Git.suspended {
			u.Object["status"] = status
		}
		return unstructured.SetNestedField(u.Object, o.env.Git.suspended, "spec", "suspend")
	})
}

// awaitRelease applies the previous file again if Helm waits, and a hold of Windlass keeps a pool from becoming ready in time.
func (o Owner) awaitRelease(previous string) {
	if tool := o.tool(); tool == nil || tool.GetKind() != helmReleaseKind.Kind || flag(tool, "spec", "upgrade", "disableWait") {
		return
	}
	o.env.After(helmTimeout, func() {
		j, c := o.env.members[o.cluster.server].judge, o.env.view(o.cluster.server, o.cluster.name)
		if j != nil && c.object != nil && c.holdsForCommit() && o.applyValues(valuesIn(previous)) {
			j.report("Helm rolls back "+c.name, finding{26, "it has waited for a pool that Windlass holds"})
		}
	})
}

// SetNeighbor adds the marked manifest of another cluster to the directory of this one, if the hub knows any, or removes it.
func (o Owner) SetNeighbor(present bool) {
	file, manifest := path.Join(path.Dir(FileOf(o.cluster.name)), "neighbor.yaml"), ""
	for _, wc := range List[*fleetv1.WorkloadCluster](o.env) {
		name := wc.Spec.Cluster.Name
		if present && name != o.cluster.name && o.env.Object(o.cluster.server, "Cluster", name) != nil {
			manifest = clusterManifest(name) + "spec:\n  topology:\n    version: " + o.Committed("version") + " # windlass: ${version}\n"
		}
	}
	if o.env.Git.File(file) != manifest {
		o.env.CommitFile(file, manifest)
	}
}

// removeNeighbors deletes the manifests that SetNeighbor has added for a cluster.
func (e *Env) removeNeighbors(name string) {
	files := e.Git.head().files
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if strings.HasPrefix(files[file], clusterManifest(name)) {
			e.CommitFile(file, "")
		}
	}
}

func clusterManifest(name string) string { return "kind: Cluster\nmetadata: {name: " + name + "}\n" }
