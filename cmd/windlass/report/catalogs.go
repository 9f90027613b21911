// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// needsOfReleases are the withdrawn releases that a policy would otherwise start.
func (r Report) needsOfReleases() (needs []Need) {
	for _, p := range r.Policies {
		for _, step := range p.Steps {
			if step.Withdrawn == "" || p.Why != nil && p.Why.Reason == policy.ReasonInvalid { // its steps are stale, and its catalog may be missing
				continue
			}
			why := &Why{Reason: policy.ReasonVersionWithdrawn, Message: step.Message, Until: fleetv1.UntilAct}
			if step.Reason != why.Reason {
				why.Message = "its source has withdrawn it, or an earlier VersionCatalog has blocked it"
			}
			needs = append(needs, Need{
				What: "policy " + r.name(p.Namespace, p.Name) + " does not start " + step.Withdrawn, Causes: []Cause{{Why: why}}, Next: p.blockOrAccept(step.Withdrawn),
			})
		}
	}
	return needs
}

// waysInCatalog are the next steps for a rollout that its catalog pauses.
func (r Report) waysInCatalog(ro Rollout) []Way {
	i := slices.IndexFunc(r.Policies, func(p Policy) bool { return p.Namespace == ro.Namespace && p.Name == ro.Policy })
	switch {
	case i < 0:
	case ro.Why.Reason == policy.ReasonVersionWithdrawn:
		return r.Policies[i].blockOrAccept(ro.Version)
	case ro.Why.Reason == policy.ReasonCatalogUnavailable:
		return []Way{{"Apply a valid manifest of VersionCatalog " + r.Policies[i].Catalog + ", and the rollout continues:", "kubectl apply -n " + ro.Namespace + " -f …"}}
	}
	return nil
}

// blockOrAccept uses server-side apply with a field manager for each version, which keeps all other entries of spec.versions.
func (p Policy) blockOrAccept(version string) []Way {
	set := func(field string) string {
		return fmt.Sprintf(`echo '{"apiVersion":%q,"kind":"VersionCatalog","metadata":{"name":%q},"spec":{"versions":[{"version":%q,%q:true}]}}'`+
			` | kubectl apply -n %s --server-side --force-conflicts --field-manager=windlass-%[3]s -f -`, fleetv1.GroupVersion, p.Catalog, version, field, p.Namespace)
	}
	return []Way{{"Block it:", set("blocked")}, {"Or accept it, if it can still be installed:", set("accepted")}}
}
