// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// PrepareRestore returns the plan for restoring an archive on a hub. It changes nothing, and fails if the hub would refuse an object.
func PrepareRestore(ctx context.Context, hub client.Client, hubID string, a *Archive, now time.Time) (*RestorePlan, error) {
	if hubID != a.HubID {
		return nil, term.HubError(func(flags string) string {
			return fmt.Sprintf("the backup is of the hub %q, but this one is %q, and would not release its claims on clusters. "+
				"If it is meant to replace that hub, run:\n  ", a.HubID, hubID) + term.ForHub("windlass init", flags) + " --set hubID=" + a.HubID
		})
	}
	namespaces, err := a.namespaces()
	if err != nil {
		return nil, err
	}
	state, err := readHub(ctx, hub, namespaces)
	if err != nil {
		return nil, err
	}
	if len(state.missingNamespaces) > 0 {
		return nil, lacksNamespaces(state.missingNamespaces, namespaces)
	}
	p := planner{backup: a.id(), hub: state, now: now}.plan(a.TakenAt, namespaces)
	p.isOfEarlierRelease = a.RoleBindings == nil
	if p.missingBindings, err = missingRoleBindings(ctx, hub, a.RoleBindings); err != nil {
		return nil, err
	}
	for _, o := range p.create {
		if err := hub.Create(ctx, o.DeepCopyObject().(client.Object), client.DryRunAll, strict); client.IgnoreAlreadyExists(err) != nil {
			return nil, fmt.Errorf("nothing was changed, because the hub refuses %s: %w", idOf(o), err)
		}
	}
	return p, nil
}

// strict keeps an older hub from dropping the fields that it does not know.
const strict = client.FieldValidation("Strict")

// lacksNamespaces advises the chart, since that also lets the hub read the Secrets of a namespace.
func lacksNamespaces(missing []string, namespaces []saved) error {
	var names []string
	for _, s := range namespaces {
		if s.namespace != config.Namespace {
			names = append(names, s.namespace)
		}
	}
	return term.HubError(func(flags string) string {
		return "the backup has objects in namespaces that this hub lacks: " + strings.Join(missing, ", ") +
			". Add them to the value namespaces, for example:\n  " +
			term.ForHub("windlass init", flags) + " --set 'namespaces={" + strings.Join(names, ",") + "}'"
	})
}

// Apply carries out a plan. After an error, another plan continues from there.
func (p *RestorePlan) Apply(ctx context.Context, hub client.Client) error {
	for _, o := range p.create {
		if err := hub.Create(ctx, o.DeepCopyObject().(client.Object), strict, client.FieldOwner(creator)); client.IgnoreAlreadyExists(err) != nil {
			return fmt.Errorf("creating %s: %w", idOf(o), err)
		}
	}
	for _, o := range p.unowned {
		if err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return restoreOwners(ctx, hub, o) }); err != nil {
			return fmt.Errorf("restoring the owners of %s: %w", idOf(o), err)
		}
	}
	for _, mc := range p.unannotated {
		const key = fleetv1.ReachedClustersAnnotation
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, key, mc.Annotations[key]))
		if err := hub.Patch(ctx, mc.DeepCopy(), patch, client.FieldOwner(annotator)); err != nil {
			return fmt.Errorf("annotating %s: %w", idOf(mc), err)
		}
	}
	catalogs, err := p.catalogUIDs(ctx, hub)
	if err != nil {
		return err
	}
	for _, o := range p.finish {
		if err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return writeStatus(ctx, hub, o, catalogs) }); err != nil {
			return fmt.Errorf("writing the status of %s: %w", idOf(o), err)
		}
	}
	// A policy reads the status of others, so the hub gets none before all have theirs.
	handOver := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:null}}}`, fleetv1.RestoringAnnotation))
	for _, o := range p.finish {
		if err := hub.Patch(ctx, o.DeepCopyObject().(client.Object), handOver); err != nil {
			return fmt.Errorf("finishing %s: %w", idOf(o), err)
		}
	}
	return nil
}

// catalogUIDs returns the new UID of each restored catalog by its old one. Any other catalog must accept a blocked version explicitly.
func (p *RestorePlan) catalogUIDs(ctx context.Context, hub client.Reader) (map[types.UID]types.UID, error) {
	uids := map[types.UID]types.UID{}
	for old, id := range p.catalogs {
		c := &fleetv1.VersionCatalog{}
		if err := hub.Get(ctx, client.ObjectKey{Namespace: id.namespace, Name: id.name}, c); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading %s: %w", id, err)
		}
		if isRestoredFrom(c, p.backup) {
			uids[old] = c.UID
		}
	}
	return uids, nil
}

// writeStatus gives a catalog or a policy the status of a saved one, unless the hub has taken it over.
func writeStatus(ctx context.Context, hub client.Client, from client.Object, catalogs map[types.UID]types.UID) error {
	var current client.Object
	var setStatus func()
	switch from := from.(type) {
	case *fleetv1.VersionCatalog:
		c := &fleetv1.VersionCatalog{}
		current, setStatus = c, func() { c.Status = catalogStatus(from) }
	case *fleetv1.RolloutPolicy:
		p := &fleetv1.RolloutPolicy{}
		current, setStatus = p, func() { p.Status = policyStatus(from, catalogs) }
	default:
		return nil
	}
	if err := hub.Get(ctx, client.ObjectKeyFromObject(from), current); err != nil || !isRestoring(current) {
		return err
	}
	setStatus()
	return hub.Status().Update(ctx, current)
}
