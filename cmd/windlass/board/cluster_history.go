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

// pastView is what windlass report --cluster prints.
type pastView struct {
	History truncatedList[pastUpgrade]
	Events  truncatedList[string]
	Unread  unread
}

// pastUpgrade is an entry in the history of a cluster.
type pastUpgrade struct {
	history.ClusterEntry
	Link string
}

func (o Options) pastOf(ctx context.Context, s *hubView, namespace, path string, runs []*fleetv1.CheckRun) pastView {
	page := pastView{Unread: s.ReadErrors()}
	state, err := o.stateWithRecords(ctx, s, namespace)
	if page.Unread.add(err); state == nil {
		return page
	}
	state.CheckRuns = runs
	past, recorded := history.ClusterHistoryOf(state, path, s.status.Time), model.ByName(state.Records)
	page.Events = first(past.EventLines(), pageSize/2)
	page.History = convert(first(past.Upgrades, pageSize/2), func(e history.ClusterEntry) pastUpgrade {
		if recorded[rollout.RecordName(e.Rollout, 1)] != nil {
			return pastUpgrade{e, "/record/" + namespace + "/" + e.Rollout}
		}
		return pastUpgrade{e, rolloutLink(namespace, e.Rollout)}
	})
	return page
}

// deletedClusterPage has only the history, since records outlive their clusters.
func (o Options) deletedClusterPage(ctx context.Context, s *hubView, namespace, path string) (string, any, error) {
	page := clusterView{cluster: removedCluster(namespace, path), pastView: o.pastOf(ctx, s, namespace, path, nil)}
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
		for _, path := range history.Paths(state, s.status.Time) {
			if s.status.Cluster(namespace, path) == nil && hasWords(path, search) {
				found = append(found, removedCluster(namespace, path))
			}
		}
	}
	return found, errs
}
