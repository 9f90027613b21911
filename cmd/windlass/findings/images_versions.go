// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// RunningImage is an image with the version that it is meant for.
type RunningImage struct{ Image, Version string }

// CurrentImages returns the images that a value of a release would replace in the clusters whose kubelet comes from their image.
func (u ImageUsage) CurrentImages(release, value string) (all []RunningImage) {
	for _, p := range u.policies {
		target := p.Spec.Target.ForVersion(release).WithValues(u.catalog.ValuesOf(release))
		for _, wc := range u.selected[p] {
			if !u.installs(p, release, wc) || !hasKubeletInImage(wc) {
				continue
			}
			for _, c := range model.VariableChanges(target, wc) {
				if running := (RunningImage{c.From, next.ClusterVersion(wc)}); c.To == value && !slices.Contains(all, running) {
					all = append(all, running)
				}
			}
		}
	}
	return all
}

func hasKubeletInImage(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), func(o fleetv1.OwnerStatus) bool {
		return o.KubeletSource == nil || !slices.Contains([]fleetv1.KubeletSourceType{fleetv1.KubeletDownload, fleetv1.KubeletScript}, o.KubeletSource.Type)
	})
}
