// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file converts the result of release.Next into a Rollout.

// specOf returns the spec of a proposed Rollout, or nil without one.
func (s Series) specOf(proposal *release.Proposal) *fleetv1.RolloutSpec {
	if proposal == nil {
		return nil
	}
	p := s.Policy
	spec := &fleetv1.RolloutSpec{
		Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Number: NextNumber(p, s.Rollouts), Step: p.Spec.Target.HasSteps(),
	}
	if spec.Step {
		spec.Target = s.Target(proposal.Version)
	} else {
		spec.Target, _ = PolicyTarget(p.Spec.Target, s.Catalog) // The policy has been validated.
	}
	retained := followedCatalog{p, s.Catalog}.retained(spec.Target)
	if i := indexOfValues(retained, proposal.Retained); i >= 0 && proposal.Retained != "" {
		spec.Target = retained[i].target
	}
	switch proposal.Action {
	case release.Start:
	case release.Supersede:
		spec.Recovery = s.Succession(s.rollout(proposal.Previous))
	case release.Finish:
		spec.Recovery = s.finishing(proposal)
	case release.CatchUp:
		spec.Target = s.rollout(proposal.Previous).Spec.Target
		spec.Behind = true
	}
	return spec
}

// preview implements release.Policy.Preview.
func (s Series) preview(proposal release.Proposal) release.Preview {
	h := s.hub(&fleetv1.Rollout{Spec: *s.specOf(&proposal)})
	in, _ := h.Input(s.Inventory) // An invalid policy has no candidates.
	planned, err := plan.Make(in)
	if h.isEmpty(planned, s.Inventory) {
		return release.Preview{Ineligible: planned.Ineligible}
	}
	return release.Preview{
		Upgrades:    planned.Patch + planned.Minor,
		AtTarget:    len(planned.AtTarget) > 0 && planned.CheckUseful() == nil,
		Unplannable: err != nil && len(in.Candidates) > 0,
		Ineligible:  planned.Ineligible,
	}
}

// NextNumber returns the number of the next Rollout of a policy.
func NextNumber(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) int64 {
	highest := p.Status.Number
	for _, ro := range rollouts {
		if ro.Spec.Policy.UID == p.UID {
			highest = max(highest, ro.Spec.Number)
		}
	}
	return highest + 1
}

// RolloutName returns the name of a Rollout: the policy name, followed by 5 characters of a hash of the policy UID, the target
// and the number.
func RolloutName(p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64) string {
	text := fmt.Appendf(nil, "%s\x00%s\x00%s\x00%d", p.UID, Text(target), target.Version, number)
	target.Channel, target.Revision, target.LocalPath, target.Version = nil, nil, nil, ""
	if rest, err := json.Marshal(target); err == nil && string(rest) != "{}" {
		text = append(text, rest...) // Every other field also identifies the target.
	}
	sum := sha256.Sum256(text)
	return p.Name + "-" + hex.EncodeToString(sum[:])[:5]
}
