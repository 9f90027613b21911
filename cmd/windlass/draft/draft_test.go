// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/golden"
)

var now = time.Date(2026, 12, 1, 9, 30, 0, 0, time.UTC)

// cluster returns a WorkloadCluster with the given kubelet version and last release.
func cluster(name, kubelet, release string, labels map[string]string) *fleetv1.WorkloadCluster {
	healthy := metav1.Condition{Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue}
	threeOf := func(name string) []fleetv1.VersionCount { return []fleetv1.VersionCount{{Name: name, Count: 3}} }
	return &fleetv1.WorkloadCluster{
		Namespace: "fleet", Name: "mgmt-eu-" + name, UID: types.UID(name), Labels: labels,
		Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: "mgmt-eu", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: types.UID(name)},
		},
		Status: fleetv1.WorkloadClusterStatus{
			ObservedTime: &metav1.Time{Time: now}, Conditions: []metav1.Condition{healthy},
			ControlPlane: &fleetv1.OwnerStatus{
				Kind: "CK8sControlPlane", Name: name, Replicas: 3, Ready: 3, ByKubelet: threeOf(kubelet), ByRelease: threeOf(release), ByArchitecture: threeOf("amd64"),
			},
		},
	}
}

func hub(clusters ...*fleetv1.WorkloadCluster) *model.Snapshot {
	return &model.Snapshot{
		ManagementClusters: []*fleetv1.ManagementCluster{{Namespace: "fleet", Name: "mgmt-eu"}},
		WorkloadClusters:   clusters,
	}
}

func TestDraftCanBePlannedWithoutEdits(t *testing.T) {
	const current = "channel=1.33-classic/stable"
	unhealthy := cluster("eu-1", "v1.33.4", "unknown", nil)
	unhealthy.Status.Conditions = nil
	labels := func(tier, region string) map[string]string {
		return map[string]string{"tier": tier, "region": region, "fleet.windlass.dev/management-cluster": "mgmt-eu", "gpu": "true"}
	}
	for name, tc := range map[string]struct {
		hub *model.Snapshot
		// first is the cluster that goes first.
		first string
	}{
		"by-label": {hub(
			cluster("eu-1", "v1.33.4", "unknown", labels("prod", "eu")), cluster("eu-2", "v1.33.9", current, labels("prod", "eu")),
			cluster("eu-3", "v1.33.4", "unknown", labels("test", "ap")),
		), "mgmt-eu/shop/eu-3"},
		"by-name": {hub(unhealthy, cluster("eu-2", "v1.33.4", "unknown", nil), cluster("eu-3", "v1.32.1", "unknown", nil)), "mgmt-eu/shop/eu-2"},
		"replaced": {hub(func() *fleetv1.WorkloadCluster {
			wc := cluster("eu-1", "v1.33.4", "unknown", nil)
			wc.Status.ControlPlane.Version, wc.Status.NotInPlace = "v1.33.4", "machines of a KubeadmControlPlane cannot be upgraded in place"
			return wc
		}()), "mgmt-eu/shop/eu-1"},
		"next-minor": {
			hub(cluster("eu-1", "v1.33.9", current, labels("test", "eu")), cluster("eu-2", "v1.33.9", current, labels("test", "eu"))),
			"mgmt-eu/shop/eu-1",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := yamlOf(draft.Request{Namespace: "fleet"}, tc.hub)
			if err != nil {
				t.Fatal(err)
			}
			golden.Fits(t, 80, got)
			golden.Equal(t, "testdata/"+name+".yaml", got)
			objects, err := input.Read(strings.NewReader(got), input.Stdin)
			if err != nil {
				t.Fatal(err)
			}
			objects.Merge(tc.hub)
			r, err := forecast.Rollouts(objects, "", "windlass-system", now)
			if err != nil {
				t.Fatal(err)
			}
			if w := r[0].Plan.Waves[0]; !w.Canary || len(w.Clusters) != 1 || w.Clusters[0].Path != tc.first {
				t.Errorf("first comes %+v", w)
			}
		})
	}
}

// A cluster must not be able to inject fields into a policy.
func TestADraftOmitsTheVersionThatAClusterReports(t *testing.T) {
	clusters := hub(cluster("eu-1", "v1.33.4", "unknown", nil), cluster("eu-2", "v1.33.4\rstatus: {rollout: forged}", "unknown", nil))
	got, err := yamlOf(draft.Request{Namespace: "fleet"}, clusters)
	if err != nil || strings.Contains(got, "forged") {
		t.Errorf("%v\n%s", err, got)
	}
}

func TestPolicyExplainsWhyItCannotCreateADraft(t *testing.T) {
	unread := cluster("eu-2", "v1.33.4", "unknown", nil)
	unread.Status = fleetv1.WorkloadClusterStatus{}
	taken := hub(cluster("eu-1", "v1.33.4", "unknown", nil))
	taken.Policies = []*fleetv1.RolloutPolicy{{Namespace: "fleet", Name: "k8s-1-33"}}
	for name, tc := range map[string]struct {
		hub            *model.Snapshot
		name, wantText string
	}{
		"no cluster":           {hub(), "", "windlass doctor -n fleet to find the cause"},
		"one is not known yet": {hub(cluster("eu-1", "v1.33.4", "unknown", nil), unread), "", "InventoryIncomplete"},
		"a strange version":    {hub(cluster("eu-1", "new", "unknown", nil)), "", `"new" is not a Kubernetes version`},
		"the name is taken":    {taken, "", "has a RolloutPolicy k8s-1-33; choose another name: windlass policy new <name>"},
		"another name":         {taken, "first", ""},
		"no name":              {taken, "First!", `metadata.name: Invalid value: "First!"`},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := yamlOf(draft.Request{Name: tc.name, Namespace: "fleet"}, tc.hub)
			if tc.wantText == "" && err == nil {
				return
			}
			if err == nil || tc.wantText == "" || !strings.Contains(err.Error(), tc.wantText) {
				t.Errorf("%v, want %q in it", err, tc.wantText)
			}
		})
	}
}

func yamlOf(r draft.Request, objects *model.Snapshot) (string, error) {
	result, err := r.Generate(objects, now)
	return result.YAML, err
}
