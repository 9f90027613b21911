// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// This file has what the user does about a required action.

// page makes the user read windlass status within some hours.
func (u *user) page(about advice.Item) {
	u.schedule(time.Duration(1+u.random.IntN(8))*time.Hour, func() {
		var status struct{ Required []advice.Item }
		if err := json.Unmarshal([]byte(u.execute("status", "-o", "json").stdout), &status); err != nil {
			u.fail("windlass status: %v", err)
		}
		for _, item := range status.Required {
			if subjectOf(item) == subjectOf(about) {
				u.respond(item)
			}
		}
	})
}

// respond takes the first step that changes anything, with those that continue it. Some actions offer a choice instead, which depends
// on what only the user knows.
func (u *user) respond(item advice.Item) {
	if *showDetails {
		u.note("\n%s", u.execute("status").stdout)
	}
	switch {
	case unfinishedCluster.explains(item) && u.isStopped(nil, cancellation, u.now()):
		// It restarts the upgrade when its doubts are resolved.
	case rejectedPatch.explains(item):
		// The author of the rejection returns to it.
	case unnamedFix.explains(item):
		u.expedite([]*release{u.vendor.latest[u.minor.to-firstMinor]})
	case len(item.Steps) > 0 && strings.HasPrefix(item.Steps[0].When, "Wait "):
	case badRelease.explains(item) && !slices.ContainsFunc(item.Steps, startsRepair):
		for _, c := range u.existing(staging, production) {
			if r := c.newest(); r.bad {
				u.schedule(day, func() { u.correct(r, item) })
			}
		}
	default:
		i := slices.IndexFunc(item.Steps, func(s advice.Step) bool { return !s.ReadOnly })
		if i < 0 {
			u.object("%s has no step", subjectOf(item))
			return
		}
		u.take(item.Steps[i])
		for _, further := range item.Steps[i+1:] {
			if !strings.HasPrefix(further.When, "And ") {
				break
			}
			u.take(further)
		}
	}
}

// correct publishes the answer to a required action. If that opens a pull request, the user returns to the action for its next steps.
func (u *user) correct(bad *release, item advice.Item) {
	u.vendor.correct(bad)
	if u.Git.OnProposal != nil {
		u.page(item)
	}
}

func startsRepair(step advice.Step) bool { return step.Verb == "upgrade-now" }

func (u *user) take(step advice.Step) {
	if step.Verb == "approve" {
		u.answer(step.Words()[1:])
		return
	}
	args := step.Words()[1:]
	if strings.HasSuffix(step.Command("", ""), `--reason="…"`) {
		args = append(args, "--reason=advised")
	}
	if startsRepair(step) {
		u.urgent = append(u.urgent, step.Args[0])
	}
	switch step.Tool {
	case "":
		u.windlass(step.Verb, args...)
	case advice.Kubectl:
		u.recordAcceptance(args[len(args)-1])
		u.kubectl(step.Verb, args...)
	default:
		u.fail("this step is not simulated: %s", step.Command("", ""))
	}
}

// recordAcceptance adds an annotation to the ledger, if it accepts a release that staging has not verified.
func (u *user) recordAcceptance(annotation string) {
	for _, r := range u.releases {
		name, value, _ := strings.Cut(u.value(r), "=")
		fingerprint := fleetv1.Fingerprints([]fleetv1.ReleaseValue{{Name: name, Value: value}})[0]
		if annotation == fleetv1.AcceptUnverifiedAnnotation+"="+r.version()+"@"+fingerprint {
			r.accepted = true
		}
	}
}
