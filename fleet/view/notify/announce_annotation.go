// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// annotation is the value of fleetv1.NextUpgradeAnnotation.
type annotation struct {
	Release string `json:"release"`
	// NotBefore is zero while the cluster is closed for good.
	NotBefore         time.Time `json:"notBefore,omitzero"`
	Expected          string    `json:"expected,omitempty"`
	OverrulesDeferral bool      `json:"overrulesDeferral,omitempty"`
	// Proposal means that the times are those of a pull request.
	Proposal bool `json:"proposal,omitempty"`
	// Policy is <namespace>/<name>. With Hub, it identifies the writer.
	Policy string `json:"policy"`
	Hub    string `json:"hub"`
}

// parse returns the zero value for a text that no hub has written.
func parse(text string) (a annotation) {
	if json.Unmarshal([]byte(text), &a) != nil {
		return annotation{}
	}
	return a
}

// isForeign reports whether another hub, or another namespace of this one, has written the annotation.
func (a annotation) isForeign(hub, namespace string) bool {
	isOwn := a.Hub == hub && strings.HasPrefix(a.Policy, namespace+"/")
	return a.Hub != "" && !isOwn
}

// annotationFor returns the value for an upgrade, or an empty one for nil. It keeps the stored value while that has the right
// release, day and window, since each write wakes the controllers of Cluster API.
func annotationFor(u *next.Upgrade, hub, stored string, now time.Time) string {
	if u == nil {
		return ""
	}
	previous := parse(stored)
	current := annotation{
		Release: u.Release, NotBefore: u.NotBefore.UTC(), Expected: u.When(), OverrulesDeferral: u.OverrulesDeferral,
		Proposal: u.Proposal, Policy: u.Namespace + "/" + u.Policy, Hub: hub,
	}
	if u.Estimating && previous.Release == current.Release {
		current.Expected = previous.Expected
	}
	stillHolds := !previous.NotBefore.IsZero() && !current.NotBefore.IsZero() && !previous.NotBefore.After(policy.Later(current.NotBefore, now))
	saysAsMuch := !current.NotBefore.After(now) || previous.NotBefore.Truncate(day).Equal(current.NotBefore.Truncate(day))
	if stillHolds && saysAsMuch && previous.Release == current.Release {
		current.NotBefore = previous.NotBefore
	}
	text, _ := json.Marshal(current) // These types cannot fail.
	return string(text)
}
