// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

const demandingFleet = `
policy:
  spec:
    rollback: Never
    target: {clusterAPI: {variables: [{name: amiID, value: a}], images: [{value: "${values.image}"}]}}
    checks: [{name: workloads, at: AfterCluster}]
cluster:
  spec: {cluster: {namespace: shop}}
  status:
    holds: [{kind: MachineDeployment, name: md}]
    pools:
    - kind: MachineDeployment
      name: md
      version: v1.33.9
      machineTemplate: md
      kubeletSource: {type: Template, templateKind: VSphereMachineTemplate, images: [{field: template, value: node-b, role: Image}]}
`

func TestOneCommandGrantsAllMissingAccess(t *testing.T) {
	const (
		start   = "--member-context=… --access=Upgrade --cluster-api"
		granted = "access: Upgrade, clusterAPI: true, rollbackPatches: true, variables: [amiID], copyTemplates: [VSphereMachineTemplate]"
	)
	checks := []*fleetv1.Check{{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}}}
	for name, tc := range map[string]struct{ registration, want string }{
		"read-only":           {"", start + " --variables=amiID --copy-templates=VSphereMachineTemplate --namespaces=shop"},
		"complete":            {granted + ", workloadAccess: RunJobs", ""},
		"namespaces are kept": {granted + ", namespaces: [shop, lab]", start + " --workload-access=Read"},
		"lists are extended": {
			"workloadAccess: Read, variables: [image], copyTemplates: [GCPMachineTemplate]",
			start + " --variables=amiID,image --copy-templates=GCPMachineTemplate,VSphereMachineTemplate",
		},
	} {
		s := expiringState(t, demandingFleet)
		if err := yaml.Unmarshal([]byte("{"+tc.registration+"}"), &s.ManagementClusters[0].Spec); err != nil {
			t.Fatal(err)
		}
		var got []string
		s.Checks = checks
		for _, step := range MissingAccess(s.Snapshot) {
			got = append(got, step.Flags...)
		}
		if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAHoldNamesTheImageOfItsMachineTemplate(t *testing.T) {
	hold := HoldsOf(expiringState(t, demandingFleet).WorkloadClusters[0], nil)[0]
	if diff := cmp.Diff("Releasing the hold installs v1.33.9 with the image node-b", hold.Effect()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRollbackPatchesIsAdvisedOnlyWhereItCanBeUsed(t *testing.T) {
	const (
		fleet = `
policy:
  spec: {target: {clusterAPI: {}}, rollback: Patches}
cluster:
  spec: {cluster: {namespace: shop}}
  status:
    controlPlane: {kind: KubeadmControlPlane, name: cp}
    pools: [{kind: MachineDeployment, name: md}]
`
		warning = "optional: --member-context=… --rollback-patches"
	)
	type objects struct {
		policy       *fleetv1.RolloutPolicySpec
		cluster      *fleetv1.WorkloadClusterStatus
		registration *fleetv1.ManagementClusterSpec
		inventory    *model.Snapshot
	}
	for name, tc := range map[string]struct {
		change func(objects)
		want   string
	}{
		"only this flag is missing": {func(objects) {}, warning},
		"another one is missing too": {
			func(o objects) { o.registration.ClusterAPI = false }, "required: --member-context=… --access=Upgrade --cluster-api --namespaces=shop",
		},
		"it is granted":            {func(o objects) { o.registration.RollbackPatches = true }, ""},
		"rollback: Images":         {func(o objects) { o.policy.Rollback = fleetv1.RollbackImages }, ""},
		"in place":                 {func(o objects) { o.policy.Target.ClusterAPI = nil }, ""},
		"a ClusterClass":           {func(o objects) { o.cluster.ClusterClass = "quick-start" }, ""},
		"only the control plane":   {func(o objects) { o.cluster.Pools[0].Kind = "MachinePool" }, warning},
		"only a MachineDeployment": {func(o objects) { o.cluster.ControlPlane.Kind = "RKE2ControlPlane" }, warning},
		"neither kind": {func(o objects) {
			o.cluster.ControlPlane.Kind = "GCPManagedControlPlane"
			o.cluster.Pools[0].Kind = "MachinePool"
		}, ""},
		"the policy omits the control plane": {func(o objects) {
			o.policy.Upgrade = &fleetv1.PolicyUpgrade{Order: "WorkersOnly"}
			o.cluster.Pools[0].Kind = "MachinePool"
		}, ""},
		"declared in Git": {func(o objects) { o.inventory.Repositories = []*fleetv1.ClusterRepository{{}} }, ""},
	} {
		s := expiringState(t, fleet)
		s.ManagementClusters[0].Spec = fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true}
		inv := s.Snapshot
		tc.change(objects{&s.Policies[0].Spec, &s.WorkloadClusters[0].Status, &s.ManagementClusters[0].Spec, &inv})
		var got []string
		for _, step := range MissingAccess(inv) {
			got = append(append(got, "required:"), step.Flags...)
		}
		for _, step := range RollbackAccess(inv) {
			got = append(append(got, "optional:"), step.Flags...)
		}
		if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
