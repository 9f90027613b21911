// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"path"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// ControlPlaneNodeLabel marks the Nodes of a control plane.
const ControlPlaneNodeLabel = "node-role.kubernetes.io/control-plane"

// ReleaseSource is an object, in any namespace, that names the installed release of Cluster API.
type ReleaseSource struct {
	Kind schema.GroupVersionKind
	Name string
}

// ReleaseSources returns the objects of clusterctl and of the Cluster API Operator, and then the controller.
func ReleaseSources() []ReleaseSource {
	return []ReleaseSource{
		{schema.GroupVersionKind{Group: "clusterctl." + Group, Version: "v1alpha3", Kind: "Provider"}, "cluster-api"},
		{schema.GroupVersionKind{Group: "operator." + Group, Version: "v1alpha2", Kind: "CoreProvider"}, "cluster-api"},
		{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, "capi-controller-manager"},
	}
}

// releaseTag matches a release of Cluster API, alone or as the tag of an image.
var releaseTag = regexp.MustCompile(`(?:^|:)v?(1\.\d{1,3}\.\d{1,3})(?:[-+_]([-.\w]{1,40}))?(?:@|$)`)

// ReportedRelease is the release of Cluster API according to one object. Any suffix becomes a build, such as v1.9.3+vendor.1.
type ReportedRelease struct{ Object, Release string }

// ReportedReleases reads the ReleaseSources among some objects. The controller is first, because the objects of an installer remain
// when another tool upgrades it.
func ReportedReleases(objects []*unstructured.Unstructured) (all []ReportedRelease) {
	for _, source := range slices.Backward(ReleaseSources()) {
		for _, u := range objects {
			if u.GetName() != source.Name || u.GroupVersionKind().GroupKind() != source.Kind.GroupKind() {
				continue
			}
			if release := (object{u.Object}).release(); release != "" {
				all = append(all, ReportedRelease{u.GetKind() + " " + path.Join(u.GetNamespace(), u.GetName()), release})
			}
		}
	}
	return all
}

// InstalledRelease returns the first of the ReportedReleases; empty if there is none.
func InstalledRelease(objects []*unstructured.Unstructured) string {
	return cmp.Or(ReportedReleases(objects)...).Release
}

func (o object) release() string {
	switch found := releaseTag.FindStringSubmatch(cmp.Or(o.text("version"), o.text("status", "installedVersion"), o.managerImage())); {
	case found == nil:
		return ""
	case found[2] == "":
		return "v" + found[1]
	default:
		return "v" + found[1] + "+" + found[2]
	}
}

func (o object) managerImage() string {
	containers, _ := sliceAt(o.fields, "spec", "template", "spec", "containers")
	for _, c := range containers {
		if asObject(c).text("name") == "manager" || len(containers) == 1 {
			return asObject(c).text("image")
		}
	}
	return ""
}
