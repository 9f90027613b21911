// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The templates of each node group have a setting of their own, which a copy must keep.
var (
	namedImage    = virtual.Infrastructure{Kind: "VSphereMachineTemplate", Spec: `{template: "${image}", folder: "${group}"}`}
	nestedImage   = virtual.Infrastructure{Kind: "AWSMachineTemplate", Spec: `{ami: {id: "${image}"}, iamInstanceProfile: "${group}"}`}
	numberedImage = virtual.Infrastructure{Kind: "ProxmoxMachineTemplate", Spec: `{templateID: "${image}", pool: "${group}"}`}

	copiedKinds = []string{namedImage.Kind, nestedImage.Kind, numberedImage.Kind}
)

// imageOrVariable is a target.clusterAPI for the clusters of withImageSource.
const imageOrVariable = `{variables: [{name: amiID, value: "${values.image}"}], images: [{value: "${values.image}"}]}`

// withImageSource puts the image of a cluster into a variable or into its machine templates.
func (f *randomFleet) withImageSource(c virtual.Cluster) virtual.Cluster {
	if f.oneIn(2, "copied templates") {
		f.note("%s has no ClusterClass", c.Name)
		c.Infrastructure = &namedImage
		c.Image = virtual.InitialImage // imageCheck would stop an image without a version in its name after one with a version.
		f.PublishImage(c.Image, virtual.Image{})
	} else {
		c.ImageVariable = "amiID"
	}
	return c
}

// drawInfrastructure gives a cluster machine templates for the hub to copy.
func (f *randomFleet) drawInfrastructure(c *virtual.Cluster) {
	c.Class = false
	c.Infrastructure = new(namedImage)
	if oneOf(f, "infrastructure", namedImage.Kind, nestedImage.Kind) == nestedImage.Kind {
		c.Infrastructure = new(nestedImage)
	}
	if f.pipeline.imageNames == numericImages {
		c.Infrastructure = new(numberedImage)
	}
	switch oneOf(f, "its templates", "own", "own", "own", "shared", "different images") {
	case "shared":
		c.Infrastructure.Shared = strings.ToLower(c.Infrastructure.Kind)
	case "different images":
		c.Overrides = map[string]string{"md": f.pipeline.gpu}
	}
	f.note("%s has %+v", c.Name, *c.Infrastructure)
	f.PublishImage(f.pipeline.initial, virtual.Image{}) // Their kubelets follow the version, so that cluster owners can upgrade.
	f.PublishImage(f.pipeline.gpu, virtual.Image{})
}

// useCopies gives the machine templates the values of the variables.
func useCopies(t *fleetv1.ClusterAPITarget) {
	var images []fleetv1.TemplateImage
	for _, v := range t.Variables {
		images = append(images, fleetv1.TemplateImage{Pool: v.Pool, Value: v.Value})
	}
	t.Images = images
}
