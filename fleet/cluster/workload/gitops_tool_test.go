// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

type objects map[string]string

const (
	helm   = "labels: {helm.toolkit.fluxcd.io/name: eu, helm.toolkit.fluxcd.io/namespace: shop}"
	flux   = "labels: {kustomize.toolkit.fluxcd.io/name: all, kustomize.toolkit.fluxcd.io/namespace: flux}"
	argo   = "annotations: {argocd.argoproj.io/tracking-id: 'eu:cluster.x-k8s.io/Cluster:shop/eu'}"
	noWait = "spec: {upgrade: {disableWait: true, strategy: {name: RetryOnFailure}, remediation: {retries: 3}}}\n"
	synced = "spec: {syncPolicy: {automated: {}}}\n"
	hr, ks = "HelmRelease shop/eu", "Kustomization flux/all"
	app    = "Application argocd/eu"
)

// hub has a ClusterRepository, whose Secret has no signing key.
type hub struct {
	client.Reader

	pushBranch string
	// syncTimeout is the default if it is empty.
	syncTimeout string
}

func (h hub) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	o.SetLabels(map[string]string{fleetv1.CredentialLabel: "true"})
	return yaml.Unmarshal([]byte("spec: {url: 'ssh://git@example.com:2222/team/fleet.git', branch: main, secretRef: {name: git}, pushBranch: '"+
		h.pushBranch+"', syncTimeout: "+h.syncTimeout+"}"), o)
}

func read(t *testing.T, manifest string, all objects) (workload.Tool, capi.Meta) {
	t.Helper()
	return hub{syncTimeout: "15m"}.read(t, manifest, all)
}

func (h hub) read(t *testing.T, manifest string, all objects) (workload.Tool, capi.Meta) {
	t.Helper()
	var cluster capi.Cluster
	errMeta := yaml.Unmarshal([]byte("namespace: shop\nname: eu\n"+manifest), &cluster)
	tool, err := workload.ReadTool(t.Context(), func(_ context.Context, namespace string, ref capi.Ref) (*unstructured.Unstructured, error) {
		u := &unstructured.Unstructured{}
		if text, found := all[ref.Kind+" "+namespace+"/"+ref.Name]; found {
			return u, yaml.Unmarshal([]byte(text), &u.Object)
		}
		return nil, apierrors.NewForbidden(schema.GroupResource{}, ref.Name, errors.New("no role allows it"))
	}, cluster, h, client.ObjectKey{})
	if err = errors.Join(errMeta, err); err != nil {
		t.Fatal(err)
	}
	return tool, cluster.Meta
}

func TestWhatTheObjectsOfAToolMeanForACommit(t *testing.T) {
	failed := func(reason, message string) string {
		return fmt.Sprintf("status: {conditions: [{type: Ready, status: 'False', reason: %s, message: %q}]}", reason, message)
	}
	for name, tc := range map[string]struct {
		cluster string
		objects objects
		want    string
	}{
		"endless retries":   {helm, objects{hr: "spec: {upgrade: {remediation: {retries: -1}}}"}, "refused"},
		"one remediation":   {helm, objects{hr: "spec: {upgrade: {remediation: {remediateLastFailure: true}}}"}, "refused"},
		"retries instead":   {helm, objects{hr: "spec: {upgrade: {strategy: {name: RetryOnFailure}, remediation: {retries: 1}}}"}, "warned"},
		"Helm 3's wait":     {helm, objects{hr: "spec: {waitStrategy: {name: legacy}, upgrade: {remediation: {retries: 1}}}"}, "warned"},
		"no wait":           {helm, objects{hr: noWait}, ""},
		"an earlier wait":   {helm, objects{hr: failed("UpgradeFailed", "timeout waiting for: [MachineDeployment/shop/md]")}, "warned"},
		"a broken chart":    {helm, objects{hr: noWait + failed("ArtifactFailed", "a\nb")}, hr + ` reports ArtifactFailed: "a\nb"`},
		"a failed upgrade":  {helm, objects{hr: noWait + failed("UpgradeFailed", "any text")}, ""},
		"a failed rollback": {helm, objects{hr: noWait + failed("RollbackFailed", "any text")}, ""},
		"a short check":     {flux, objects{ks: "spec: {interval: 1h, timeout: 5m}\nstatus: {conditions: [{type: Healthy, status: Unknown}]}"}, ""},
		"several sources":   {argo, objects{app: synced + "status: {sync: {status: Synced, revisions: [1.2.0, abc]}}"}, "applied"},
		"a retried sync":    {argo, objects{app: synced + "status: {sync: {status: Synced, revision: abc}, operationState: {phase: Running}}"}, ""},
		"a suspended source": {helm, objects{
			hr: noWait + "metadata: {" + flux + "}", ks: "spec: {sourceRef: {kind: GitRepository, name: git}}", "GitRepository flux/git": "spec: {suspend: true}",
		}, "GitRepository flux/git is suspended"},
		"a cycle":               {helm, objects{hr: noWait + "metadata: {" + helm + "}"}, ""},
		"no permission":         {helm, nil, "unread warned"},
		"no namespace":          {"labels: {helm.toolkit.fluxcd.io/name: eu}", objects{"HelmRelease /eu": noWait}, "unread"},
		"plain Helm":            {"annotations: {meta.helm.sh/release-name: eu}", nil, "unread"},
		"a failed health check": {flux, objects{ks: "spec: {wait: true}\n" + failed("HealthCheckFailed", "")}, "warned"},
		"an applied commit":     {flux, objects{ks: "status: {lastAppliedRevision: 'main@sha1:abc'}"}, "applied"},
		"another commit":        {flux, objects{ks: "status: {lastAppliedRevision: 'main@sha1:0abc'}"}, ""},
		"a synced Application":  {argo, objects{app: synced + "status: {sync: {status: Synced, revision: abc}}"}, "applied"},
		"a manual sync":         {argo, objects{app: "status: {sync: {status: OutOfSync, revision: abc}}"}, "warned"},
		"a failed sync":         {argo, objects{app: synced + "status: {conditions: [{type: SyncError, message: x}]}"}, ""},
		"another error too": {
			argo, objects{app: synced + "status: {conditions: [{type: SyncError}, {type: ComparisonError, message: x}]}"}, app + ` reports ComparisonError: "x"`,
		},
		"an earlier sync that is retried": {
			argo,
			objects{app: synced + "status: {operationState: {phase: Running, retryCount: 7, message: x}}"},
			app + ` has a sync operation in progress that it retries ("x"); fix its cause, or terminate it`,
		},
		"retries that have ended": {argo, objects{app: synced + "status: {operationState: {phase: Failed, retryCount: 5}}"}, ""},
		"a disabled sync": {
			strings.Replace(argo, "'eu", "'team_eu", 1), objects{"Application team/eu": "spec: {syncPolicy: {automated: {enabled: false}}}"}, "Application team/eu is suspended",
		},
	} {
		tool, cluster := read(t, tc.cluster, tc.objects)
		got := map[string]bool{
			"refused": tool.Refusal() != "", "warned": tool.Warning() != "", "applied": tool.HasApplied("abc"), "unread": !tool.Status(cluster).Read,
			tool.Blocker(): tool.Blocker() != "",
		}
		maps.DeleteFunc(got, func(_ string, is bool) bool { return !is })
		if diff := cmp.Diff(tc.want, strings.Join(slices.Sorted(maps.Keys(got)), " ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
