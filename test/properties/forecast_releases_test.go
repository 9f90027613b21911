// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	// bootTimeout exceeds the time of a control plane.
	bootTimeout = 3*machineTime + time.Minute
	// correctionDelay leaves time for minAge, two timeouts and a rollback.
	correctionDelay = 65 * time.Minute
)

// badRelease has an image that does not boot in the canary. A good one follows.
type badRelease struct {
	// keepsVersion means that it changes only the image, so that it can be rolled back.
	keepsVersion bool
	correctedAt  time.Time
	// rolledBack means that its Rollout was waiting with RolledBack at that time.
	corrected, rolledBack bool
}

func (c *forecastCase) drawReleases(several bool) {
	c.follows = c.oneIn(2, "catalog")
	c.images = c.follows && c.replace && !c.oneIn(4, "no values")
	if c.images && !several && !c.oneIn(4, "good image") {
		c.bad = &badRelease{keepsVersion: !c.oneIn(4, "new version")}
	}
}

func (c *forecastCase) addManagementCluster(name string) {
	if !c.images {
		c.AddManagementCluster(name, virtual.ManagementCluster{})
		return
	}
	c.AddManagementCluster(name, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: copiedKinds})
	c.AddImage(name, goodImage, virtual.Image{})
	c.AddImage(name, unbootableImage, virtual.Image{NeverBoots: true})
}

// drawCatalog creates a catalog with a release for each minor version, and returns how the policy follows it.
func (c *forecastCase) drawCatalog(several bool) *fleetv1.Follow {
	catalog := &fleetv1.VersionCatalog{Name: catalogName}
	catalog.Spec.Versions = []fleetv1.ListedVersion{c.release(0, goodImage)}
	switch {
	case c.bad != nil:
		catalog.Spec.Versions[0] = c.release(0, unbootableImage)
	case several:
		catalog.Spec.Versions = append(catalog.Spec.Versions, c.release(1, goodImage))
	}
	// A correction would replace a bad image before that has reached the default minAge.
	isPublic := c.bad == nil && c.oneIn(2, "a public source")
	if isPublic {
		catalog.Spec.Source = fleetv1.SourceKubernetes
		catalog.Spec.URL = c.serveReleases(catalog.Spec.Versions)
	}
	c.note("catalog %s", c.document(catalog))
	c.Create(catalog)
	follow := &fleetv1.Follow{Catalog: catalog.Name}
	if !c.shortest && !isPublic {
		follow.MinAge = oneOf(c.randomFleet, "minAge", nil, &metav1.Duration{Duration: machineTime})
	}
	return follow
}

// serveReleases returns the URL of a mirror of the source Kubernetes. It has one release of each minor version, the oldest first.
func (c *forecastCase) serveReleases(releases []fleetv1.ListedVersion) string {
	files := map[string]string{"/stable.txt": releases[len(releases)-1].Version}
	for i, r := range releases {
		files[fmt.Sprintf("/stable-1.%d.txt", c.minor+i)] = r.Version
	}
	mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if version, found := files[r.URL.Path]; found {
			_, _ = fmt.Fprint(w, version) // The hub reports a broken response.
			return
		}
		http.NotFound(w, r)
	}))
	c.t.Cleanup(mirror.Close)
	return mirror.URL
}

func (c *forecastCase) release(minor int, image string) fleetv1.ListedVersion {
	listed := fleetv1.ListedVersion{Version: c.version(minor, 0)}
	if c.images {
		listed.Values = []fleetv1.ReleaseValue{{Name: "image", Value: image}}
	}
	return listed
}

// scheduleCorrection makes the catalog replace its bad image later.
func (c *forecastCase) scheduleCorrection() {
	c.bad.correctedAt = c.Clock.Now().Add(correctionDelay)
	c.After(correctionDelay, func() {
		c.bad.corrected = true
		c.bad.rolledBack = slices.ContainsFunc(virtual.List[*fleetv1.Rollout](c.Env), func(ro *fleetv1.Rollout) bool {
			return ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonRolledBack
		})
		virtual.Edit(c.Env, catalogName, func(catalog *fleetv1.VersionCatalog) { catalog.Spec.Versions[0] = c.release(0, goodImage) })
	})
}

// remainingEvents returns what a bad release still causes, as a file for simulate.
func (c *forecastCase) remainingEvents() []byte {
	events := fmt.Appendf(nil, "- {at: %s, kind: ReleasePublished, version: %s, values: {image: %s}}\n",
		c.bad.correctedAt.Format(time.RFC3339), c.version(0, 0), goodImage)
	failed := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == fleetv1.UpgradeFailed }
	if slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](c.Env), failed) {
		return events
	}
	return fmt.Appendf(events, "- {at: %s, kind: MachineFails, cluster: %s}\n", c.Clock.Now().Format(time.RFC3339), c.paths[0])
}
