// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Summary returns what a backup has saved, and that the file must be protected.
func (a *Archive) Summary(where string) string {
	var kinds []string
	for _, o := range a.Items {
		kinds = append(kinds, o.GetKind())
	}
	return paragraph("Saved the hub %q to %s: %s.", a.HubID, where, count(kinds)) +
		paragraph("The backup holds the credentials of your management clusters, unencrypted. Keep it as safe as those, and out of Git.")
}

// count lists how often each kind occurs that a restore creates.
func count(kinds []string) string {
	counts := map[string]int{}
	for _, kind := range kinds {
		if !slices.Contains([]string{"RolloutAction", "Approval", "Rollout", "ClusterUpgrade"}, kind) {
			counts[kind]++
		}
	}
	var parts []string
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		part := fmt.Sprintf("%d %s", counts[kind], kind)
		if stem, endsInY := strings.CutSuffix(part, "y"); counts[kind] > 1 && endsInY {
			part = stem + "ies"
		} else if counts[kind] > 1 {
			part += "s"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ", ")
}

func paragraph(pattern string, args ...any) string {
	return term.Wrap(term.Width(), "", "", fmt.Sprintf(pattern, args...))
}

// RestorePrinter formats the result of a restore.
type RestorePrinter struct {
	// Program and HubFlags are for the commands that it advises.
	Program, HubFlags string
	Now               time.Time
	// DryRun means that the plan was not applied.
	DryRun bool
}

// Text returns what a plan has done, and the next steps. The command that lifts the restore's own Freeze comes last.
func (w RestorePrinter) Text(p *RestorePlan) string {
	sections := []string{w.changes(p)}
	if p.freeze != nil {
		sections = append(sections, paragraph("What happened after the backup is lost: add newer images and blocks to the catalogs, and repeat later "+
			"skips, rejections, cancellations and Freezes. Open rollouts are planned again, and need new approvals."))
		sections = append(sections, w.omissions(p)...)
	}
	if len(p.stops) > 0 {
		sections = append(sections, "Each of these waits until you run its command:\n"+w.steps(stopSteps(p.stops)...))
	}
	if len(p.expired) > 0 {
		sections = append(sections, "The hub cannot reach these management clusters until you register them again:\n"+w.steps(registerSteps(p.expired)...))
	}
	switch {
	case w.DryRun:
		sections = append(sections, "This was a dry run. Nothing was changed.\n")
	case p.freeze != nil:
		sections = append(sections, paragraph("A Freeze stops all upgrades. Make sure that the old hub is not running. Give this one a minute "+
			"to read its clusters, and check them with:")+
			w.command(advice.Step{Verb: "status", Flags: []string{"-A"}})+"Then lift that Freeze, and no other, with:\n"+w.command(thaw("", p.freeze)))
	}
	return strings.Join(sections, "\n")
}

// omissions returns a section for each kind of thing that the old hub had, and that its user has to bring back.
func (w RestorePrinter) omissions(p *RestorePlan) (sections []string) {
	if p.isOfEarlierRelease {
		sections = append(sections, paragraph("This backup is from an earlier release, and lacks role bindings and the owners of fields. "+
			"Create the bindings of your approvers and pipelines again. If you use server-side apply, apply your manifests once before "+
			"you remove a field from them, and delete from the hub what you have removed since the backup."))
	}
	if len(p.missingBindings) > 0 {
		sections = append(sections, paragraph("Role bindings are not restored, and the hub lacks these. Create those that should still "+
			"grant access, after any roles of your own:")+w.steps(bindingSteps(p.missingBindings)...))
	}
	for _, lost := range p.lostOwners {
		section := paragraph("%s is restored without its owner, %s %s, whose controller may refuse to update it.",
			lost.secret, term.Line(lost.owner.Kind), term.Line(lost.owner.Name))
		if lost.owner.Kind == "SealedSecret" {
			section += w.steps(advice.Step{
				When: "Before you apply the SealedSecret, allow that with:", Tool: advice.Kubectl, Verb: "annotate",
				Args: []string{"secret", lost.secret.name}, Namespace: lost.secret.namespace, Flags: []string{"sealedsecrets.bitnami.com/managed=true"},
			})
		}
		sections = append(sections, section)
	}
	return sections
}

func (w RestorePrinter) changes(p *RestorePlan) string {
	backup := fmt.Sprintf("the backup of %s (%s old)", text.Time(p.takenAt.UTC()), duration.HumanDuration(max(w.Now.Sub(p.takenAt), 0)))
	var kinds []string
	for _, o := range p.create {
		kinds = append(kinds, idOf(o).kind)
	}
	restored, finished := "Restored", "Finished"
	if w.DryRun {
		restored, finished = "Would restore", "Would finish"
	}
	var out string
	switch {
	case len(kinds) > 0:
		out = paragraph("%s %s: %s.", restored, backup, count(kinds))
	case len(p.finish)+len(p.unowned) > 0:
		out = paragraph("%s the restore of %s.", finished, backup)
	default:
		out = paragraph("Nothing is left to restore from %s.", backup)
	}
	if len(p.kept) > 0 {
		out += paragraph("Not overwritten, since the hub has them already: %s.", names(p.kept))
	}
	if len(p.deleted) > 0 {
		out += paragraph("Not restored again, since they were deleted after an earlier run: %s.", names(p.deleted))
	}
	return out
}

// names starts with the policies, which matter most, since only the first few are listed.
func names(ids []objectID) string {
	var all []string
	for _, id := range slices.Backward(ids) {
		all = append(all, id.String())
	}
	return policy.JoinNames(all)
}

func (w RestorePrinter) steps(steps ...advice.Step) string {
	return term.Steps("  ", w.Program, steps, w.HubFlags)
}

func (w RestorePrinter) command(s advice.Step) string {
	return term.Command("  ", s.Command(w.Program, w.HubFlags))
}

func thaw(when string, f *fleetv1.Freeze) advice.Step {
	return advice.Step{When: when, Verb: "thaw", Args: []string{f.Name}, Namespace: f.Namespace}
}

func stopSteps(stops []keptStop) (steps []advice.Step) {
	for _, s := range stops {
		switch why := term.Line(s.why); {
		case s.freeze == nil:
			when := fmt.Sprintf("Policy %s does not repeat its release: %s", s.policy, why)
			steps = append(steps, advice.Step{When: when, Verb: "restart", Args: []string{s.policy}, Namespace: s.namespace})
		case s.cluster != "":
			steps = append(steps, thaw(fmt.Sprintf("Cluster %s is frozen: %s", s.cluster, why), s.freeze))
		default:
			steps = append(steps, thaw(fmt.Sprintf("Policy %s is frozen: %s", s.policy, why), s.freeze))
		}
	}
	return steps
}

func registerSteps(expired []*fleetv1.ManagementCluster) (steps []advice.Step) {
	for _, mc := range expired {
		steps = append(steps, advice.Step{
			When: fmt.Sprintf("The credential of %s expired on %s", mc.Name, text.Time(mc.Status.CredentialExpiry.UTC())),
			Verb: "register", Args: []string{mc.Name}, Namespace: mc.Namespace, Flags: []string{"--member-context=…"},
		})
	}
	return steps
}

func bindingSteps(bindings []roleBinding) (steps []advice.Step) {
	for _, b := range bindings {
		kind := "RoleBinding"
		if b.Namespace == "" {
			kind = "ClusterRoleBinding"
		}
		flags := []string{"--" + strings.ToLower(b.RoleRef.Kind) + "=" + b.RoleRef.Name}
		for _, s := range b.Subjects {
			name := s.Name
			if s.Kind == rbacv1.ServiceAccountKind {
				name = cmp.Or(s.Namespace, b.Namespace) + ":" + name
			}
			flags = append(flags, "--"+strings.ToLower(s.Kind)+"="+name)
		}
		steps = append(steps, advice.Step{
			When: term.Line(kind + " " + path.Join(b.Namespace, b.Name)), Tool: advice.Kubectl, Verb: "create",
			Args: []string{strings.ToLower(kind), b.Name}, Namespace: b.Namespace, Flags: flags,
		})
	}
	return steps
}
