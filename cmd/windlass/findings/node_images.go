// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// The code in node_images*.go decides which variables and image fields change with a release, and names the value that each gets. A
// drafted policy and the markers in Git must agree on those names, or the hub refuses the commit.

// maxEntries is the limit of variables and of images in target.clusterAPI.
const maxEntries = 16

// Values of fleetv1.KubeletSourceLabel.
const (
	FromDownload = "download"
	FromLookup   = "lookup"
	FromVariable = "variable"
	FromTemplate = "template"
	FromScript   = "script"
	// FromUnknown is also the label of a cluster whose source is inferred.
	FromUnknown = "unknown"
)

// KubeletSource is empty in an inventory that predates the label.
func KubeletSource(wc *fleetv1.WorkloadCluster) string { return wc.Labels[fleetv1.KubeletSourceLabel] }

// AnySource reports whether the kubelet source of one of the node groups matches.
func AnySource(wc *fleetv1.WorkloadCluster, is func(*fleetv1.KubeletSource) bool) bool {
	return slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), func(o fleetv1.OwnerStatus) bool {
		return o.KubeletSource != nil && is(o.KubeletSource)
	})
}

// ImageTarget is the draft of target.clusterAPI.
type ImageTarget struct {
	// Variables and Images are the entries of those fields, as YAML.
	Variables, Images []string
	// Values lists what each release has to provide.
	Values []ImageValue
	// OfVariable has the name of the value of each variable that takes one.
	OfVariable map[fleetv1.VariableRef]string
}

// ImageValue is the name of a value in a catalog, with the different images that it replaces.
type ImageValue struct {
	Name    string
	Current []string
}

// currentImage is the image with which a node group runs a version.
type currentImage struct{ value, version string }

// distinctImages returns one image of each family, without those that the inventory does not show.
func distinctImages(all []currentImage) (values []string) {
	for _, c := range all {
		if c.value != "" && !slices.ContainsFunc(values, c.isLike) {
			values = append(values, c.value)
		}
	}
	return values
}

// isLike reports whether one value can replace this image and another one. That also holds for two that are only a version.
func (c currentImage) isLike(other string) bool {
	if isVersion(c.value) && isVersion(other) {
		return c.value[0] == other[0] // Both have a v, or neither.
	}
	return fleetv1.SameImageFamily(c.value, other)
}

func isVersion(value string) bool {
	return fleetv1.ImageVersion(value) != "" && fleetv1.ImageFamily(value) == ""
}

// ImageTargetFor drafts the node images of the clusters of one group.
func ImageTargetFor(clusters []*fleetv1.WorkloadCluster) (n ImageTarget) {
	if slices.ContainsFunc(clusters, model.SupportsInPlace) {
		return n
	}
	clusters = slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return wc.Status.Unsupported != "" })
	n.addVariables(clusters)
	n.addTemplates(clusters)
	return n
}

// addValue returns the placeholder of a new value. A name that is taken gets a number.
func (n *ImageTarget) addValue(wanted string, current []currentImage) string {
	name := wanted
	for i := 2; slices.ContainsFunc(n.Values, func(v ImageValue) bool { return v.Name == name }); i++ {
		name = wanted + strconv.Itoa(i)
	}
	n.Values = append(n.Values, ImageValue{name, distinctImages(current)})
	return "${values." + name + "}"
}

// entry formats keys and values as an item of a list, without the empty ones.
func entry(pairs [][2]string) string {
	var fields []string
	for _, f := range pairs {
		if f[1] != "" {
			fields = append(fields, fmt.Sprintf("%s: %q", f[0], f[1]))
		}
	}
	return "- {" + strings.Join(fields, ", ") + "}"
}
