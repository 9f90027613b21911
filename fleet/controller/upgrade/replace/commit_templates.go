// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// The specs show the version of a commit, but not its node image. A commit may replace ami-0a4 with ami-0b7 in all templates but one,
// whose line lacks a marker. That pool would keep booting the old image, so this file reads the machine templates too, and looks for the
// new and the replaced values in them.

// inspectTemplates completes the observation of a commit that seems to be applied, or of a cluster that seems to need none.
func inspectTemplates(ctx context.Context, u method.Upgrade, c *cluster.Commit) (err error) {
	switch {
	case c == nil:
	case c.Restores:
		c.Restores, err = clusterHasCommit(ctx, u)
	case len(u.Object.Spec.ClusterAPI.MarkedValues()) == 0:
	case c.Phase == cluster.CommitApplied && u.Object.Status.Phase == fleetv1.UpgradeFailed && !method.Unfinished(u.Observation.Groups):
		return inspectRecovered(ctx, u, c)
	case c.Phase == cluster.CommitPushed && c.Missing == "", c.Phase == cluster.CommitApplied && mayBeRolledBack(u):
		all, err := readConfigs(ctx, u, u.State.Groups)
		c.Missing = all.previousValue(u, u.Object.Status.Commit.PreviousValues)
		return err
	case c.Phase == cluster.CommitNone && c.Problem.Reason == "" && u.Object.Spec.Repository != nil && !method.Unfinished(u.Observation.Groups):
		return inspectUncommitted(ctx, u, c)
	}
	return err
}

// inspectRecovered needs the marked values themselves in the cluster. Since the failure others may have installed any image, and Git may
// have the target again before the cluster has.
func inspectRecovered(ctx context.Context, u method.Upgrade, c *cluster.Commit) error {
	has, err := clusterHasCommit(ctx, u)
	if !has {
		c.Missing = "the machine templates do not have the marked values"
	}
	return err
}

// mayBeRolledBack reports whether the templates are read again after the sync: when they have their previous names, as after a Helm
// rollback, and before the success.
func mayBeRolledBack(u method.Upgrade) bool {
	return lacksNewTemplates(u) || !method.Unfinished(u.Observation.Groups)
}

// clusterHasCommit reports whether the cluster has each marked value, and its machine templates none that the commit replaces.
// The specs must have the target.
func clusterHasCommit(ctx context.Context, u method.Upgrade) (bool, error) {
	unverified := slices.DeleteFunc(slices.Clone(u.Repository.Markers), func(m commit.Marker) bool { return showsInSpecs(u, m) })
	all, err := readConfigs(ctx, u, u.State.Groups)
	if err != nil || slices.ContainsFunc(unverified, func(m commit.Marker) bool { return !all.have(m.Bare()) }) {
		return false, err
	}
	return all.previousValue(u, u.Object.Status.Commit.PreviousValues) == "" && len(u.Repository.Markers) > 0, nil
}

// showsInSpecs reports whether missingInSpecs verifies a marked value. A chart may add a prefix or a suffix to it.
func showsInSpecs(u method.Upgrade, m commit.Marker) bool {
	t := u.Object.Spec.ClusterAPI
	inVariable := slices.ContainsFunc(t.VariableList(), func(v fleetv1.ClusterVariable) bool { return strings.Contains(v.Value, m.Bare()) })
	return m.Version() != "" || u.State.Cluster.Class != "" && (inVariable || strings.Contains(t.ClusterClass, m.Bare()))
}

// markedValues returns the values in Git that come from a release, except those that the version verifies.
func markedValues(u method.Upgrade) (values []string) {
	for _, m := range u.Repository.Markers {
		if m.UsesValues() && m.Version() == "" && !slices.Contains(values, m.Bare()) {
			values = append(values, m.Bare())
		}
	}
	return values
}

// inspectUncommitted checks values that another author or an earlier upgrade has committed.
func inspectUncommitted(ctx context.Context, u method.Upgrade, c *cluster.Commit) error {
	current := slices.Concat(valuesAfter(u.Repository.Markers, nil, commit.Marker.Bare), slices.Collect(maps.Values(u.Object.Spec.Repository.Values)))
	previous := append(slices.Sorted(maps.Values(u.Repository.VerifiedValues)), u.Repository.ReplacedValues...)
	previous = slices.DeleteFunc(previous, func(v string) bool { return slices.Contains(current, v) })
	all, err := readConfigs(ctx, u, u.State.Groups)
	if err != nil {
		return err
	}
	if old := all.previousValue(u, previous); old != "" {
		c.Problem = commit.Refusal(c.Repository, fmt.Errorf("all marked values have the target, but %s; check the markers and the GitOps tool", old))
		return nil
	}
	if cu, doubt := u.Object, all.whyUnconfirmed(u, previous); doubt != "" {
		c.Problem = commit.Refusal(c.Repository, fmt.Errorf("all marked values have the target, but %s; check the markers and the "+
			"GitOps tool. If the machines have the right images under other names, confirm that on the hub: "+
			"kubectl annotate --overwrite workloadcluster %s -n %s %s=%s", doubt,
			cu.Spec.WorkloadCluster.Name, cu.Namespace, fleetv1.CommittedValuesAnnotation, shellSyntax.ReplaceAllString(cu.Spec.Repository.ValuesText(), `\$0`)))
	}
	c.WasAtTarget = !slices.ContainsFunc(u.Object.Spec.From, func(v string) bool { return !version.KubeletFits(v, u.Groups[0].Version) })
	return nil
}

// whyUnconfirmed returns why the machines may lack the marked values, although they have none of the previous ones; empty if they do not.
//
// A lost hub has committed a version and an image, and this one finishes the rollout. It does not know the previous image, and the version
// alone has replaced the machines, so a pool without a marker would pass. Each node group then has to show a marked value.
func (all configs) whyUnconfirmed(u method.Upgrade, previous []string) string {
	values := markedValues(u)
	// After a failure, others may have replaced the machines that this upgrade has seen.
	witnessed := started(u) && u.Object.Status.Phase != fleetv1.UpgradeFailed
	implied := len(u.Repository.Markers) > 0 && len(values) == 0
	switch {
	case implied, maps.Equal(u.Repository.VerifiedValues, u.Object.Spec.Repository.Values):
		return ""
	case witnessed && (len(previous) > 0 || len(all) == 0): // A hosted control plane without pools has no template.
		return ""
	case !all.have(values...):
		return "no machine template has one of them"
	}
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if started(u) && len(previous) == 0 && !all[id].Has(values...) {
			return "the machine template of " + id + " has none of them"
		}
	}
	return ""
}

// previousValue describes a node group whose machines are still made from one of some replaced values; empty if there is none.
func (all configs) previousValue(u method.Upgrade, previous []string) string {
	current := slices.DeleteFunc(slices.Clone(u.Repository.Markers), func(m commit.Marker) bool {
		return m.Version() != "" || slices.Contains(previous, m.Bare())
	})
	for _, g := range u.State.Groups {
		// The name of a template before its first rollout identifies no image. A tag, a label or a Secret may keep the same name.
		searched := slices.DeleteFunc(slices.Clone(previous), func(v string) bool {
			return v != g.Template.Name && slices.ContainsFunc(current, func(m commit.Marker) bool { return m.Extends(v) })
		})
		switch found, value := all[g.ID()].Find(searched, valuesAfter(current, nil, commit.Marker.Bare)); {
		case found != workload.HasPrevious:
		case value == g.Template.Name:
			return fmt.Sprintf("%s has machine template %s", g.ID(), value)
		default:
			return fmt.Sprintf("machine template %s or the bootstrap config of %s has %s", g.Template.Name, g.ID(), value)
		}
	}
	return ""
}

// lacksNewTemplates reports whether only new templates could show the commit, and there are none. A hosted control plane without
// pools has no template, so a new image would never show there, and no machine lacks it.
func lacksNewTemplates(u method.Upgrade) bool {
	c := u.Object.Status.Commit
	hasMachines := slices.ContainsFunc(u.State.Groups, func(g workload.NodeGroup) bool { return !g.Hosted() })
	return c.OnlyTemplates && hasMachines && !u.State.TemplateChanged(c.Templates)
}

// shellSyntax matches the characters of a release's values that a shell interprets.
var shellSyntax = regexp.MustCompile(`[ ()\[\]~]`)
