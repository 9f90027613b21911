// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package doctor

import (
	"fmt"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// Diagnosis is what was found.
type Diagnosis struct {
	// ToDo must be done before the hub can do all its work.
	ToDo []Finding `json:"toDo"`
	// NotUpgraded are clusters that no policy can upgrade as they are, by reason. That may be meant.
	NotUpgraded []Clusters `json:"notUpgraded"`
	// Warnings may need no action.
	Warnings []string `json:"warnings,omitempty"`
	// Fine is what needs nothing.
	Fine []string `json:"fine"`
	// NotLookedAt says what could not be read, and why.
	NotLookedAt []string `json:"notLookedAt"`
}

// Finding is something that must be done.
type Finding struct {
	// Message says what is the matter, and with what.
	Message string `json:"message"`
	// Command that mends it, or that shows more where that is for a person to find out.
	Command string `json:"command"`
}

// Clusters that are not upgraded for the same reason.
type Clusters struct {
	// Reason is one of docs/status.md, or NoPolicy.
	Reason string `json:"reason"`
	// Message is that of the first cluster.
	Message string `json:"message"`
	// Clusters as <management cluster>/<namespace>/<name>.
	Clusters []string `json:"clusters"`
	// Command that changes it, where one does.
	Command string `json:"command,omitempty"`
}

// Own is what this program brings with it.
type Own struct {
	// Version of this program; empty if it is of no release.
	Version string
	// CRDs of a hub of this version.
	CRDs []apiextensionsv1.CustomResourceDefinition
}

// Judge says what must be done.
func Judge(s Seen, own Own, now time.Time) Diagnosis {
	d := &Diagnosis{
		ToDo: []Finding{}, NotUpgraded: []Clusters{}, Fine: []string{}, NotLookedAt: append([]string{}, s.Unseen...),
	}
	d.clock(s.Clock, now)
	if !d.installed(s, own.CRDs) {
		return *d
	}
	readable := d.manifests(s)
	d.leader(s, now)
	d.version(s, own.Version)
	switch {
	case !readable: // advice that is based on objects of an older release would be wrong
		d.NotLookedAt = append(d.NotLookedAt, "management clusters and clusters, until the CRDs are up to date")
	case s.Fleet != nil:
		d.ToDo = append(d.ToDo, s.Unreadable...)
		d.members(*s.Fleet)
		d.clusters(*s.Fleet)
		d.catalogs(s.Catalogs, s.Fleet.Policies)
	}
	return *d
}

func (d *Diagnosis) toDo(command, message string, args ...any) {
	d.ToDo = append(d.ToDo, Finding{fmt.Sprintf(message, args...), command})
}

func (d *Diagnosis) fine(text string, args ...any) {
	d.Fine = append(d.Fine, fmt.Sprintf(text, args...))
}
