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

// Tool is the object of Flux or Argo CD that applies a cluster. It has the name and the namespace of that cluster.
type Tool int

// With HiddenTool, the management cluster has no object to read. WaitingHelmRelease rolls back unless all pools are released within helmTimeout.
const (
	HiddenTool Tool = iota
	Kustomization
	HelmRelease
	WaitingHelmRelease
	Application
)

const helmTimeout = 5 * time.Minute

var (
	kustomizationKind = schema.GroupVersionKind{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "Kustomization"}
	helmReleaseKind   = schema.GroupVersionKind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"}
	sourceKind        = schema.GroupVersionKind{Group: "source.toolkit.fluxcd.io", Version: "v1", Kind: "GitRepository"}
	applicationKind   = schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "Application"}
	valuesKind        = schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}

	toolKinds = map[string]schema.GroupVersionKind{
		kustomizationKind.Kind: kustomizationKind, helmReleaseKind.Kind: helmReleaseKind, sourceKind.Kind: sourceKind,
		applicationKind.Kind: applicationKind, valuesKind.Kind: valuesKind,
	}
)

// addTool creates the object, and labels a Cluster that is about to be created.
func (e *Env) addTool(server string, tool Tool, cluster *unstructured.Unstructured) {
	kind, spec := kustomizationKind, fields{}
	switch tool {
	case HiddenTool:
		return
	case Application:
		id := ClusterNamespace + "_" + cluster.GetName() + ":cluster.x-k8s.io/Cluster:" + ClusterNamespace + "/" + cluster.GetName()
		e.must(unstructured.SetNestedField(cluster.Object, id, "metadata", "annotations", "argocd.argoproj.io/tracking-id"))
		e.create(server, object(applicationKind, cluster.GetName(), nil, fields{
			"source": fields{"repoURL": RepositoryURL, "targetRevision": "main"}, "syncPolicy": fields{"automated": fields{}},
		}))
		return
	case Kustomization:
	case HelmRelease, WaitingHelmRelease:
		kind, spec = helmReleaseKind, fields{"upgrade": helmUpgrade(tool == WaitingHelmRelease)}
	}
	for label, value := range map[string]string{"/name": cluster.GetName(), "/namespace": ClusterNamespace} {
		e.must(unstructured.SetNestedField(cluster.Object, value, "metadata", "labels", kind.Group+label))
	}
	if earlier := e.Owner(server, cluster.GetName()).tool(); earlier != nil {
		e.delete(server, earlier)
	}
	e.create(server, object(kind, cluster.GetName(), nil, spec))
}

// helmUpgrade returns spec.upgrade of a HelmRelease that waits and remediates, or of one that follows the guide.
func helmUpgrade(wait bool) fields {
	if wait {
		return fields{"remediation": fields{"retries": int64(-1)}}
	}
	return fields{"disableWait": true, "strategy": fields{"name": "RetryOnFailure"}}
}

func (o Owner) tool() *unstructured.Unstructured {
	return cmp.Or(o.toolObject(helmReleaseKind), o.toolObject(kustomizationKind), o.toolObject(applicationKind))
}

// toolObject returns the object with the name of the cluster, unless a label of the Cluster names another.
func (o Owner) toolObject(kind schema.GroupVersionKind) *unstructured.Unstructured {
	name := o.cluster.name
	if c := o.object(); c != nil {
		name = cmp.Or(text(c, "metadata", "labels", kind.Group+"/name"), name)
	}
	return o.env.Object(o.cluster.server, kind.Kind, name)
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
			return unstructured.SetNestedField(u.Object, helmUpgrade(wait), "spec", "upgrade")
		}
		return unstructured.SetNestedField(u.Object, wait, "spec", "wait")
	})
}

// SetChartStrategy makes the HelmRelease of the cluster take its chart from Git, with one file in valuesFiles. Only its spec changes.
func (o Owner) SetChartStrategy(strategy, valuesFile string) {
	const source = "charts"
	if o.env.Object(o.cluster.server, sourceKind.Kind, source) == nil {
		o.env.create(o.cluster.server, object(sourceKind, source, nil, fields{"url": RepositoryURL}))
	}
	o.editTool(func(u *unstructured.Unstructured) error {
		return unstructured.SetNestedField(u.Object, fields{
			"chart": "chart", "sourceRef": fields{"kind": sourceKind.Kind, "name": source},
			"valuesFiles": []any{valuesFile}, "reconcileStrategy": strategy,
		}, "spec", "chart", "spec")
	})
}

// reportSync updates the object of the tool after it has tried to apply an artifact.
func (o Owner) reportSync(artifact GitCommit) {
	o.editTool(func(u *unstructured.Unstructured) error {
		if u.GetKind() == applicationKind.Kind {
			o.reportRejection(u, artifact)
			return unstructured.SetNestedField(u.Object, o.comparison(), "status", "sync")
		}
		ready := fields{"type": "Ready", "status": "False", "reason": "ReconciliationFailed", "message": "dry-run failed" + o.rejection(artifact)}
		status := fields{"conditions": []any{ready}}
		if file := artifact.files[FileOf(o.cluster.name)]; file == "" || file == o.env.Git.applied[o.cluster] {
			ready["status"], ready["reason"], ready["message"] = "True", "ReconciliationSucceeded", "Applied"
			if u.GetKind() == kustomizationKind.Kind {
				status["lastAppliedRevision"] = "main@sha1:" + artifact.Hash
			}
		}
		if err := o.buildError(artifact); err != "" {
			ready["status"], ready["reason"], ready["message"] = "False", "BuildFailed", err
			status["lastAttemptedRevision"] = "main@sha1:" + artifact.Hash
		}
		if o.checksHealth() {
			status = fields{"conditions": []any{o.condition("Ready", "Unknown", "Progressing"), o.condition("Healthy", "Unknown", "Progressing")}}
		}
		if !o.env.Git.suspended && !hasFailed(u) {
			u.Object["status"] = status
		}
		return unstructured.SetNestedField(u.Object, o.env.Git.suspended, "spec", "suspend")
	})
}

// awaitRelease fails if Helm waits, and a hold of Windlass keeps a pool from becoming ready in time. A remediation applies the previous file.
func (o Owner) awaitRelease(previous string) {
	if tool := o.tool(); tool == nil || tool.GetKind() != helmReleaseKind.Kind || flag(tool, "spec", "upgrade", "disableWait") {
		return
	}
	rollsBack := remediates(o.tool())
	o.env.After(helmTimeout, func() {
		j, c := o.env.members[o.cluster.server].judge, o.env.view(o.cluster.server, o.cluster.name)
		switch {
		case j == nil, c.object == nil, !c.holdsForCommit():
		case !rollsBack:
			o.failRelease()
		case o.applyValues(valuesIn(previous)):
			j.report("Helm rolls back "+c.name, invariant(26, "it has waited for a pool that Windlass holds"))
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
