// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/version"
)

// These facts check a new node image against the one that it replaces. They go by names, so a cluster waits only if its policy asks for that.

// wrongImageVersion finds a new image that does not name the target where the current one names the running version, or that
// names an earlier version.
func wrongImageVersion(s subject) (all []match) {
	source := cmp.Or(s.group.KubeletSource, &fleetv1.KubeletSource{})
	if source.Type == fleetv1.KubeletDownload || source.Type == fleetv1.KubeletScript {
		return nil
	}
	running, target := s.group.Version, s.Target
	if version.Newer(running, target) { // It keeps that patch.
		target = running
	}
	for _, c := range s.imageChanges() {
		if named := fleetv1.WrongImageVersion(c.From, running, c.To, target); named != "" {
			text := fmt.Sprintf("names %s where %s names the running version", named, c.From)
			all = append(all, match{object: "the new image " + c.To, text: text, onRequest: true})
		} else if named := earlierVersionIn(c.To, target); named != "" {
			all = append(all, match{object: "the new image " + c.To, text: "names " + named, onRequest: true})
		}
	}
	return all
}

// earlierVersionIn returns the version that an image names instead of the target, if that is an earlier one of the same or the previous
// minor version. Without a current image to compare with, any other number may be the version of the operating system.
func earlierVersionIn(image, target string) string {
	wanted, err := version.Parse(target)
	if err != nil || fleetv1.NamesVersion(image, target) {
		return ""
	}
	for _, named := range fleetv1.ImageVersions(image) {
		minor := version.MinorOf(named)
		isNear := minor == version.MinorOf(target) || minor == wanted.Minor(-1)
		if isNear && version.Newer(target, named) {
			return named
		}
	}
	return ""
}

// otherImageFamily finds a current image that is unlike those which the new one replaces in other clusters.
func otherImageFamily(s subject) (all []match) {
	for _, c := range s.imageChanges() {
		var usual []string
		for _, other := range s.UsualChanges {
			if other.To == c.To {
				usual = append(usual, other.From)
			}
		}
		isLike := func(image string) bool { return fleetv1.SameImageFamily(image, c.From) }
		if len(usual) == 0 || fleetv1.ImageFamily(c.From) == "" || slices.ContainsFunc(append(usual, c.To, s.Cluster.ReplaceImage), isLike) {
			continue
		}
		all = append(all, match{
			object: "the cluster", onRequest: true,
			text: fmt.Sprintf("has the image %s, unlike %s in other clusters of the policy, and would get %s", c.From, usual[0], c.To),
			fix: "publish its own image with a selector for the cluster, or accept the change with the annotation " +
				fleetv1.ReplaceImageAnnotation + "=" + c.From + " on the Cluster",
		})
	}
	return all
}

// imageChanges returns the values that the target replaces in the node group.
func (s subject) imageChanges() (all []fleetv1.VariableChange) {
	if s.InPlace || s.Restores || s.SkipsImageNames || s.Target == "" {
		return nil
	}
	if s.Cluster.ClusterClass != "" {
		all, _ = s.ClusterAPI.VariableChanges(s.Cluster.Variables) // The plan reports a refusal.
	} else if s.group.MachineTemplate != "" {
		group := nodeimage.NewGroup(s.Name, s.group.Kind, s.group.Name, s.group.KubeletSource)
		changes, _ := nodeimage.Changes(s.ClusterAPI.ImageList(), []nodeimage.Group{group})
		all = nodeimage.Recorded(changes, 1)
	}
	for _, c := range s.Committed {
		if image := s.group.KubeletSource.Image(); c.From == "" && fleetv1.SameImageFamily(image, c.To) {
			c.From = image
		}
		all = append(all, c)
	}
	return slices.DeleteFunc(all, func(c fleetv1.VariableChange) bool { return c.From == c.To || strings.Contains(c.To, "${") })
}
