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
	result, err := draft.Request{Namespace: "fleet", Follow: true}.Generate(hub(clusters...), now)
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
			got := []bool{strings.Contains(result.YAML, "/"+c.canary+"]"), strings.Contains(strings.Join(result.Findings.Lines(), ""), "is a guess")}
			if diff := cmp.Diff([]bool{true, c.isGuess}, got); diff != "" {
				t.Errorf("%q\n%s\n%s", result.Findings.Lines(), result.YAML, diff)
			}
		})
	}
}

func TestADraftForKamajiReadsTheReleasesOfKubernetes(t *testing.T) {
	if got := followDraft(t, replaced("eu", withKind("KamajiControlPlane"))).YAML; !strings.Contains(got, "source: Kubernetes") {
		t.Errorf("got\n%s", got)
	}
}
