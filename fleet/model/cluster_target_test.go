// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func osVariable(pool, value string) fleetv1.ClusterVariable {
	return fleetv1.ClusterVariable{Name: "os", Pool: pool, Value: value}
}

func TestVariablesDecideWhetherAClusterIsAtTheTarget(t *testing.T) {
	type variables = []fleetv1.ClusterVariable
	type result struct {
		AtTarget         bool
		Refusal, Missing string
	}
	current, refused := osVariable("", "new"), result{Refusal: "VariableRefused"}
	for name, c := range map[string]struct {
		class, registered, value, template string
		have                               variables
		want                               result
	}{
		"the new image":                    {"base", "os", "new", "", variables{current}, result{AtTarget: true}},
		"an old image":                     {"base", "os", "new", "", variables{osVariable("", "old")}, result{}},
		"an override that differs":         {"base", "os", "new", "", variables{current, osVariable("gpu", "old")}, refused},
		"no such variable":                 {"base", "os", "new", "", nil, refused},
		"not registered and not seen":      {"base", "", "new", "", nil, result{}},
		"overrides may be unseen":          {"base", "", "new", "", variables{current}, result{}},
		"a missing value":                  {"base", "os", "${values.absent}", "", variables{current}, result{Missing: "absent"}},
		"a class needs no template value":  {"base", "os", "new", "${values.absent}", variables{current}, result{AtTarget: true}},
		"no class and no templates":        {"", "os", "new", "", nil, refused},
		"templates need no variable value": {"", "", "${values.absent}", "ubuntu", nil, result{AtTarget: true}},
		"an invalid template":              {"", "", "new", "${values.path}", nil, result{Refusal: "ValueInvalid"}},
	} {
		wc := seen("mgmt/shop/eu")
		wc.Status.ClusterClass, wc.Status.Variables = c.class, c.have
		wc.Status.ControlPlane.Version, wc.Status.ControlPlane.MachineTemplate = "v1.33.4", "ubuntu"
		mc := &fleetv1.ManagementCluster{Name: "mgmt", Spec: fleetv1.ManagementClusterSpec{Variables: strings.Fields(c.registered)}}
		in, err := model.PlanInput(&fleetv1.RolloutPolicySpec{Clusters: fleetv1.ClusterSelection{All: new(true)}}, fleetv1.Target{
			Version: "v1.33.4", Values: []fleetv1.ReleaseValue{{Name: "path", Value: "/vm/ubuntu"}},
			ClusterAPI: &fleetv1.ClusterAPITarget{Variables: variables{osVariable("", c.value)}, Templates: fleetv1.MachineTemplates{ControlPlane: c.template}},
		}, model.Snapshot{ManagementClusters: []*fleetv1.ManagementCluster{mc}, WorkloadClusters: []*fleetv1.WorkloadCluster{wc}})
		if err != nil {
			t.Fatal(err)
		}
		got := in.Candidates[0]
		if diff := cmp.Diff(c.want, result{got.AtTarget, got.Refusal.Reason, strings.Join(got.MissingValues, ",")}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAChangedVariableAffectsRollouts(t *testing.T) {
	before, after := seen("mgmt/shop/eu"), seen("mgmt/shop/eu")
	if after.Status.Variables = []fleetv1.ClusterVariable{osVariable("", "new")}; !model.AffectsRollout(before, after) {
		t.Error("the change is ignored")
	}
}
