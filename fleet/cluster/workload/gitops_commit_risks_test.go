// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestTemplatesThatACommitWouldDelete(t *testing.T) {
	const (
		image, script  = "{ami: {id: ami-1}}", "{preKubeadmCommands: [install 1.33.4]}"
		prune, keep    = "kustomize.toolkit.fluxcd.io/prune: disabled", "helm.sh/resource-policy: keep"
		plainHelm, aws = "annotations: {meta.helm.sh/release-name: eu}", "AWSMachineTemplate"
	)
	for name, c := range map[string]struct {
		kind, metadata, spec, class, want string
		neverPrunes                       bool
	}{
		"Flux":                          {kind: aws, metadata: flux, spec: image, want: prune},
		"Flux, with the annotation":     {kind: aws, metadata: flux + ", annotations: {" + prune + "}", spec: image},
		"Flux, with that of Helm":       {kind: aws, metadata: flux + ", annotations: {" + keep + "}", spec: image, want: prune},
		"Flux without pruning":          {kind: aws, metadata: flux, spec: image, neverPrunes: true},
		"a HelmRelease":                 {kind: aws, metadata: helm, spec: image, want: keep},
		"a HelmRelease that keeps it":   {kind: aws, metadata: helm + ", annotations: {" + keep + "}", spec: image},
		"Helm":                          {kind: aws, metadata: plainHelm, spec: image, want: keep},
		"Argo CD":                       {kind: aws, metadata: argo, spec: image},
		"a copy for a ClusterClass":     {kind: aws, metadata: flux, spec: image, class: "aws"},
		"an image that is looked up":    {kind: aws, metadata: flux, spec: "{instanceType: large}"},
		"a script that has the version": {kind: "KubeadmConfigTemplate", metadata: flux, spec: script, want: prune},
	} {
		t.Run(name, func(t *testing.T) {
			tool, meta := read(t, flux, objects{ks: fmt.Sprintf("spec: {prune: %t}", !c.neverPrunes)})
			get := func(context.Context, string, capi.Ref) (*unstructured.Unstructured, error) {
				u := &unstructured.Unstructured{}
				return u, yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: %s, metadata: {name: eu, %s}, "+
					"spec: {template: {spec: %s}}}", c.kind, c.metadata, c.spec), &u.Object)
			}
			pool := workload.PoolTemplate{Version: "v1.33.4", Kind: c.kind, Name: "eu"}
			tool, err := tool.WithTemplates(t.Context(), get, capi.Cluster{Meta: meta, Class: c.class}, []workload.PoolTemplate{pool, pool})
			if err != nil {
				t.Fatal(err)
			}
			got := strings.TrimPrefix(tool.Warning(), "a commit that renames "+c.kind+"/eu deletes the old template, so a held pool cannot replace a lost "+
				"worker; add the annotation ")
			if diff := cmp.Diff(c.want, strings.TrimSuffix(got, ", or let the CLI add it (docs/platforms/gitops.md)")); diff != "" {
				t.Errorf("warning (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFailureCountsOnlyAtTheCommit(t *testing.T) {
	pushedAt := time.Date(2026, 1, 5, 12, 0, 0, 0, time.UTC)
	ready := func(reason, revision, at string) string {
		return fmt.Sprintf("status: {lastAttemptedRevision: 'main@sha1:%s', conditions: [{type: Ready, status: 'False', reason: %s, message: broken, "+
			"lastTransitionTime: '2026-01-05T%s:00Z'}]}\n", revision, reason, at)
	}
	type result struct{ Fails, Lasting bool }
	for name, c := range map[string]struct {
		cluster, object, status string
		want                    result
	}{
		"a build":                  {flux, ks, ready("BuildFailed", "abc", "11:00"), result{true, true}},
		"a build of another":       {flux, ks, ready("BuildFailed", "def", "12:01"), result{}},
		"a dry run":                {flux, ks, ready("ReconciliationFailed", "abc", "12:01"), result{Fails: true}},
		"a dependency":             {flux, ks, ready("DependencyNotReady", "abc", "12:01"), result{}},
		"a suspension":             {flux, ks, ready("BuildFailed", "abc", "12:01") + "spec: {suspend: true}", result{}},
		"a Helm upgrade":           {helm, hr, ready("UpgradeFailed", "", "12:01"), result{Fails: true}},
		"an earlier Helm upgrade":  {helm, hr, ready("UpgradeFailed", "", "11:59"), result{}},
		"the manifests of Argo CD": {argo, app, "status: {conditions: [{type: ComparisonError, lastTransitionTime: '2026-01-05T12:01:00Z'}]}", result{Fails: true}},
	} {
		tool, _ := read(t, c.cluster, objects{c.object: c.status})
		failure, lasting := tool.Failure(pushedAt, "abc")
		if diff := cmp.Diff(c.want, result{failure != "", lasting}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
