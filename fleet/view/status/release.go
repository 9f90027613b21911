// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// Release is what a cluster runs, and what it lacks within its minor version. A pending minor upgrade does not change it.
type Release struct {
	// Compared has its oldest kubelet version, and the newest release of that minor version. Clusters share the value.
	Compared *model.FleetVersion
	// IsCurrent means that it is known to have the newest release that its policy installs.
	IsCurrent bool
	// AwaitsCorrection means that it is behind, and that each release which it lacks has failed or was rolled back.
	AwaitsCorrection bool
	// Since is the start of its patch lag, and Wants the newest artifact that it lacks. Both are unset unless it is behind.
	Since time.Time
	Wants string
	// Blocked is the version or artifact that it runs, if that is blocked or withdrawn. It may be behind as well.
	Blocked string
}

// IsBehind reports whether the cluster has a patch lag.
func (r Release) IsBehind() bool { return !r.Since.IsZero() }

// isUnknown reports whether the hub cannot observe the cluster, has no release to compare it with, or has yet to verify its upgrade.
func (r Release) isUnknown() bool { return !r.IsCurrent && !r.IsBehind() && r.Blocked == "" }

// Runs reports whether the cluster has a version, with the image or snap revision that its policies want.
func (c *Cluster) Runs(v string) bool {
	return v == c.Release.Compared.Version && !c.Release.IsBehind()
}

// comparison has what the releases of all clusters depend on.
type comparison struct {
	*Fleet
	outlooks map[*fleetv1.RolloutPolicy]model.Outlook
	versions map[key]*model.FleetVersion
	// oldRevision and unknownRevision are the lists of the versions, as sets.
	oldRevision, unknownRevision map[key]bool
	// lags are by namespace and path. recalled has the blocked artifacts of each Rollout. Both are filled at their first use.
	lags     map[string]map[string]release.Lag
	recalled map[*fleetv1.Rollout][]string
}

func (f *Fleet) addReleases() {
	all, steps := newComparison(f), map[*fleetv1.RolloutPolicy][]fleetv1.PolicyStep{}
	for _, p := range f.State.Policies {
		steps[p] = f.State.Steps(p)
	}
	for _, c := range f.Clusters {
		if all.lags[c.Namespace] == nil {
			all.lags[c.Namespace] = f.State.In(c.Namespace).Lags(f.Time)
		}
		lag := all.lags[c.Namespace][c.Name]
		c.Release = Release{Compared: all.versions[key{c.Namespace, c.Name}], Since: lag.Since, Wants: lag.Wants}
		c.Release.Blocked = all.blockedIn(c)
		c.Release.IsCurrent = all.isCurrent(c)
		c.Release.AwaitsCorrection = c.Release.IsBehind() && all.awaitsCorrection(c)
		c.addAwaited(steps)
	}
}

// newComparison compares each cluster with a catalog. If none has its minor version, the targets of rollouts are the known releases.
func newComparison(f *Fleet) *comparison {
	s, outlooks := f.State, f.State.Outlooks()
	all := &comparison{
		Fleet: f, outlooks: map[*fleetv1.RolloutPolicy]model.Outlook{}, versions: make(map[key]*model.FleetVersion, len(f.Clusters)),
		oldRevision: map[key]bool{}, unknownRevision: map[key]bool{}, lags: map[string]map[string]release.Lag{}, recalled: map[*fleetv1.Rollout][]string{},
	}
	for i, p := range s.Policies {
		all.outlooks[p] = outlooks[i]
	}
	all.add(model.FleetVersionsWith(s.WorkloadClusters, s.Catalogs, outlooks, f.Time))
	others := slices.DeleteFunc(slices.Clone(s.WorkloadClusters), func(wc *fleetv1.WorkloadCluster) bool {
		return all.versions[key{wc.Namespace, wc.Path()}].Catalog != ""
	})
	all.add(model.FleetVersionsWith(others, targetCatalogs(s.Relevant()), outlooks, time.Time{}))
	return all
}

func (all *comparison) add(versions []model.FleetVersion) {
	for i, v := range versions {
		for _, path := range v.Clusters {
			all.versions[key{v.Namespace, path}] = &versions[i]
		}
		for _, path := range v.OldRevision {
			all.oldRevision[key{v.Namespace, path}] = true
		}
		for _, path := range v.UnknownRevision {
			all.unknownRevision[key{v.Namespace, path}] = true
		}
	}
}

// targetCatalogs returns an unnamed catalog for each namespace, with the versions of the rollouts that were not abandoned.
func targetCatalogs(rollouts []*fleetv1.Rollout) (catalogs []*fleetv1.VersionCatalog) {
	versions := map[string][]string{}
	for _, ro := range rollouts {
		switch target := ro.Spec.Target.Version; {
		case ro.Status.Phase == fleetv1.RolloutCancelled, ro.Status.Phase == fleetv1.RolloutSuperseded:
		case !version.OnlyMinor(target):
			versions[ro.Namespace] = append(versions[ro.Namespace], target)
		case len(ro.Status.Proven) > 0:
			versions[ro.Namespace] = append(versions[ro.Namespace], ro.Status.Proven[0].Version)
		}
	}
	for namespace, published := range versions {
		c := &fleetv1.VersionCatalog{Namespace: namespace}
		c.Status.Versions = model.WithListed(c, published, time.Unix(0, 0))
		catalogs = append(catalogs, c)
	}
	return catalogs
}

func (all *comparison) isCurrent(c *Cluster) bool {
	r := c.Release
	if r.IsBehind() || r.Blocked != "" || r.Compared.Newest == "" || r.Compared.PatchesBehind > 0 {
		return false
	}
	isVerified := c.observed && c.Progress.Stage != StageUpgrading && !all.unknownRevision[key{c.Namespace, c.Name}]
	return isVerified && all.imagesOf(c) != release.Unknown && !all.mayLackUnmanagedImage(c)
}

// awaitsCorrection reports whether a cluster that is behind has all that its policies still install. The comparison with the catalog
// omits the other releases.
func (all *comparison) awaitsCorrection(c *Cluster) bool {
	compared := c.Release.Compared
	isUnderWay := c.Progress.Stage == StageUpgrading || c.Progress.Stage == StageHolding
	if isUnderWay || compared.Newest == "" || compared.PatchesBehind > 0 || all.oldRevision[key{c.Namespace, c.Name}] {
		return false
	}
	return all.imagesOf(c) == release.Has && all.hasAbandoned(c)
}

// hasAbandoned reports whether a policy of a cluster no longer installs the version that it lacks, or the release of its upgrade.
func (all *comparison) hasAbandoned(c *Cluster) bool {
	wanted, _ := release.SplitArtifact(c.Release.Wants)
	isFixedTarget := slices.ContainsFunc(c.Policies, func(p *fleetv1.RolloutPolicy) bool { return p.Spec.Target.Version == wanted })
	isPlanned := isFixedTarget && c.Progress.Stage != "" // A catalog need not list a fixed target.
	if version.Newer(wanted, c.Release.Compared.Newest) && !isPlanned {
		return true
	}
	return slices.ContainsFunc(all.State.Rollouts, func(ro *fleetv1.Rollout) bool {
		p := all.State.Policy(ro.Namespace, ro.Spec.Policy.Name)
		return p != nil && ro.Namespace == c.Namespace && ro.Spec.Target.Version == wanted && all.outlooks[p].Abandons(c.Object, ro.Name)
	})
}

// imagesOf compares a cluster with the node images that its policies want for the version that it runs.
func (all *comparison) imagesOf(c *Cluster) release.Standing {
	for _, p := range c.Policies {
		if !installsImages(p) {
			continue
		}
		inGit := len(all.State.Repositories) > 0 && all.State.RepositoryOf(c.Object) != nil
		filled, found := WantedTarget(p, all.outlooks[p], c.Object, c.Release.Compared.Version, inGit)
		if !found {
			continue
		}
		shown, committed := model.ImageStanding(filled, c.Object)
		if shown != release.Has {
			return shown
		}
		if committed != release.Has && len(filled.ClusterAPI.MarkedValues()) > 0 { // Without values in Git, none can be verified there.
			return committed
		}
	}
	return release.Has
}

// mayLackUnmanagedImage reports whether the catalog has a node image for the version of a cluster, which no policy installs there and
// which the cluster does not show. That is no patch lag, but the cluster is not known to be current either.
func (all *comparison) mayLackUnmanagedImage(c *Cluster) bool {
	if slices.ContainsFunc(c.Policies, installsImages) {
		return false
	}
	var shown []string
	for _, v := range c.Object.Status.Variables {
		shown = append(shown, v.Value)
	}
	for _, group := range model.NodeGroupsOf(c.Object, policy.ControlPlaneFirst) {
		if group.KubeletSource != nil && group.KubeletSource.Image() != "" {
			shown = append(shown, group.KubeletSource.Image())
		}
	}
	return len(shown) > 0 && slices.ContainsFunc(all.State.Catalogs, func(catalog *fleetv1.VersionCatalog) bool {
		newest, found := fleetv1.ValueFor(catalog.ValuesOf(c.Release.Compared.Version), "image", c.Object.Labels)
		hasIt := slices.ContainsFunc(shown, func(image string) bool { return strings.Contains(image, newest) })
		return found && catalog.Namespace == c.Namespace && !hasIt
	})
}

func installsImages(p *fleetv1.RolloutPolicy) bool {
	api := p.Spec.Target.ClusterAPI
	return len(api.ValueNames())+len(api.VariableList())+len(api.ImageList()) > 0
}

// WantedTarget returns the target that a policy has for a version, with the values of a cluster. It is false if it has none, or lacks a value.
func WantedTarget(p *fleetv1.RolloutPolicy, outlook model.Outlook, wc *fleetv1.WorkloadCluster, v string, inGit bool) (fleetv1.Target, bool) {
	own := p.Spec.Target
	hasVersion := own.Follow != nil || own.Version == v || slices.Contains(own.Versions, v)
	if v == "" || !hasVersion {
		return fleetv1.Target{}, false
	}
	wanted, found := outlook.Wanted(wc, v)
	if !found {
		return fleetv1.Target{}, false
	}
	forCluster := model.ClusterTarget
	if inGit {
		forCluster = model.DeclaredTarget
	}
	filled, missing := forCluster(wanted, wc)
	return filled, len(missing) == 0
}

// blockedIn returns Release.Blocked. A catalog may block only the image or the snap revision with which a cluster was last upgraded.
func (all *comparison) blockedIn(c *Cluster) string {
	if c.Release.Compared.Blocked {
		return c.Release.Compared.Version
	}
	last := c.history.LastChange()
	if kept := all.keptAfterRollback(c, last); kept != nil {
		last = kept
	} else if last == nil || last.Spec.Artifact == "" || c.Object.Status.Verified.WentBack() {
		return ""
	}
	ro := c.rolloutOf(last)
	if _, found := all.recalled[ro]; !found {
		all.recalled[ro] = all.recalledArtifacts(ro)
	}
	wasUpgradedSince := version.Newer(c.Release.Compared.Version, ro.Spec.Target.Version)
	if wasUpgradedSince || !slices.Contains(all.recalled[ro], last.Spec.Artifact) {
		return ""
	}
	return last.Spec.Artifact
}

// keptAfterRollback returns the upgrade that a rollback has undone only in some node groups, or nil. A control plane keeps its patch.
func (all *comparison) keptAfterRollback(c *Cluster, last *fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	if last == nil || !last.Spec.Partial {
		return nil
	}
	rollback := c.rolloutOf(last)
	if rollback == nil || !rollback.IsRollback() {
		return nil
	}
	undone := model.ByName(all.State.UpgradesOf(last.Namespace, last.Path()))[rollback.Spec.Rollback.Upgrade]
	if undone == nil || c.rolloutOf(undone) == nil {
		return nil
	}
	if !slices.Contains(hubstate.Kubelets(c.Object, policy.ControlPlaneFirst), c.rolloutOf(undone).Spec.Target.Version) {
		return nil
	}
	return undone
}

// recalledArtifacts returns the artifacts of a Rollout's policy that are blocked or withdrawn, if its own release has any.
func (all *comparison) recalledArtifacts(ro *fleetv1.Rollout) (names []string) {
	s, target := all.State, ro.Spec.Target
	p := s.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if p == nil || !s.In(ro.Namespace).Recalls(target.Version, target.Values) {
		return nil
	}
	for _, artifact := range s.Series(p).Progress(all.Time) {
		if artifact.State == "Blocked" {
			names = append(names, artifact.Artifact)
		}
	}
	return names
}
