// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheCommandsNameAMisspelledCluster(t *testing.T) {
	const manifest = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: k8s, namespace: fleet}, spec: {
  target: {version: v1.33.9, clusterAPI: {}}, anyTime: true, recovery: Automatic, change: {requestedBy: jane},
  clusters: {all: true}, canaries: {names: [mgmt/shop/lab]},
  waves: [{name: critical, names: [mgmt/shop/bnak], approval: {count: 1}}, {name: rest, rest: true}]}}`
	q := newQuickStart(t, "--follow", awsClusters("lab", "bank")...)
	q.transcript.Reset()
	q.write("policy.yaml", manifest)
	q.windlass("plan -f ./policy.yaml")
	q.env.Create(policyOf(t, manifest))
	q.env.Run(time.Minute)
	q.windlass("status")

	virtual.Edit(q.env, "k8s", func(p *fleetv1.RolloutPolicy) { p.Spec.Waves[0].Approval = nil })
	q.env.Run(3 * time.Hour)
	q.windlass("status")
	golden.Equal(t, "testdata/misspelled-name.txt", q.transcript.String())
	q.wantText(q.windlass("doctor"), "policy k8s has a cluster name that has never matched: spec.waves[0].names")
	q.wantText(q.windlass("plan -f ./policy.yaml --fail-on warning"), "--fail-on: policy k8s is refused")

	stored := virtual.List[*fleetv1.RolloutPolicy](q.env)[0]
	older := stored.DeepCopy()
	older.Status.ClusterNames = nil
	if err := q.env.Operator().Status().Patch(t.Context(), older, client.MergeFrom(stored)); err != nil {
		t.Fatal(err)
	}
	q.env.Run(time.Minute)
	q.wantText(q.windlass("status"), "No action required")
	for _, command := range []string{"status", "doctor", "plan k8s", "plan -f ./policy.yaml"} {
		q.wantText(q.windlass(command), "Correct the name, or remove it if the cluster was deleted")
	}
}

func TestTheCommandsNameAMisspelledException(t *testing.T) {
	const manifest = `{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: k8s, namespace: fleet}, spec: {
  target: {version: v1.33.9, clusterAPI: {}}, anyTime: true, change: {requestedBy: jane},
  clusters: {all: true, except: {names: [mgmt/shop/bnak], selectors: [{matchLabels: {team: shpo}}]}}, canaries: {names: [mgmt/shop/lab]},
  waves: [{name: rest, rest: true, approval: {count: 1}}]}}`
	q := newQuickStart(t, "--follow", awsClusters("lab", "bank", "store", "web")...)
	q.transcript.Reset()
	q.write("policy.yaml", manifest)
	q.windlass("plan -f ./policy.yaml")
	q.env.Create(policyOf(t, manifest))
	q.env.Run(time.Minute)
	q.windlass("status")

	virtual.Edit(q.env, "k8s", func(p *fleetv1.RolloutPolicy) { p.Spec.Clusters.Except.Names = []string{"mgmt/shop/bank"} })
	q.env.Run(3 * time.Hour)
	// The rollout has its plan by now.
	virtual.Edit(q.env, "k8s", func(p *fleetv1.RolloutPolicy) {
		p.Spec.Clusters.Except.Names = []string{"mgmt/shop/bank", "mgmt/shop/stoer"}
	})
	q.env.Run(time.Minute)
	q.windlass("approve k8s --reason=preview --dry-run=server")
	golden.Equal(t, "testdata/misspelled-exception.txt", q.transcript.String())
	q.wantText(q.windlass("doctor"), "no cluster has the label team=shpo")
}
