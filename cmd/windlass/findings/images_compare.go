// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// defaultValue is the name of the value with which clusters are compared if no policy uses values or variables.
const defaultValue = "image"

// ImageStatus compares the node images of a cluster with those of its version.
type ImageStatus struct {
	// Image lists the current images. Newest lists those of the release, and is empty if there are none to compare with.
	Image  string `json:"image,omitempty"`
	Newest string `json:"newest,omitempty"`
	// Old means that some machines do not have Newest.
	Old bool `json:"old,omitempty"`
	// Unknown means that the inventory lacks a variable or an image that a policy sets, or that no rollout has verified the values in Git.
	// It also means that a node group is not ready, which hides whether it has an old machine.
	Unknown bool `json:"unknown,omitempty"`
}

// CompareImage returns the Status of each cluster. The policies that select a cluster define how it uses the values of a release.
// A release that they have abandoned, such as a blocked one, makes no cluster Old.
func CompareImage(o *model.Snapshot) map[*fleetv1.WorkloadCluster]ImageStatus {
	all := map[*fleetv1.WorkloadCluster]ImageStatus{}
	policies := slices.DeleteFunc(slices.Clone(o.Policies), func(p *fleetv1.RolloutPolicy) bool {
		return len(wantedValues(p.Spec.Target.ClusterAPI))+len(p.Spec.Target.ClusterAPI.ValueNames()) == 0
	})
	slices.SortFunc(policies, func(a, b *fleetv1.RolloutPolicy) int { return cmp.Compare(a.Name, b.Name) })
	catalogs := defaultImages(*o)
	for _, wc := range o.WorkloadClusters {
		if slices.ContainsFunc(policies, func(p *fleetv1.RolloutPolicy) bool { return inNamespace(p, wc.Namespace) }) {
			all[wc] = ImageStatus{Image: join(currentImages(wc))}
		} else {
			all[wc] = byCatalog(wc, catalogs)
		}
	}
	for _, p := range policies {
		series := o.Series(p)
		clusters, outlook := series.Selected(), series.Outlook()
		declared := model.Declarations(series.Repositories, clusters)
		for _, wc := range clusters {
			t, found := status.WantedTarget(p, outlook, wc, next.ClusterVersion(wc), declared[wc.Name].Repository != nil)
			if found && !all[wc].Old {
				all[wc] = byTarget(wc, t)
			}
		}
	}
	return all
}

// inNamespace reports whether an object is in a namespace. Files may omit either.
func inNamespace(o metav1.Object, namespace string) bool {
	return o.GetNamespace() == "" || namespace == "" || o.GetNamespace() == namespace
}

func byTarget(wc *fleetv1.WorkloadCluster, t fleetv1.Target) ImageStatus {
	var s ImageStatus
	if wc.Status.ClusterClass == "" && len(t.ClusterAPI.ImageList()) > 0 {
		s = describeTemplates(wc, t.ClusterAPI)
	} else {
		s = describeVariables(wc, t.ClusterAPI)
	}
	shown, committed := model.ImageStanding(t, wc)
	if s.Newest != "" && !s.Unknown {
		s.Old = isOld(shown)
	}
	s.Old = s.Old || isOld(committed)
	s = withCommitted(s, wc, t)
	if shown == release.Unknown && s.Newest != "" && !s.Old {
		s.Unknown = true
	}
	return s
}

func isOld(s release.Standing) bool { return s == release.Lacks || s == release.Changing }

// describeVariables returns a Status without Old, for a target that sets no field of the machine templates of a cluster.
func describeVariables(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) ImageStatus {
	wanted, upgraded := t.VariableList(), wc.DeepCopy()
	if wc.Status.ClusterClass == "" {
		wanted = nil
	}
	ApplyImages(&fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{ClusterAPI: t}}, upgraded)
	s := ImageStatus{Image: join(namesIn(wc, t)), Newest: join(namesIn(upgraded, t))}
	switch _, refusal := t.VariableChanges(wc.Status.Variables); {
	case slices.ContainsFunc(wanted, func(v fleetv1.ClusterVariable) bool { return !HasImage(wc.Status.Variables, v.Field()) }):
		s.Unknown = true
	case len(wanted) > 0 && refusal != nil:
		s.Newest = join(valuesOf(wanted))
	}
	return s
}

// describeTemplates returns a Status without Old, for the machine templates of a cluster without a ClusterClass.
func describeTemplates(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) ImageStatus {
	upgraded := wc.DeepCopy()
	model.ApplyImages(t, upgraded)
	s := ImageStatus{Image: join(templateImages(wc)), Newest: join(templateImages(upgraded))}
	switch _, refusal := model.ImageChanges(t, wc); {
	case errors.Is(refusal, nodeimage.ErrUnread):
		s.Unknown = true
	case refusal != nil:
		s.Newest = join(wantedValues(&fleetv1.ClusterAPITarget{Images: t.Images}))
	}
	return s
}

// withCommitted adds the values that only Git has. The inventory knows those with which the cluster was last verified.
func withCommitted(s ImageStatus, wc *fleetv1.WorkloadCluster, t fleetv1.Target) ImageStatus {
	current, newest, verified := []string{s.Image}, []string{s.Newest}, model.CommittedValues(wc)
	for _, name := range t.ClusterAPI.MarkedValues() {
		want, _ := fleetv1.ValueFor(t.Values, name, wc.Labels)
		current = append(current, verified[name])
		newest = append(newest, want)
		s.Unknown = s.Unknown || verified[name] == ""
	}
	if len(t.ClusterAPI.MarkedValues()) > 0 && !s.Old && !model.HasImages(t, wc, true) { // A machine template may have changed since.
		s.Unknown = true
		current = []string{s.Image}
	}
	s.Image = join(current)
	s.Newest = join(newest)
	return s
}

// namesIn returns the current values of the variables, the ClusterClass and the machine templates that a target sets.
func namesIn(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) (names []string) {
	for _, v := range wc.Status.Variables {
		if HasImage(t.VariableList(), v.Field()) {
			names = append(names, v.Value)
		}
	}
	switch {
	case wc.Status.ClusterClass != "" && t.ClusterClass != "":
		names = append(names, wc.Status.ClusterClass)
	case wc.Status.ClusterClass == "" && t.Templates != fleetv1.MachineTemplates{}:
		for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			names = append(names, o.MachineTemplate)
		}
	}
	return names
}

// defaultImage is a catalog with the outlook of a policy that would follow its defaultValue.
type defaultImage struct {
	catalog *fleetv1.VersionCatalog
	outlook model.Outlook
}

func defaultImages(s model.Snapshot) (all []defaultImage) {
	s.Policies, s.Rollouts, s.ClusterUpgrades, s.WorkloadClusters = nil, nil, nil, nil // Only the catalog counts.
	for _, c := range s.Catalogs {
		p := &fleetv1.RolloutPolicy{Namespace: c.Namespace}
		p.Spec.Target.Follow = &fleetv1.Follow{Catalog: c.Name}
		p.Spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{ClusterClass: "${values." + defaultValue + "}"}
		all = append(all, defaultImage{c, s.Series(p).Outlook()})
	}
	return all
}

// byCatalog compares a cluster with the defaultValue of each catalog. It is up to date if it has one of them.
func byCatalog(wc *fleetv1.WorkloadCluster, catalogs []defaultImage) ImageStatus {
	current, v := currentImages(wc), next.ClusterVersion(wc)
	has := func(value string) bool {
		return slices.ContainsFunc(current, func(image string) bool { return contains(image, value) })
	}
	s := ImageStatus{Image: join(current)}
	for _, c := range catalogs {
		newest, found := fleetv1.ValueFor(c.catalog.ValuesOf(v), defaultValue, wc.Labels)
		if found && !has(newest) {
			offered, _ := c.outlook.Newest(v)
			newest, found = fleetv1.ValueFor(offered.Values, defaultValue, wc.Labels)
		}
		if found && len(current) > 0 && inNamespace(c.catalog, wc.Namespace) && (s.Newest == "" || s.Old) {
			machines, _ := model.ImageStanding(fleetv1.Target{}, wc)
			s.Newest = newest
			s.Old = isOld(machines) || !has(newest)
			s.Unknown = machines == release.Unknown && !s.Old
		}
	}
	return s
}

func valuesOf(variables []fleetv1.ClusterVariable) (all []string) {
	for _, v := range variables {
		all = append(all, v.Value)
	}
	return all
}

// wantedValues returns the values of the variables and the images of a target.
func wantedValues(t *fleetv1.ClusterAPITarget) []string {
	all := valuesOf(t.VariableList())
	for _, image := range t.ImageList() {
		all = append(all, image.Value)
	}
	return all
}
