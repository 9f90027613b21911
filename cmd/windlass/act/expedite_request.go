// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in expedite*.go finds the policies that an urgent release concerns, and previews its way through the fleet.

// ExpediteRequest holds the arguments of windlass expedite.
type ExpediteRequest struct {
	Versions []string
	// Policies limits it to some. It may be empty.
	Policies []string
	Until    time.Time
	Soak     time.Duration
	Bypass   []string
	// HubNamespace has the Freezes for all namespaces.
	HubNamespace string
}

// Check validates the request.
func (r *ExpediteRequest) Check(now time.Time) error {
	for _, v := range r.Versions {
		if version.OnlyMinor(v) {
			return fmt.Errorf("%q is not a patch release; write, for example, v1.36.5", v)
		}
		if other := r.versionFor(v); other != v {
			return fmt.Errorf("%s and %s have the same minor version; name only the one to install", other, v)
		}
	}
	for _, name := range r.Bypass {
		if !strings.EqualFold(name, string(fleetv1.BypassCalendar)) {
			return fmt.Errorf("--bypass %q: only calendar can be bypassed for a whole release; upgrade-now bypasses more for single clusters", name)
		}
	}
	switch limit := text.Setting(fleetv1.MaxExpedite); {
	case r.Until.Sub(now) > fleetv1.MaxExpedite:
		return fmt.Errorf("--for or --until: %s is more than %s from now; use, for example, --for 48h", text.Time(r.Until.UTC()), limit)
	case r.Soak < time.Second, r.Soak > fleetv1.MaxExpedite:
		return fmt.Errorf("--soak %s must be from 1s to %s, for example 30m", r.Soak, limit)
	}
	return nil
}

// versionFor returns the requested patch of a minor version, or an empty string.
func (r *ExpediteRequest) versionFor(minor string) string {
	if i := slices.IndexFunc(r.Versions, func(v string) bool { return release.SameMinor(v, minor) }); i >= 0 {
		return r.Versions[i]
	}
	return ""
}

// Includes reports whether the request may concern a policy.
func (r *ExpediteRequest) Includes(p *fleetv1.RolloutPolicy) bool {
	return len(r.Policies) == 0 || slices.Contains(r.Policies, p.Name)
}

// spec describes the RolloutAction for a policy, without its author and reason.
func (r *ExpediteRequest) spec(policyName string, releases []string) fleetv1.RolloutActionSpec {
	spec := fleetv1.RolloutActionSpec{
		Verb: fleetv1.VerbExpedite, Policy: policyName, Releases: slices.Compact(slices.Sorted(slices.Values(releases))),
		Until: fleetv1.WholeSeconds(r.Until), Soak: &metav1.Duration{Duration: r.Soak},
	}
	if len(r.Bypass) > 0 {
		spec.Bypass = []fleetv1.Bypass{fleetv1.BypassCalendar}
	}
	return spec
}
