// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
)

// pastUpgrade is an entry in the history of a cluster.
type pastUpgrade struct {
	history.ClusterEntry
	Link      string
	Approvers []fleetv1.RecordedApproval
}

// addHistory adds what windlass report --cluster prints.
func (page *clusterView) addHistory(ctx context.Context, o Options, s *hubView, runs []*fleetv1.CheckRun) {
	state, err := o.stateWithRecords(ctx, s, page.Namespace)
	if page.Unread.add(err); state == nil {
		return
	}
	state.CheckRuns = runs
	history, recorded := history.ClusterHistoryOf(state, page.Path, s.status.Time), model.ByName(state.Records)
	var upgrades []pastUpgrade
	for _, e := range history.Upgrades {
		link := rolloutLink(page.Namespace, e.Rollout)
		if recorded[rollout.RecordName(e.Rollout, 1)] != nil {
			link = "/record/" + page.Namespace + "/" + e.Rollout
		}
		past := pastUpgrade{ClusterEntry: e, Link: link, Approvers: e.Approvals}
		past.Approvals = nil // Notes would repeat them in UTC.
		upgrades = append(upgrades, past)
	}
	page.History = first(upgrades, pageSize/2)
	page.Events = first(history.EventLines(), pageSize/2)
}

// deletedClusterPage has only the history, since records outlive their clusters.
func (o Options) deletedClusterPage(ctx context.Context, s *hubView, namespace, path string) (string, any, error) {
	page := clusterView{cluster: &cluster{Namespace: namespace, Path: path, State: stateRemoved}}
	page.addHistory(ctx, o, s, nil)
	if len(page.History.List)+len(page.Events.List) == 0 {
		return "", nil, notFound("There is no cluster %s in namespace %s.", path, namespace)
	}
	return path, page, nil
}

// deletedClusters returns those that have a history, and whose path has all words of a search.
func (o Options) deletedClusters(ctx context.Context, s *hubView, search string) (found []*cluster, errs unread) {
	for _, namespace := range sets.List(s.namespaces()) {
		state, err := o.stateWithRecords(ctx, s, namespace)
		if errs.add(err); state == nil {
			continue
		}
		for _, path := range history.Paths(state) {
			if s.status.Cluster(namespace, path) == nil && hasWords(path, search) {
				found = append(found, &cluster{Namespace: namespace, Path: path})
			}
		}
	}
	return found, errs
}
