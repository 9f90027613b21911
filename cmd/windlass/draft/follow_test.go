// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func followDraft(t *testing.T, clusters ...*fleetv1.WorkloadCluster) draft.Result {
	t.Helper()
	result, err := draft.Request{Namespace: "fleet", Follow: true}.Generate(hub(clusters...), now, func([]*fleetv1.WorkloadCluster) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestWithoutLabelsTheNamesChooseTheCanary(t *testing.T) {
	unlabeled := func(wc *fleetv1.WorkloadCluster) { delete(wc.Labels, "tier") }
	for _, c := range []struct {
		first, second, canary string
		isGuess               bool
	}{
		{"shop-prod", "shop-test", "shop-test", false},
		{"shop", "shop-qa2", "shop-qa2", false},
		{"eu", "non-prod", "non-prod", false},
		{"prod", "tools", "tools", true},
		{"eu", "latest", "eu", true},
	} {
		t.Run(c.first+" and "+c.second, func(t *testing.T) {
			result := followDraft(t, replaced(c.first, unlabeled), replaced(c.second, unlabeled))
			got := []bool{strings.Contains(result.YAML, "/"+c.canary+"]"), strings.Contains(strings.Join(result.Risks, ""), "is a guess")}
			if diff := cmp.Diff([]bool{true, c.isGuess}, got); diff != "" {
				t.Errorf("%q\n%s\n%s", result.Risks, result.YAML, diff)
			}
		})
	}
}

func TestADraftFitsItsControlPlaneProvider(t *testing.T) {
	for kind, want := range map[string]string{
		"Kubeadm": "or a patch that its control plane",
		"Talos":   "cannot return to an earlier patch",
		"Kamaji":  "source: Kubernetes",
		"K0s":     "singleControlPlane: Allow",
	} {
		t.Run(kind, func(t *testing.T) {
			wc := replaced("eu")
			cp := wc.Status.ControlPlane
			cp.Kind, cp.Replicas, cp.RestartsInPlace = kind+"ControlPlane", 1, kind == "K0s"
			if got := followDraft(t, wc).YAML; !strings.Contains(got, want) {
				t.Errorf("%q is missing in\n%s", want, got)
			}
		})
	}
}

func TestADraftChecksBetweenMachinesUnlessAnAgentIsTooOld(t *testing.T) {
	for _, isOld := range []bool{false, true} {
		objects := hub(cluster("eu", "v1.34.1", "unknown", nil))
		mc := objects.Members[0]
		mc.Spec.Engine, mc.Spec.WorkloadAccess = fleetv1.EngineAgent, fleetv1.WorkloadAccessRead
		mc.Status.Engine = &fleetv1.EngineStatus{AgentPresent: true, AgentLacksBatches: isOld}
		text, err := draft.Request{Namespace: "fleet", Follow: true}.Draft(objects, now, func([]*fleetv1.WorkloadCluster) error { return nil })
		if err != nil || strings.Contains(text, "AfterMachine") == isOld {
			t.Errorf("with an old agent %t: %v\n%s", isOld, err, text)
		}
	}
}
