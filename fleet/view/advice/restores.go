// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// windlass restore writes a Freeze first and the policies last, and turns each rejection into a Freeze. This file finds a restore that
// has stopped halfway, and the rejection behind a new Rollout that seems to need only an approval.

// RejectionFreeze is the first word in the name of a Freeze with which windlass restore keeps the rejection of a lost Rollout.
const RejectionFreeze = "rejected"

// restore finds what windlass restore has left for a user.
type restore struct{ advisor }

// unfinished returns one item, whichever objects a restore has yet to finish.
func (a restore) unfinished() []Item {
	var unfinished []metav1.Object
	for _, p := range a.Policies {
		unfinished = append(unfinished, p)
	}
	for _, c := range a.Catalogs {
		unfinished = append(unfinished, c)
	}
	unfinished = slices.DeleteFunc(unfinished, func(o metav1.Object) bool { return !isRestoring(o) })
	for _, f := range a.Freezes {
		if len(a.Policies) == 0 && f.Spec.Until == nil && strings.HasPrefix(f.Name, fleetv1.RestoreFreezePrefix) {
			unfinished = append(unfinished, f)
		}
	}
	if len(unfinished) == 0 {
		return nil
	}
	o := unfinished[0]
	s := subject{advisor: a.advisor, kind: kindOf(o), namespace: o.GetNamespace(), name: o.GetName()}
	return []Item{s.item(restoreUnfinished, "the restore from a backup has not finished, so no policy upgrades its clusters")}
}

// finishedPolicies omits those for which the restore has its item.
func (a restore) finishedPolicies() []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(a.Policies), func(p *fleetv1.RolloutPolicy) bool { return isRestoring(p) })
}

func isRestoring(o metav1.Object) bool {
	_, found := o.GetAnnotations()[fleetv1.RestoringAnnotation]
	return found
}

func repeatRestore(s subject) []Step {
	steps := []Step{{When: "unless it is still running, repeat it with the same file", Verb: "restore", Args: []string{"…"}}}
	if s.kind == "Freeze" { // Only the lack of policies suggests that it is unfinished.
		steps = append(steps, Step{When: "if it has finished, and the backup has no policy for this namespace, lift its Freeze", Verb: "thaw", Args: []string{s.name}})
	}
	return steps
}

// withRejection returns the item of a rollout that waits. If a rejection from before a restore stops it, that replaces the request for an
// approval, which would not lift the Freeze.
func (a restore) withRejection(ro *fleetv1.Rollout, item Item) Item {
	if item.Reason != policy.ReasonAwaitingApproval {
		return item
	}
	s := a.rolloutSubject(ro)
	f := policy.First(s.Fleet(ro).Freezes, func(f policy.Freeze) bool {
		isActive := f.Until.IsZero() || s.now.Before(f.Until)
		return f.All && isActive && strings.HasPrefix(f.Name, RejectionFreeze+"-")
	})
	if f.Name == "" {
		return item
	}
	why := action(policy.ReasonApprovalRejected, f.Reason, nil)
	why.Freeze = f.Name
	lift := Step{When: "if the rejection no longer stands, " + f.By + " must lift its Freeze", Verb: "thaw", Args: []string{f.Name}}
	return s.itemWith(s.withCancel(s.offer(nil, fixed(lift))), why.Reason, "rollout "+s.label()+" waits", Cause{Why: why})
}
