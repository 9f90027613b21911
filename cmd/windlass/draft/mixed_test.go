// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// kubeadm returns a cluster that has a ClusterClass if it has an image.
func kubeadm(name, version, image string) *fleetv1.WorkloadCluster {
	wc := cluster(name, version, "unknown", map[string]string{fleetv1.DistributionLabel: "kubeadm"})
	wc.Status.ControlPlane.Kind = "KubeadmControlPlane"
	wc.Status.ControlPlane.Version = version
	wc.Status.NotInPlace = "kubeadm"
	if image != "" {
		wc.Labels[capi.ClusterNameLabel] = name
		wc.Status.ClusterClass = "base"
		wc.Status.Variables = []fleetv1.ClusterVariable{{Name: "image", Value: image}}
	}
	return wc
}

func generate(t *testing.T, r draft.Request, clusters ...*fleetv1.WorkloadCluster) ([]*fleetv1.RolloutPolicy, []string) {
	t.Helper()
	r.Namespace = "fleet"
	result, err := r.Generate(hub(clusters...), now)
	if err != nil {
		t.Fatal(err)
	}
	objects, err := input.Read(strings.NewReader(result.YAML), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	return objects.Policies, result.Findings.Where(func(f findings.Finding) bool {
		return f.Rule == findings.DraftGap || strings.Contains(f.Message, "different images")
	}).Lines()
}

func TestAMixedFleetKeepsItsNameAndOmitsNoClusterInSilence(t *testing.T) {
	type fleet = []*fleetv1.WorkloadCluster
	type counts = map[string]int
	const old = "v1.33.4"
	plain, withID, derived := kubeadm("plain", old, ""), kubeadm("id", old, "ami-1"), kubeadm("derived", old, "os-"+old)
	snap := cluster("snap", old, "unknown", map[string]string{fleetv1.DistributionLabel: "canonical"})
	provisioning, unread := kubeadm("new", old, ""), kubeadm("unread", old, "")
	provisioning.Status.ControlPlane.ByKubelet = []fleetv1.VersionCount{{Name: "unknown", Count: 5}}
	unread.Status.ControlPlane = nil
	labeled := func(wc *fleetv1.WorkloadCluster, key, value string) *fleetv1.WorkloadCluster {
		wc = wc.DeepCopy()
		wc.Labels[key] = value
		return wc
	}
	namesake := labeled(plain, capi.ClusterNameLabel, "id")
	large := fleet{withID}
	for i := range 500 {
		large = append(large, kubeadm(fmt.Sprint("c", i), old, "ami-1"))
	}
	named, follow, fixed := draft.Request{Name: "p"}, draft.Request{Name: "p", Follow: true}, draft.Request{Target: "v1.33.9"}
	for name, tc := range map[string]struct {
		request  draft.Request
		clusters fleet
		// want counts the clusters of each policy, after one without variables has joined.
		want        counts
		wantWarning string
	}{
		"an image ID":                     {named, fleet{withID, plain}, counts{"p": 3}, ""},
		"no name":                         {draft.Request{}, fleet{withID, plain}, counts{"k8s-1-34": 3}, ""},
		"an image with the version":       {named, fleet{derived, plain}, counts{"p": 2, "p-kubeadm-image": 1}, ""},
		"two distributions":               {named, fleet{derived, plain, snap}, counts{"p-canonical": 1, "p-kubeadm": 2, "p-kubeadm-image": 1}, ""},
		"follow":                          {follow, fleet{withID, plain}, counts{"p": 2, "p-kubeadm-image": 1}, ""},
		"follow without a name":           {draft.Request{Follow: true}, fleet{withID, plain}, counts{"kubeadm-other-patches": 2, "kubeadm-image-patches": 1}, ""},
		"a version":                       {fixed, fleet{withID, plain}, counts{"k8s-1-33": 2, "kubeadm-image-1-33": 1}, ""},
		"a version for two distributions": {fixed, fleet{withID, derived, snap}, counts{"k8s-1-33": 3, "canonical-1-33": 1}, "different images (ami-1"},
		"a group that has the version":    {fixed, fleet{withID, kubeadm("done", "v1.33.9", "")}, counts{"k8s-1-33": 1, "kubeadm-other-1-33": 2}, ""},
		"another label":                   {follow, fleet{labeled(withID, "cloud", "true"), namesake}, counts{"p": 2, "p-kubeadm-image": 1}, ""},
		"501 clusters":                    {follow, append(fleet{plain}, large...), counts{"p": 2, "p-kubeadm-image": 501}, ""},
		"501 clusters without a label": {
			follow, append(fleet{namesake}, large...), counts{"p": 1, "p-kubeadm-image": 500, "p-kubeadm-image-part2": 1}, "does not select future clusters",
		},
		"stages": {
			follow,
			fleet{withID, provisioning, labeled(plain, "env", "prod"), labeled(kubeadm("qa", old, ""), "env", "qa")},
			counts{"p-staging": 1, "p-production": 3, "p-kubeadm-image": 1},
			"",
		},
		"no machines yet":      {follow, fleet{withID, provisioning}, counts{"p": 1}, "mgmt-eu/shop/new: the draft has no policy for it: no machine reports"},
		"one is provisioning":  {follow, fleet{withID, plain, provisioning}, counts{"p": 3, "p-kubeadm-image": 1}, ""},
		"no control plane yet": {named, fleet{withID, snap, unread}, counts{"p-canonical": 1, "p-kubeadm": 3}, "mgmt-eu/shop/unread: the draft may not cover it"},
	} {
		t.Run(name, func(t *testing.T) {
			policies, warnings := generate(t, tc.request, tc.clusters...)
			later := model.Snapshot{ManagementClusters: hub().ManagementClusters, WorkloadClusters: append(slices.Clone(tc.clusters), kubeadm("later", old, ""))}
			got := counts{}
			for _, p := range policies {
				in, err := model.PlanInput(&p.Spec, p.Spec.Target, later)
				if err != nil {
					t.Fatal(err)
				}
				got[p.Name] = len(in.Candidates)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if all := strings.Join(warnings, "\n"); !strings.Contains(all, tc.wantWarning) || (all == "") != (tc.wantWarning == "") {
				t.Errorf("got the warnings %q, want %q", warnings, tc.wantWarning)
			}
		})
	}
}

func TestAnImageIsNeverDerivedFromTheVersion(t *testing.T) {
	for _, image := range []string{"debian-v1.33.4-20251104", "ubuntu-2004-kube-v1.33.4", "1.33.4", "projects/123456789012/os-v1.33.4"} {
		for _, request := range []draft.Request{{}, {Follow: true}, {Target: "v1.33.9"}} {
			policies, _ := generate(t, request, kubeadm("eu", "v1.33.4", image))
			if diff := cmp.Diff("${values.image}", policies[0].Spec.Target.ClusterAPI.VariableList()[0].Value); diff != "" {
				t.Errorf("%s, %+v (-want +got):\n%s", image, request, diff)
			}
		}
	}
}
