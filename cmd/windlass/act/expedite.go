// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// Expedite lets the hub read its catalogs, prints a preview, and creates an action for each policy concerned. read returns the
// objects of the namespace.
func (p *Commands) Expedite(ctx context.Context, r ExpediteRequest, read func() (*model.Snapshot, error)) error {
	if err := r.Check(p.Now); err != nil {
		return err
	}
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	if err := p.readCatalogs(ctx); err != nil {
		return err
	}
	all, err := read()
	if err != nil {
		return err
	}
	resolved, err := resolveExpedite(r, all, p.Now)
	if err != nil {
		return err
	}
	if p.asText() {
		_, _ = io.WriteString(p.Out, resolved.Preview(p.HubFlags))
	}
	if len(resolved.Actions) == 0 {
		return fmt.Errorf("nothing was expedited: no policy in namespace %s has a cluster to patch to %s", p.Namespace, strings.Join(r.Versions, " or "))
	}
	return p.submitExpedites(ctx, resolved.Actions, by)
}

func (p *Commands) submitExpedites(ctx context.Context, specs []fleetv1.RolloutActionSpec, by string) error {
	var created []string
	for i, spec := range specs {
		spec.By = by
		spec.Reason = p.Reason
		spec.Reference = p.Reference
		a := &fleetv1.RolloutAction{ObjectMeta: p.meta("expedite", spec.Policy), Spec: spec}
		if i > 0 && p.Output == "yaml" {
			_, _ = io.WriteString(p.Out, "---\n")
		}
		p.printf("%s requests Expedite in policy %s.", by, spec.Policy)
		done, err := p.submit(ctx, actionRequest(a, nil))
		if err != nil {
			return err
		}
		if done {
			created = append(created, a.Name)
		}
	}
	if len(created) > 0 {
		p.suggest("Follow it with:", p.Program+" status -n "+p.Namespace)
		p.suggest("End it early with:", term.ForHub("kubectl delete", p.HubFlags)+" rolloutaction "+strings.Join(created, " ")+" -n "+p.Namespace)
	}
	return nil
}

// readCatalogs lets the hub read each source now, since its last read may be an hour old. A dry run needs that too. After a failure,
// the releases of the last read still count.
func (p *Commands) readCatalogs(ctx context.Context) error {
	catalogs, err := kube.List[fleetv1.VersionCatalog](ctx, p.Hub, client.InNamespace(p.Namespace))
	for _, c := range catalogs {
		if c.Spec.Source == "" && c.Status.ObservedGeneration == c.Generation {
			continue
		}
		if err := p.readCatalog(ctx, c); err != nil {
			p.printf("Warning: VersionCatalog %s may lack the newest releases: %s", c.Name, term.Line(err.Error()))
		}
	}
	return denied(err, editor)
}

func (p *Commands) readCatalog(ctx context.Context, c *fleetv1.VersionCatalog) error {
	base, token := c.DeepCopy(), p.Now.UTC().Format(time.RFC3339Nano)
	metav1.SetMetaDataAnnotation(&c.ObjectMeta, fleetv1.ReadRequestAnnotation, token)
	if err := p.Hub.Patch(ctx, c, client.MergeFrom(base)); err != nil {
		return denied(err, editor)
	}
	_, err := p.await(ctx, request{kind: "VersionCatalog", object: c, list: &fleetv1.VersionCatalogList{}, result: func() (string, error) {
		if c.Status.LastReadRequest != c.Annotations[fleetv1.ReadRequestAnnotation] { // Another request may have replaced this one.
			return "", nil
		}
		return "read", nil
	}})
	if err != nil {
		return errors.New("the hub has not read it within --timeout")
	}
	if ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition); ready != nil && c.Status.Failures > 0 {
		return errors.New(ready.Message)
	}
	return nil
}

// withExpediteHint adds to the error of an action that hastens a rollout how to hasten a release that has none.
func (p *Commands) withExpediteHint(ctx context.Context, a Action, err error) error {
	hastens := a.Verb == fleetv1.VerbUpgradeNow || a.Verb == fleetv1.VerbPromote
	of := &fleetv1.RolloutPolicy{}
	if err == nil || !hastens || p.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: a.Rollout}, of) != nil || of.Spec.Target.Follow == nil {
		return err
	}
	var versions []string
	for _, step := range of.Status.Steps {
		if step.Rollout != "" && !outcome.Ended(step.Phase) {
			return err
		}
		if step.Next != "" {
			versions = append(versions, step.Next)
		}
	}
	return fmt.Errorf(`%w. To start a release without waiting for minAge, run: %s expedite %s -n %s --reason="…"`,
		err, p.Program, cmp.Or(strings.Join(versions, " "), "<version>"), p.Namespace)
}
