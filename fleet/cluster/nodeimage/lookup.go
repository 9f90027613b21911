// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A template on AWS and one on Azure name no image, so both clusters install just v1.35.6. Yet each provider finds an image of its own
// for that version, and another one for another base OS. This file describes such lookups, so that each gets a trial.

// Lookup returns how new machines find an image for their version: the kind of their template, with its lookup fields if those were
// read. It is empty if the version selects no image. The source may be nil.
func Lookup(s *fleetv1.KubeletSource) string {
	if s == nil || IsFixed(s) {
		return ""
	}
	namesNoImage := capi.InfrastructureOf(s.TemplateKind).Lookup && s.Image() == ""
	switch {
	case s.Type != fleetv1.KubeletLookup && !namesNoImage:
		return ""
	case s.LookupFields == "":
		return s.TemplateKind
	}
	return s.TemplateKind + " (" + s.LookupFields + ")"
}

// lookupFields returns the value of KubeletSource.LookupFields.
func lookupFields(provider capi.Infrastructure, leaves []capi.Leaf) string {
	var pairs []string
	for _, l := range leaves {
		if path := l.Path(); l.Value != "" && slices.Contains(provider.LookupFields, path) {
			pairs = append(pairs, path+"="+Shown(path, l.Value))
		}
	}
	return fleetv1.BoundTo(fleetv1.MaxText, strings.Join(pairs, ","))
}
