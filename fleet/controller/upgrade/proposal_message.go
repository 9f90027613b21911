// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"errors"
	"time"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/window"
)

// proposalMessage reads what the reviewer of a proposal needs to know, and returns its commit message.
func (c *committer) proposalMessage(ctx context.Context, cu *fleetv1.ClusterUpgrade, ro *fleetv1.Rollout, edits []commit.Edit) (string, error) {
	wc, repo := &fleetv1.WorkloadCluster{}, &fleetv1.ClusterRepository{}
	s, err := load.Snapshot(ctx, c.Hub, cu.Namespace, "", model.KindPolicy|model.KindCalendar)
	err = errors.Join(err,
		c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc),
		c.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Repository.Name}, repo))
	if err != nil {
		return "", err
	}
	s.WorkloadClusters = []*fleetv1.WorkloadCluster{wc}
	s.ClusterUpgrades = []*fleetv1.ClusterUpgrade{cu}
	h := s.Hub(ro)
	review := commit.Review{Rollout: ro, Edits: edits, Windows: nextWindows(h, c.Clock.Now())}
	if e, found := model.Expedited(h.Policy, ro); found && c.Clock.Now().Before(e.Until.Time) {
		review.Expedited = &e
	}
	if h.Policy != nil {
		review.Change = h.Policy.Spec.Change
		if follow := h.Policy.Spec.Target.Follow; follow != nil {
			review.Staging = model.ByName(h.Policies)[follow.After]
		}
	}
	return commit.ProposalMessage(&repo.Spec, cu, review), nil
}

// nextWindows describes the windows of the only cluster of h. There are several, because a review can take days.
func nextWindows(h model.Hub, now time.Time) (texts []string) {
	const count = 3
	f := model.Fleet(h)
	if len(f.Clusters) == 0 || len(f.Clusters[0].Calendars) == 0 {
		return nil
	}
	if e := f.Expedite; e.AnyTime && now.Before(e.Until) {
		texts = append(texts, "any time until "+e.Until.UTC().Format("Mon 2006-01-02 15:04 MST")+", since the release is expedited")
	}
	names := f.Clusters[0].Calendars
	var calendars []*window.Calendar
	for _, name := range names {
		if f.Calendars[name].Hours == nil { // It counts as closed.
			return nil
		}
		calendars = append(calendars, f.Calendars[name].Hours)
	}
	for _, span := range window.NewSet(calendars...).Openings(now, count) {
		if text := model.WindowText(span, model.FirstZone(&f, names)); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// announceProposal records the event for a new proposal. It follows from two stored statuses, so a restart does not repeat it.
func announceProposal(ctx context.Context, hub client.Reader, recorder events.EventRecorder, before *fleetv1.CommitStatus, cu *fleetv1.ClusterUpgrade) {
	e, found := outcome.MergeWanted(before, cu)
	if !found || recorder == nil {
		return
	}
	ro := &fleetv1.Rollout{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}, ro); err == nil {
		recorder.Eventf(ro, cu, e.Type, e.What, e.Action, "%s", e.Message)
	}
}
