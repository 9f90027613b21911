// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestScannerFindsTheOwnerAndTheVersionOfFiles(t *testing.T) {
	var clusters []*fleetv1.WorkloadCluster
	for _, ref := range []fleetv1.ObjectRef{{Namespace: "shop", Name: "prod-eu"}, {Namespace: "shop", Name: "us"}, {Namespace: "pay", Name: "prod-eu"}} {
		wc := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: ref}}
		wc.Name, wc.Status.ControlPlane = wc.Path(), &fleetv1.OwnerStatus{Name: ref.Name + "-cp", Version: "v1.33.4"}
		clusters = append(clusters, wc)
	}
	catalog := &fleetv1.VersionCatalog{}
	for version, value := range map[string]string{"v1.33.4": "30.1.0", "v1.33.9": "30.2.0"} {
		values := []fleetv1.ReleaseValue{{Name: "release", Value: value}, {Name: "image", Value: value}, {Name: "size", Value: "large"}}
		catalog.Spec.Versions = append(catalog.Spec.Versions, fleetv1.ListedVersion{Version: version, Values: values})
	}
	const version, other, none = "\nv: v1.33.4 # windlass: ${version}", "a.yaml:3: the marker is in a document of cluster ", "eu has no version marker"
	for content, want := range map[string]string{
		"kind: Cluster\nmetadata: {name: prod-eu, namespace: shop}" + version:       "v1.33.4",
		"kind: Cluster\nmetadata: {name: prod-eu, namespace: default}" + version:    "v1.33.4",
		"kind: Cluster\nmetadata: {name: eu}" + version:                             "v1.33.4",
		"kind: Cluster\nmetadata: {name: '${NAME}'}" + version:                      "v1.33.4",
		"kind: HelmRelease\nmetadata: {name: cluster}" + version:                    "v1.33.4",
		"kind: Cluster\nmetadata: {name: us}\n---" + version:                        "v1.33.4",
		"kind: Cluster\nmetadata: {name: us}" + version:                             other + "mgmt/shop/us",
		"kind: Cluster\nmetadata: {name: new}" + version:                            "v1.33.4",
		"kind: Cluster\nmetadata: {name: prod-eu, namespace: pay}" + version:        other + "mgmt/pay/prod-eu",
		"kind: KubeadmControlPlane\nmetadata: {name: us-cp}" + version:              other + "mgmt/shop/us",
		"kind: MachineDeployment\nspec: {clusterName: us}" + version:                other + "mgmt/shop/us",
		"kind: HelmRelease\nmetadata: {name: us, namespace: flux-system}" + version: other + "mgmt/shop/us",
		"r: 30.1.0 # windlass: ${values.release}":                                   "v1.33.4",
		"r: aws-30.2.0 # windlass: aws-${values.release}":                           "v1.33.9",
		"r: 29.0.0 # windlass: ${values.release}":                                   "",
		"r: large # windlass: ${values.size}":                                       "",
		"r: 30.1.0 # windlass: ${values.image}":                                     none,
		"r: 30.1.0 # windlass: ${values.release}\nv: v1.33.4":                       none,
	} {
		found, err := commit.NewScanner(clusters, []*fleetv1.VersionCatalog{catalog}).Scan(clusters[0], "eu", []git.File{{Path: "a.yaml", Data: []byte(content)}})
		got := regexp.MustCompile(`[,;].*`).ReplaceAllString(fmt.Sprint(err), "")
		if err == nil {
			got = found.Markers[0].Version()
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", content, diff)
		}
	}
}
