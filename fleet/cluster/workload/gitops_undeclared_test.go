// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestReadUndeclared(t *testing.T) {
	pool := capi.Ref{Group: capi.Group, Kind: "MachineDeployment", Name: "md"}
	written := []workload.ToolField{
		{Ref: pool, Path: capi.VersionField(pool.Kind)}, {Ref: pool, Path: []string{"spec", "template", "spec", "infrastructureRef", "name"}},
	}
	const (
		ofPools = "group: cluster.x-k8s.io, kind: MachineDeployment, "
		both    = "jsonPointers: [/spec/template/spec/version, /spec/template/spec/infrastructureRef]"
	)
	ignoring := func(rule string) objects {
		return objects{app: "spec: {syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}, ignoreDifferences: [{" + rule + "}]}"}
	}
	type status = fleetv1.GitOpsStatus
	for name, c := range map[string]struct {
		cluster string
		objects objects
		want    status
	}{
		"the documented rule":     {argo, ignoring(ofPools + both), status{IgnoresVersion: true}},
		"a wildcard and jq":       {argo, ignoring("group: '*', kind: '*', jqPathExpressions: [.spec.template]"), status{IgnoresVersion: true}},
		"only the version":        {argo, ignoring(ofPools + "jsonPointers: [/spec/template/spec/version]"), status{}},
		"another pool":            {argo, ignoring(ofPools + "name: gpu, " + both), status{}},
		"another namespace":       {argo, ignoring(ofPools + "namespace: billing, " + both), status{}},
		"another kind":            {argo, ignoring("group: cluster.x-k8s.io, kind: Cluster, " + both), status{}},
		"without the sync option": {argo, objects{app: "spec: {ignoreDifferences: [{" + ofPools + both + "}]}"}, status{}},
		"a forbidden Application": {argo, nil, status{ForbiddenKind: "Application", ForbiddenNamespace: "argocd"}},
		"a URL with credentials": {
			argo,
			objects{app: "spec: {source: {repoURL: 'https://bot:token@example.com/fleet.git?key=1', targetRevision: HEAD, path: eu}}"},
			status{URL: "https://example.com/fleet.git", Path: "eu"},
		},
		"a chart with values from Git": {
			argo,
			objects{app: "spec: {sources: [{repoURL: 'https://charts.example.com', chart: a}, {repoURL: 'git@example.com:fleet.git', targetRevision: main}]}"},
			status{URL: "ssh://git@example.com/fleet.git", Branch: "main"},
		},
		"Flux": {
			flux,
			objects{
				ks:                       "spec: {path: ./clusters/eu/, sourceRef: {kind: GitRepository, name: all}}",
				"GitRepository flux/all": "spec: {url: 'ssh://git@example.com/fleet', ref: {branch: live}}",
			},
			status{URL: "ssh://git@example.com/fleet", Branch: "live", Path: "clusters/eu"},
		},
		"a forbidden source": {
			flux,
			objects{ks: "spec: {sourceRef: {kind: GitRepository, namespace: sources, name: all}}"},
			status{ForbiddenKind: "GitRepository", ForbiddenNamespace: "sources"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var cluster capi.Meta
			errMeta := yaml.Unmarshal([]byte("namespace: shop\nname: eu\n"+c.cluster), &cluster)
			got, err := workload.ReadUndeclaredTool(t.Context(), func(_ context.Context, namespace string, ref capi.Ref) (*unstructured.Unstructured, error) {
				u := &unstructured.Unstructured{}
				if text, found := c.objects[ref.Kind+" "+namespace+"/"+ref.Name]; found {
					return u, yaml.Unmarshal([]byte(text), &u.Object)
				}
				return nil, apierrors.NewForbidden(schema.GroupResource{}, ref.Name, errors.New("no role allows it"))
			}, cluster, written)
			if err = errors.Join(errMeta, err); err != nil {
				t.Fatal(err)
			}
			c.want.Object = map[string]string{argo: app, flux: ks}[c.cluster]
			if diff := cmp.Diff(&c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
