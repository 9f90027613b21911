// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/version"
)

// Edits returns the changes that give a cluster its target in Git, or why they must not be committed. markers is from a commit.Scanner.
func (Method) Edits(markers []commit.Marker, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadClusterStatus) ([]commit.Edit, error) {
	edits, err := fill(markers, cu, wc)
	if err != nil {
		return nil, err
	}
	if err := commit.CheckOwners(markers); err != nil && len(edits) > 0 {
		return nil, err
	}
	specs := commit.DeclaredVersions(wc)
	if err := commit.CompareVersions(markers, append(specs, revertedVersions(markers, cu, specs)...), versionToCommit(cu, wc)); err != nil {
		return nil, err
	}
	if err := checkImage(markers, edits, cu, wc); err != nil {
		return nil, fmt.Errorf("%s: %w", markers[0].Path, err)
	}
	return edits, commit.CheckEdits(edits)
}

// revertedVersions returns the versions in Git that a retry overwrites although no spec has them. If all specs have the target, they
// come from a revert that was not applied: Cluster API refuses to downgrade a topology.
func revertedVersions(markers []commit.Marker, cu *fleetv1.ClusterUpgrade, specs []string) (all []string) {
	if cu.Status.Retries == 0 || slices.ContainsFunc(specs, func(v string) bool { return !version.SpecFits(v, cu.Spec.Owners[0].Version) }) {
		return nil
	}
	for _, m := range markers {
		if m.Version() != "" {
			all = append(all, m.Version())
		}
	}
	return all
}

// fill returns the marked values that differ from the target.
func fill(markers []commit.Marker, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadClusterStatus) ([]commit.Edit, error) {
	if wc.ControlPlane == nil {
		return nil, errors.New("the cluster has no control plane whose version could be compared with Git")
	}
	if changes := cu.Spec.Repository.Restore; len(changes) > 0 {
		return restore(markers, changes)
	}
	if err := checkPlainNames(markers, cu.Spec.Repository.Values); err != nil {
		return nil, err
	}
	return commit.FillMarkers(markers, versionToCommit(cu, wc), cu.Spec.Repository.Values)
}

// checkPlainNames refuses a value that only a copied machine template can take, if a marker uses it.
func checkPlainNames(markers []commit.Marker, values map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		i := slices.IndexFunc(markers, func(m commit.Marker) bool { return strings.Contains(m.Template, "${values."+name+"}") })
		if i >= 0 && !fleetv1.IsPlainName(values[name]) {
			return fmt.Errorf("%s: the value %s=%q is not a plain name, and a chart may pass it to a shell; publish one with only ASCII "+
				"letters, digits and -._:/@+", markers[i].Path, name, values[name])
		}
	}
	return nil
}

// versionToCommit keeps a version that satisfies the target, as a direct write does.
func versionToCommit(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadClusterStatus) string {
	target := cu.Spec.Owners[0].Version
	if version.SpecFits(wc.ControlPlane.Version, target) {
		return wc.ControlPlane.Version
	}
	return capi.ProviderOf(wc.ControlPlane.Kind).Complete(target)
}

// checkImage refuses edits after which the cluster would keep a class, a variable or a value that the target changes.
func checkImage(markers []commit.Marker, edits []commit.Edit, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadClusterStatus) error {
	t := cu.Spec.ClusterAPI
	if names := t.MarkedValues(); len(names) > 0 && !slices.ContainsFunc(markers, commit.Marker.UsesValues) {
		return fmt.Errorf("no marker uses a value of the release, so the cluster would keep its node image; add \"# windlass: ${values.%s}\" "+
			"to the line of the image", names[0])
	}
	sets := func(value string) bool { // A chart may add a prefix or a suffix.
		return slices.ContainsFunc(edits, func(e commit.Edit) bool {
			to := e.After("").Bare()
			return to == value || e.Version() == "" && strings.Contains(value, to)
		})
	}
	const advice = "mark its line, or if Git has that value, check that the GitOps tool applies it"
	if wc.ClusterClass != "" && t.ClusterClass != "" && t.ClusterClass != wc.ClusterClass && !sets(t.ClusterClass) {
		return fmt.Errorf("no marker changes the ClusterClass from %s to %s; %s", wc.ClusterClass, t.ClusterClass, advice)
	}
	changes, _ := t.VariableChanges(wc.Variables) // The plan and Inspect report the error.
	for _, c := range changes {
		if !sets(c.To) {
			return fmt.Errorf("no marker changes variable %s from %s to %s; %s", c.Label(), c.From, c.To, advice)
		}
	}
	images, _ := nodeimage.Changes(t.ImageList(), nodeimage.Groups(cu.Spec.Cluster.Name, wc)) // The plan and Observe report the error.
	for _, c := range images {
		if !sets(c.To) {
			return fmt.Errorf("no marker changes the image of %s from %s to %s; %s", c.Group.ID, c.Value, c.To, advice)
		}
	}
	return nil
}
