// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// The code in next_release*.go predicts what a policy does with a release that is not published yet.

// NextPatch returns the patch after a version, with the same build suffix. It is empty for a version without a patch.
func NextPatch(current string) string {
	v, err := utilversion.ParseSemantic(current)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(fmt.Sprintf("v%d.%d.%d+%s", v.Major(), v.Minor(), v.Patch()+1, v.BuildMetadata()), "+")
}

// WithExampleValues returns a target with a made-up value for each one that it uses: a name, or an integer where a cluster needs one.
func WithExampleValues(t fleetv1.Target, clusters ...*fleetv1.WorkloadCluster) fleetv1.Target {
	const firstInteger = 99990
	t.Values = nil
	for i, name := range t.ClusterAPI.ValueNames() {
		t.Values = append(t.Values, fleetv1.ReleaseValue{Name: name, Value: strconv.Itoa(firstInteger + i)})
	}
	refuses := func(wc *fleetv1.WorkloadCluster) bool { return checkValues(t, wc) != nil }
	accepting := slices.DeleteFunc(slices.Clone(clusters), refuses)
	for i, integer := range t.Values {
		t.Values[i].Value = strings.TrimSuffix("example-"+strings.ToLower(integer.Name)+"-"+fleetv1.ImageVersion(t.Version), "-")
		if slices.ContainsFunc(accepting, refuses) {
			t.Values[i] = integer
		}
	}
	return t
}

// Upgrade describes how a policy would upgrade a cluster to its next patch, or with patchedBy to its next minor version.
func Upgrade(s model.Series, wc *fleetv1.WorkloadCluster, now time.Time) obstacle.Upgrade {
	current := model.OldestKubelet(wc)
	if model.Target(s.Policy.Spec.Target).Traits().WritesVersion {
		current = ClusterVersion(wc)
	}
	u, _ := UpgradeTo(s, wc, nextVersion(s.Policy, current), now)
	return u
}

// UpgradeTo describes how a policy would upgrade a cluster to a version. If the catalog lacks values of that version, it returns their
// names, and assumes a new image that fits.
func UpgradeTo(s model.Series, wc *fleetv1.WorkloadCluster, version string, now time.Time) (u obstacle.Upgrade, missing []string) {
	settings := s.Policy.Spec.Settings()
	u = model.UpgradeOf(wc, s.Members[wc.Spec.ManagementCluster], nil, now)
	u.Target = version
	u.Groups = model.NodeGroupsOf(wc, policy.Order(settings.Order))
	u.SingleControlPlane = settings.SingleControlPlane
	u.InPlace = !model.Target(s.Policy.Spec.Target).Traits().WritesVersion
	if u.InPlace {
		return u, nil
	}
	u.ImageCheck = settings.ImageCheck
	u.Declared = model.RepositoryOf(s.Repositories, wc) != nil
	forCluster := model.ClusterTarget
	if u.Declared {
		forCluster = model.DeclaredTarget
	}
	target := s.Policy.Spec.Target.ForVersion(version)
	filled, missing := forCluster(target.WithValues(cmp.Or(s.Catalog, &fleetv1.VersionCatalog{}).ValuesOf(version)), wc)
	if len(missing) > 0 {
		filled, _ = forCluster(WithExampleValues(target, wc), wc)
		u.SkipsImageNames = true
	}
	u.ClusterAPI = filled.ClusterAPI
	return u, missing
}

// Obstacles describes what a following policy would run into with the next patch of some of its clusters.
func Obstacles(s model.Series, clusters []*fleetv1.WorkloadCluster, now time.Time) []string {
	if s.Policy.Spec.Target.Follow == nil {
		return nil
	}
	var found WarningsByText
	when := "with the next release of policy " + s.Policy.Name + ", "
	for _, wc := range clusters {
		u := Upgrade(s, wc, now)
		if u.Target == "" || wc.Status.Unsupported != "" {
			continue
		}
		if _, err := model.ImageChanges(u.ClusterAPI, s.WithPublishedImages(wc, withNewestValues(s))); err != nil {
			found.Add(wc.Path(), when+"the upgrade is refused, because "+err.Error())
		}
		if refused := model.Obstacles(u.Refusals()).Certain(); refused != "" {
			found.Add(wc.Path(), when+"the upgrade waits ("+policy.Phrase(policy.ReasonVersionRefused)+"), because "+refused)
		}
		obstacles := causedByTarget(u)
		if certain := obstacles.Certain(); certain != "" {
			found.Add(wc.Path(), when+"the upgrade waits ("+policy.Phrase(policy.ReasonKnownObstacle)+"), because "+certain)
		}
		for _, warning := range obstacles.Warnings() {
			found.Add(wc.Path(), when+warning)
		}
	}
	return found.Lines()
}

// causedByTarget omits the obstacles that a cluster also has without an upgrade.
func causedByTarget(u obstacle.Upgrade) model.Obstacles {
	all := model.FindObstacles(u)
	u.Target = ""
	anyway := model.FindObstacles(u)
	return slices.DeleteFunc(all, func(f fleetv1.Finding) bool { return slices.Contains(anyway, f) })
}

// Merges warns of the clusters that a policy would give one machine template. It skips those that Git declares.
func Merges(s model.Series) []string {
	clusters := s.Selected()
	declarations := model.Declarations(s.Repositories, clusters)
	direct := slices.DeleteFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool { return declarations[wc.Name].Repository != nil })
	return model.TemplateMerges(withNewestValues(s), direct)
}

// withNewestValues returns the target of a policy. Its values may give each cluster another template.
func withNewestValues(s model.Series) fleetv1.Target {
	t := s.Policy.Spec.Target
	if !t.HasSteps() {
		return s.Target(t.Version)
	}
	for _, v := range cmp.Or(s.Catalog, &fleetv1.VersionCatalog{}).Status.Versions {
		if values := s.Catalog.ValuesOf(v.Version); len(values) > 0 {
			return t.WithValues(values)
		}
	}
	return t
}
