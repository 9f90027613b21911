// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// selection validates the policy, and converts the clusters of one with several versions.
func (c *converter) selection() release.Selection {
	s := c.series
	if !s.Policy.Spec.Target.HasSteps() {
		if _, err := PolicyTarget(s.Policy.Spec.Target, s.Catalog); err != nil {
			return release.Selection{Problem: refusal(policy.ReasonInvalid, "%v", err)}
		}
		return release.Selection{}
	}
	in, err := c.planInput(StepTarget(s.Policy.Spec.Target, "v1.0.0"), c.selected())
	return release.Selection{Candidates: in.Candidates, Problem: s.problem(in, cmp.Or(err, checkValues(s.Policy.Spec.Target, s.Catalog)))}
}

func (s Series) problem(in plan.Input, invalid error) policy.Waiting {
	f := cmp.Or(s.Policy.Spec.Target.Follow, &fleetv1.Follow{})
	switch lacksCatalog := f.Catalog != "" && s.Catalog == nil; {
	case invalid != nil:
		return refusal(policy.ReasonInvalid, "%v", invalid)
	case lacksCatalog && s.Lacks(KindCatalog):
		return refusal(policy.ReasonCatalogNotReady, "VersionCatalog %s could not be read; that needs list on versioncatalogs", f.Catalog)
	case lacksCatalog:
		return refusal(policy.ReasonInvalid, "spec.target.follow.catalog: VersionCatalog %s does not exist; create it, or correct the name", f.Catalog)
	case f.Catalog != "" && s.Catalog.Spec.WhyUnknown() != "":
		return refusal(policy.ReasonUnknownField, "VersionCatalog %s: %s", f.Catalog, s.Catalog.Spec.WhyUnknown())
	case f.Catalog != "" && s.Catalog.Status.Unreadable != "":
		return refusal(policy.ReasonCatalogNotReady, "VersionCatalog %s cannot be decoded: %s; delete it and apply it again", f.Catalog, s.Catalog.Status.Unreadable)
	case f.After != "" && s.After == nil:
		return refusal(policy.ReasonInvalid, "spec.target.follow.after: RolloutPolicy %s does not exist; create it, or correct the name", f.After)
	case len(in.AbsentCanaries)+len(in.AbsentNames) > 0:
		return refusal(policy.ReasonClusterNotFound, "no selected cluster matches %s: correct the policy", policy.JoinNames(slices.Concat(in.AbsentCanaries, in.AbsentNames)))
	case len(in.Candidates) == 0:
		_, err := plan.Make(in) // The planner explains an empty selection, as it does for a fixed version.
		if empty, ok := errors.AsType[*plan.Error](err); ok {
			return policy.Waiting{Reason: empty.Reason, Message: empty.Message}
		}
	}
	return s.revisionsProblem()
}

// revisionsProblem returns why a policy cannot follow revisions. The reason is empty if it can, or does not.
func (s Series) revisionsProblem() policy.Waiting {
	const field = "spec.target.follow.revisions: "
	if !s.FollowsRevisions(s.Policy) || s.Catalog == nil {
		return policy.Waiting{}
	}
	channel, source := value(s.Policy.Spec.Target.Channel), s.Catalog.Spec.Source
	switch _, risk, _ := strings.Cut(channel, "/"); {
	case source != "" && source != fleetv1.SourceSnap:
		return refusal(policy.ReasonInvalid, field+"VersionCatalog %s has source %s, which has no revisions; use source: Snap", s.Catalog.Name, source)
	case source != "" && risk != "" && risk != "stable":
		return refusal(policy.ReasonInvalid, field+"source Snap has no revisions of channel %q; use ${minor}-classic/stable", channel)
	case s.After != nil && !s.FollowsRevisions(s.After):
		return refusal(policy.ReasonInvalid, field+"policy %s in follow.after verifies no revisions; set follow.revisions: true there too", s.After.Name)
	}
	return policy.Waiting{}
}

// checkValues validates the variables of a policy, and the source of its values.
func checkValues(t fleetv1.Target, c *fleetv1.VersionCatalog) error {
	variables := t.ClusterAPI.VariableList()
	for i, v := range variables {
		if slices.ContainsFunc(variables[:i], func(other fleetv1.ClusterVariable) bool { return other.VariableRef == v.VariableRef }) {
			return fmt.Errorf("spec.target.clusterAPI.variables[%d]: %s is listed twice; remove one entry, or give it another pool", i, v.Label())
		}
	}
	images := t.ClusterAPI.ImageList()
	for i, image := range images {
		same := func(other fleetv1.TemplateImage) bool {
			return other.Field == image.Field && other.Kind == image.Kind && other.Pool == image.Pool
		}
		if slices.ContainsFunc(images[:i], same) {
			return fmt.Errorf("spec.target.clusterAPI.images[%d]: %q has the field, kind and pool of an earlier entry; remove one, or give it another pool", i, image.Value)
		}
	}
	if used := t.ClusterAPI.ValueNames(); len(used) > 0 && t.Catalog() == "" {
		return fmt.Errorf("spec.target.clusterAPI: ${values.%s} requires a VersionCatalog; set target.follow, or for example target.valuesFrom: upstream", used[0])
	}
	if why := whyUnavailable(c); t.ValuesFrom != "" && why != "" {
		return fmt.Errorf("spec.target.valuesFrom: VersionCatalog %s %s; apply it, or correct the name", t.ValuesFrom, why)
	}
	return nil
}
