// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/text"
)

// Thaw lifts the Freeze with a name, or else the Freezes of the cluster with that name. The object is kept as a record of who lifted it
// and why. A Freeze that has not started is deleted, since it has had no effect.
func (p *Commands) Thaw(ctx context.Context, name string) error {
	o := &fleetv1.Freeze{}
	err := p.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: name}, o)
	if err == nil {
		return thawCommand{commands: p}.endFreeze(ctx, o)
	}
	if !apierrors.IsNotFound(err) {
		return err
	}
	// A user who may read only Freezes gets the error below.
	if s, err := p.readState(ctx, hubstate.Rollouts); err == nil && namesCluster(s, name) {
		return thawCommand{commands: p, state: s}.thawCluster(ctx, name)
	}
	known, err := names[fleetv1.Freeze](ctx, p)
	if err != nil {
		return err
	}
	p.suggestContinuing(ctx, thaw, name)
	return fmt.Errorf("there is no Freeze %q in namespace %q%s", name, p.Namespace, listKnownNames(name, known))
}

func (t thawCommand) endFreeze(ctx context.Context, o *fleetv1.Freeze) error {
	p := t.commands
	now := p.Now.Truncate(time.Second)
	from, until := model.FreezeSpan(&o.Spec)
	switch {
	case !until.IsZero() && !until.After(now):
		p.printf("Freeze %s already ended on %s. Nothing was changed.", o.Name, text.Time(until.In(p.Now.Location())))
		return nil
	case from.After(now):
		return p.deletePendingFreeze(ctx, o)
	case from.Equal(now):
		now = from.Add(time.Second) // the end must be after the start
	}
	return p.liftFreeze(ctx, o, now)
}

// deletePendingFreeze deletes a Freeze that has not started.
func (p *Commands) deletePendingFreeze(ctx context.Context, o *fleetv1.Freeze) error {
	if !p.asText() {
		return fmt.Errorf("%s has not started, so thaw would delete it; remove it from Git instead", o.Name)
	}
	if err := p.writer().Delete(ctx, o, client.Preconditions{UID: new(o.UID)}); err != nil {
		return denied(err, editor)
	}
	p.printResult("Freeze %s had not started, and was deleted.", o.Name)
	return nil
}

// liftFreeze sets the end time of a Freeze and records who lifted it.
func (p *Commands) liftFreeze(ctx context.Context, o *fleetv1.Freeze, at time.Time) error {
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	before := o.DeepCopy()
	note := "; ended: " + p.Reason
	if p.Reference != "" {
		note += " (" + p.Reference + ")"
	}
	o.Spec.Until, o.Spec.Reason, o.Spec.LiftedBy = new(metav1.NewTime(at)), fleetv1.Bound(o.Spec.Reason+note), by
	if !p.asText() {
		return term.Print(p.Out, p.Output, &fleetv1.Freeze{
			APIVersion: fleetv1.GroupVersion.String(), Kind: "Freeze",
			Namespace: o.Namespace, Name: o.Name, Labels: o.Labels, Spec: o.Spec,
		}, nil)
	}
	// The hub writes the status of a Freeze at any time, so only a change of the spec is a conflict.
	err = retry.RetryOnConflict(retry.DefaultRetry, func() error {
		current := &fleetv1.Freeze{}
		if err := p.Hub.Get(ctx, client.ObjectKeyFromObject(o), current); err != nil {
			return err
		}
		if current.UID != before.UID || !equality.Semantic.DeepEqual(current.Spec, before.Spec) {
			return fmt.Errorf("another client has just changed Freeze %s, so it was not lifted; check it, and run the command again", o.Name)
		}
		patch := client.MergeFromWithOptions(current.DeepCopy(), client.MergeFromWithOptimisticLock{})
		current.Spec = o.Spec
		return p.writer().Patch(ctx, current, patch)
	})
	if err != nil {
		return denied(err, editor)
	}
	p.printResult("Freeze %s ended at %s. Upgrades continue unless something else blocks them.", o.Name, text.When(at, at))
	return nil
}
