// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// MaxExpedite is how long an Expedite action can apply.
	MaxExpedite = 72 * time.Hour
	// MaxExpedited limits status.expedited of a policy.
	MaxExpedited = 16
)

// ExpeditedRelease is a release to which an Expedite action applies.
type ExpeditedRelease struct {
	// release is a version, followed by the fingerprint of its values if it has any.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Release string `json:"release,omitempty"`
	// action is the name of the RolloutAction.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Action string `json:"action,omitempty"`
	// by is its author.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
	// reason that its author gave.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// reference identifies a related change request or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reference string `json:"reference,omitempty"`
	// until is when it expires.
	// +required
	Until metav1.Time `json:"until"`
	// soakSeconds is the longest soak.
	// +optional
	SoakSeconds int64 `json:"soakSeconds,omitempty"`
	// anyTime means that it bypasses the calendars.
	// +optional
	AnyTime bool `json:"anyTime,omitempty"`
}

// Version returns the release without the fingerprint.
func (e ExpeditedRelease) Version() string {
	v, _, _ := strings.Cut(e.Release, "@")
	return v
}

// Soak returns the longest soak.
func (e ExpeditedRelease) Soak() time.Duration { return time.Duration(e.SoakSeconds) * time.Second }

// Expedites returns the releases to which the action applies once the hub has accepted it.
func (a *RolloutAction) Expedites() (all []ExpeditedRelease) {
	s := &a.Spec
	if s.Verb != VerbExpedite || s.Until == nil || s.Soak == nil {
		return nil
	}
	for _, release := range s.Releases {
		all = append(all, ExpeditedRelease{
			Release: release, Action: a.Name, By: s.By, Reason: s.Reason, Reference: s.Reference, Until: s.Until.Rfc3339Copy(),
			SoakSeconds: max(1, int64(s.Soak.Seconds())), AnyTime: slices.Contains(s.Bypass, BypassCalendar),
		})
	}
	return all
}
