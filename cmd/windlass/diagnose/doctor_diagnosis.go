// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// Diagnosis is the result of checking a hub.
type Diagnosis struct {
	// ToDo lists the actions that are required before the hub is fully functional.
	ToDo []Finding `json:"toDo"`
	// NotUpgraded groups the clusters that no policy can currently upgrade by reason. This may be intentional.
	NotUpgraded []Clusters `json:"notUpgraded"`
	// Findings may need no action. Warnings has each of their messages once.
	Findings findings.List `json:"findings,omitempty"`
	Warnings []string      `json:"warnings,omitempty"`
	// Fine lists the checks that passed.
	Fine []string `json:"fine"`
	// NotLookedAt lists the resources that could not be read, each with its error.
	NotLookedAt []string `json:"notLookedAt"`
	// HubUnknown means that the user may not read the Lease, so that a hub which has just stopped is not detected.
	HubUnknown bool `json:"hubUnknown,omitempty"`

	hubFlags string
}

// Finding is a problem that requires action.
type Finding struct {
	// Message describes the problem and names the affected object.
	Message string `json:"message"`
	// Command fixes the problem, or shows details if it needs investigation.
	Command string `json:"command"`
	// Steps is the text of Command and its alternatives, for a finding that windlass status also lists.
	Steps string `json:"-"`
}

// Clusters groups clusters that are not upgraded for the same reason.
type Clusters struct {
	// Reason is a reason from docs/status.md, NoPolicy or Omitted.
	Reason string `json:"reason"`
	// Message is the message of the first cluster.
	Message string `json:"message"`
	// Clusters holds paths of the form <management cluster>/<namespace>/<name>.
	Clusters []string `json:"clusters"`
	// Command resolves the reason. It is empty if no command does.
	Command string `json:"command,omitempty"`
}

// CLIBuild describes the CLI that runs the diagnosis.
type CLIBuild struct {
	// Version is the version of the CLI. It is empty for a development build.
	Version string
	// HubFlags select the hub in commands. They may be empty.
	HubFlags string
	// CRDs are the CRDs that this version installs.
	CRDs []apiextensionsv1.CustomResourceDefinition
}

// Diagnose diagnoses a hub from its observed state.
func Diagnose(s Seen, own CLIBuild, now time.Time) Diagnosis {
	d := &Diagnosis{
		ToDo: []Finding{}, NotUpgraded: []Clusters{}, Fine: []string{}, NotLookedAt: append([]string{}, s.Unseen...), hubFlags: own.HubFlags,
	}
	install := term.ForHub(program.InstallCommand, own.HubFlags)
	if !d.installed(s, own.CRDs, install) {
		return *d
	}
	d.clock(s.Clock, now)
	readable := d.manifests(s, install)
	state := cmp.Or(s.Fleet, hubstate.New(model.NewSnapshot("", "")))
	required := advice.Required(state, cmp.Or(s.Clock, now))
	d.replicas(s, own.HubFlags, cmp.Or(s.Clock, now))
	d.leader(s, state.Leader, required)
	d.version(s, own.Version, install)
	for _, item := range required {
		if readable || item.Kind == "Hub" { // advice that is based on objects of an older release would be wrong
			d.ToDo = append(d.ToDo, finding(item, own.HubFlags))
		}
	}
	switch {
	case !readable:
		d.NotLookedAt = append(d.NotLookedAt, "management clusters and clusters, until the CRDs are up to date")
	case s.Fleet != nil:
		d.members(state, required, own.HubFlags)
		d.clusters(state, own.HubFlags)
		d.Findings = append(d.Findings, fleetFindings(state, required, cmp.Or(s.Clock, now))...)
		d.repositories(state, s.fetched, own.HubFlags)
	}
	d.Warnings = d.Findings.Lines()
	return *d
}

// finding converts an advice item and its first cause to a Finding.
func finding(item advice.Item, hubFlags string) Finding {
	f := Finding{Message: item.What}
	if len(item.Causes) > 0 {
		why := cmp.Or(item.Causes[0].Why, &advice.Why{})
		if item.Kind == "ManagementCluster" {
			item.What = "management cluster " + item.Name
		}
		parts := []string{item.What, item.Causes[0].Cluster, cmp.Or(why.Message, policy.Phrase(why.Reason))}
		f.Message = strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ": ")
	}
	if len(item.Steps) > 0 {
		f.Steps, f.Command = term.Steps("    ", "", item.Steps, hubFlags), item.Steps[0].Command("", hubFlags)
	}
	return f
}

func (d *Diagnosis) toDo(command, message string, args ...any) {
	d.ToDo = append(d.ToDo, Finding{Message: fmt.Sprintf(message, args...), Command: command})
}

func (d *Diagnosis) fine(text string, args ...any) {
	d.Fine = append(d.Fine, fmt.Sprintf(text, args...))
}

// fleetFindings checks the next upgrade of each cluster, or else its next patch.
func fleetFindings(s *hubstate.State, required []advice.Item, now time.Time) findings.List {
	in := findings.Input{State: s, Now: now, Chosen: s.Policies, Clusters: s.WorkloadClusters}
	finder := next.NewFinder(s, now)
	for _, wc := range s.WorkloadClusters {
		u := finder.Of(wc)
		if u == nil { // Some obstacles need no target, such as certificates that expire.
			in.Upgrades = append(in.Upgrades, next.Planned{Cluster: wc})
			continue
		}
		isRefused := policy.LookupReason(u.Planned.Upgrade.Status.Reason).Ends == policy.ByAction
		if isRefused && slices.ContainsFunc(required, func(item advice.Item) bool { return item.Affects(u.Planned.Policy) }) {
			u.Planned.Started = true // A required action has its obstacles already.
		}
		in.AddNext(u)
	}
	for _, p := range s.Policies {
		in.AssumeNext(p)
	}
	return findings.Find(in, findings.Doctor)
}
