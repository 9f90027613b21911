// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// This file models the settings and failures with which a GitOps tool applies a commit late, partly or never.

// Configure merges YAML into the Cluster, or into an object of its tool with the same name, which it creates if needed.
func (o Owner) Configure(kind, manifest string) {
	e, server := o.env, o.cluster.server
	if e.Object(server, kind, o.cluster.name) == nil {
		e.create(server, object(toolKinds[kind], o.cluster.name, nil, fields{}))
	}
	patch, err := yaml.YAMLToJSON([]byte(manifest))
	e.must(err)
	e.must(e.Client(server).Patch(context.Background(), e.Object(server, kind, o.cluster.name).DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
	e.triggerGitOps()
}

// RejectSync makes a webhook reject the writes of the GitOps tool to pools, or accept them again.
func (e *Env) RejectSync(rejects bool) {
	e.Git.rejects = rejects
	e.triggerGitOps()
}

// receives reports whether a commit reaches the tool now.
func (o Owner) receives(c GitCommit) bool {
	if source := o.toolObject(sourceKind); source != nil && !o.env.fetches(source, c) {
		return false
	}
	if values := o.toolObject(valuesKind); values != nil && values.GetLabels()["reconcile.fluxcd.io/watch"] != "Enabled" {
		interval, err := time.ParseDuration(text(o.tool(), "spec", "interval"))
		o.env.must(err)
		return o.env.Clock.Since(c.syncAt) >= interval
	}
	return !o.checksHealth()
}

func (e *Env) fetches(source *unstructured.Unstructured, c GitCommit) bool {
	signs := slices.ContainsFunc(List[*corev1.Secret](e), func(s *corev1.Secret) bool { return s.Name == RepositoryName && s.Data["signingKey"] != nil })
	trusted := signs || c.Email == "" || text(source, "spec", "verify", "mode") == ""
	return trusted && text(source, "spec", "ref", "branch") == "main" && text(source, "spec", "ref", "tag") == ""
}

// checksHealth reports whether a Kustomization waits for a held pool that it has changed, in any of its clusters. Its timeout never expires.
func (o Owner) checksHealth() bool {
	tool := o.toolObject(kustomizationKind)
	if tool == nil || !flag(tool, "spec", "wait") {
		return false
	}
	for k, file := range o.env.Git.applied {
		shares := Owner{o.env, k}.toolObject(kustomizationKind) == tool
		changed := file != o.env.Git.History(FileOf(k.name))[0].files[FileOf(k.name)]
		if shares && changed && slices.ContainsFunc(o.env.groupsOf(k), (*group).paused) {
			return true
		}
	}
	return false
}

// failSync attempts a commit of which one write is rejected. Helm has written the control plane by then.
func (o Owner) failSync(c GitCommit) {
	switch tool := o.tool(); {
	case tool == nil, hasFailed(tool):
	case tool.GetKind() == applicationKind.Kind:
		o.setToolStatus(fields{"operationState": fields{"phase": "Running", "retryCount": int64(1), "syncResult": fields{"revision": c.Hash}}})
	case tool.GetKind() == helmReleaseKind.Kind:
		values, controlPlane := valuesIn(c.files[FileOf(o.cluster.name)]), o.env.groupsOf(o.cluster)[0]
		controlPlane.setSpec(values["version"], controlPlane.chartTemplate(values["image"]))
		o.failRelease()
		if remediates(tool) {
			o.env.After(time.Second, func() { o.applyValues(valuesIn(o.env.Git.applied[o.cluster])) })
		}
	}
}

func (o Owner) failRelease() {
	o.setToolStatus(fields{
		"upgradeFailures": int64(1), "conditions": []any{o.condition("Ready", "False", "UpgradeFailed"), o.condition("Released", "False", "UpgradeFailed")},
	})
}

func (o Owner) clearFailure() {
	if tool := o.tool(); tool != nil && hasFailed(tool) {
		o.setToolStatus(fields{})
	}
}

func (o Owner) setToolStatus(status fields) {
	o.editTool(func(u *unstructured.Unstructured) error {
		return unstructured.SetNestedField(u.Object, status, "status")
	})
}

func (o Owner) condition(name, status, reason string) fields {
	return fields{"type": name, "status": status, "reason": reason, "lastTransitionTime": o.env.Clock.Now().UTC().Format(time.RFC3339)}
}

func hasFailed(tool *unstructured.Unstructured) bool {
	failures, _, _ := unstructured.NestedInt64(tool.Object, "status", "upgradeFailures")
	return failures > 0 || text(tool, "status", "operationState", "phase") == "Running"
}

func remediates(release *unstructured.Unstructured) bool {
	retries, _, _ := unstructured.NestedInt64(release.Object, "spec", "upgrade", "remediation", "retries")
	return retries != 0 && text(release, "spec", "upgrade", "strategy", "name") != "RetryOnFailure"
}

// isRollingBack reports whether Flux repeats a rollback, whose own wait times out on the held pools.
func (o Owner) isRollingBack() bool {
	release := o.toolObject(helmReleaseKind)
	return release != nil && hasFailed(release) && remediates(release)
}

// retriedArtifact returns the commit of a running operation of Argo CD, and otherwise the newest.
func (o Owner) retriedArtifact(newest GitCommit) GitCommit {
	if app := o.toolObject(applicationKind); app != nil {
		for _, c := range o.env.Git.log {
			if c.Hash == text(app, "status", "operationState", "syncResult", "revision") {
				return c
			}
		}
	}
	return newest
}

// comparison returns status.sync of an Application, which ignores its operation.
func (o Owner) comparison() fields {
	newest, _ := o.env.artifact()
	if newest.files[FileOf(o.cluster.name)] == o.env.Git.applied[o.cluster] {
		return fields{"status": "Synced", "revision": newest.Hash}
	}
	return fields{"status": "OutOfSync", "revision": newest.Hash}
}
