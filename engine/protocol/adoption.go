// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"regexp"
)

// AdoptedKey holds JSON: the `target` of a request under Canonical's key that `windlass-engine` answers. On a node group, `machine` names
// the Machine that has the request.
// +windlass:annotation=Windlass;Node group, Machine
const AdoptedKey = "windlass.dev/adopted"

// Adoption records a request under the key of the providers that the engine answers, as JSON under AdoptedKey.
type Adoption struct {
	Target string `json:"target"`
	// Machine is set on a node group if only that Machine has the request.
	Machine string `json:"machine,omitempty"`
}

// Format encodes the record as an annotation value.
func (a Adoption) Format() string { return format(a) }

// ReadAdoption returns the record of an object. active means that the engine's request on that object stands for it.
func ReadAdoption(annotations map[string]string) (a Adoption, active bool) {
	text := annotations[AdoptedKey]
	if text == "" || parse(AdoptedKey, text, &a) != nil {
		return Adoption{}, false
	}
	own := Own.Read(annotations)
	return a, own.HasTo && own.To == a.Target && annotations[HolderKey] == ""
}

var channelTrack = regexp.MustCompile(`^channel=(\d+\.\d+)($|[-/])`)

// Complete returns the plan of the request, given that of a user. The track of a channel gives the version guard a minor version.
func (a Adoption) Complete(p Plan) Plan {
	if track := channelTrack.FindStringSubmatch(a.Target); track != nil && p.ExpectedVersion == "" {
		p.ExpectedVersion = "v" + track[1]
	}
	p.Only = a.Machine
	return p
}
