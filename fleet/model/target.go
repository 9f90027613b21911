// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// Text returns the target as it is written into annotations.
func Text(t fleetv1.Target) string { return t.Text() }

// Resolve returns the canonical form of a target, so that equivalent targets never result in different Rollouts. It
// omits default values, expands the version in machine template names, and sets the version that the upgrade must
// reach. For a channel without a version, that is the minor version with which its track starts.
func Resolve(t fleetv1.Target) (fleetv1.Target, error) {
	if t.MinorUpgrade == fleetv1.MinorUpgradeRefuse {
		t.MinorUpgrade = ""
	}
	if t.OnMoved == fleetv1.OnMovedHalt {
		t.OnMoved = ""
	}
	t.ClusterAPI = t.ClusterAPI.ForVersion(t.Version)
	if t.Version != "" || t.Channel == nil {
		return t, nil
	}
	track, _, _ := strings.Cut(*t.Channel, "/")
	minor, _, _ := strings.Cut(track, "-")
	if !version.OnlyMinor(minor) {
		return t, fmt.Errorf("spec.target.version is required, for example v1.33.9, because the track of channel %q does not start with "+
			"a minor version", *t.Channel)
	}
	t.Version = "v" + minor
	return t, nil
}

// PolicyTarget returns the target of a new Rollout of a policy with one version, with the current values of its catalog. The catalog is
// the one that Target.Catalog names, or nil.
func PolicyTarget(t fleetv1.Target, c *fleetv1.VersionCatalog) (fleetv1.Target, error) {
	resolved, err := Resolve(t)
	return withValues(resolved, c), cmp.Or(err, checkValues(t, c))
}

func withValues(t fleetv1.Target, c *fleetv1.VersionCatalog) fleetv1.Target {
	if c == nil {
		return t.WithValues(nil)
	}
	return t.WithValues(c.ValuesOf(t.Version))
}

// StepTarget returns the target of the Rollout for one version of a policy, without values.
func StepTarget(t fleetv1.Target, v string) fleetv1.Target {
	if t.Follow != nil && !minorLimits(*t.Follow).MayClimbTo(v) {
		t.MinorUpgrade = ""
	}
	resolved, _ := Resolve(t.ForVersion(v)) // Resolve fails only without a version.
	return resolved.WithValues(nil)
}

// Wants reports whether the target of a policy is, or includes, that of a Rollout. It ignores values, so that editing
// the catalog supersedes nothing.
func Wants(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) bool {
	t, v := p.Spec.Target, spec.Target.Version
	if !t.HasSteps() {
		resolved, err := Resolve(t)
		return err == nil && !spec.Step && sameExceptValues(resolved, spec.Target)
	}
	if value(t.Follow).MaxMinorsBehind != nil && spec.Target.MinorUpgrade == "" { // The catalog has decided that.
		t.MinorUpgrade = ""
	}
	return spec.Step && (t.Follow != nil || slices.Contains(t.Versions, v)) && sameExceptValues(StepTarget(t, v), spec.Target)
}

// sameExceptValues reports whether two resolved targets differ at most in their values.
func sameExceptValues(a, b fleetv1.Target) bool {
	a, b = a.WithValues(nil), b.WithValues(nil)
	return reflect.DeepEqual(a, b) || equality.Semantic.DeepEqual(a, b) // The first is much faster, and each conversion of a Rollout asks.
}

// Fingerprint identifies the values of a Rollout's target in the status of its policy. It is empty if there are none.
func Fingerprint(t fleetv1.Target) string { return strings.Join(fleetv1.Fingerprints(t.Values), ",") }

// Covers reports whether a Fingerprint includes all values of a target.
func Covers(fingerprint string, t fleetv1.Target) bool { return plainTarget(t).CoveredBy(fingerprint) }

// ReleaseID identifies a version with its values in fleetv1.AcceptUnverifiedAnnotation, so that later values are not accepted with it.
func ReleaseID(t fleetv1.Target) string { return plainTarget(t).Name() }
