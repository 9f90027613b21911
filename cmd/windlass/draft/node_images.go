// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// maxEntries is the limit of variables and of images in target.clusterAPI.
const maxEntries = 16

// Values of fleetv1.KubeletSourceLabel.
const (
	fromDownload = "download"
	fromLookup   = "lookup"
	fromVariable = "variable"
	fromTemplate = "template"
	fromScript   = "script"
)

// kubeletSource is empty in an inventory that predates the label.
func kubeletSource(wc *fleetv1.WorkloadCluster) string { return wc.Labels[fleetv1.KubeletSourceLabel] }

// nodeImages is the draft of target.clusterAPI.
type nodeImages struct {
	// Variables and Images are the entries of those fields, as YAML.
	Variables, Images []string
	// Values lists what each release has to provide.
	Values []releaseValue
}

// releaseValue is the name of a value in a catalog, with the different images that it replaces.
type releaseValue struct {
	name    string
	current []string
}

// currentImage is the image with which a node group runs a version.
type currentImage struct{ value, version string }

// distinct returns one image of each family, without those that the inventory does not show.
func distinct(all []currentImage) (values []string) {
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

// ReplacesMachines reports whether the target has clusterAPI.
func (d draft) ReplacesMachines() bool {
	if d.Following != nil {
		return !d.Following.InPlace
	}
	return d.Version != ""
}

// imagesFor drafts the node images of the clusters of one group.
func imagesFor(clusters []*fleetv1.WorkloadCluster) (n nodeImages) {
	if slices.ContainsFunc(clusters, observe.SupportsInPlace) {
		return n
	}
	clusters = slices.DeleteFunc(slices.Clone(clusters), unsupported)
	n.addVariables(clusters)
	n.addTemplates(clusters)
	return n
}

// addValue returns the placeholder of a new value. A name that is taken gets a number.
func (n *nodeImages) addValue(wanted string, current []currentImage) string {
	name := wanted
	for i := 2; slices.ContainsFunc(n.Values, func(v releaseValue) bool { return v.name == name }); i++ {
		name = wanted + strconv.Itoa(i)
	}
	n.Values = append(n.Values, releaseValue{name, distinct(current)})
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
