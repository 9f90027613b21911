// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// countingReconciler counts the reconciles for each management cluster.
type countingReconciler struct {
	takes func(multicluster.ClusterName) time.Duration

	mu         sync.Mutex
	busy, most map[multicluster.ClusterName]int
	working    map[mcreconcile.Request]bool
	times      map[mcreconcile.Request]int
	twice      bool
}

func (c *countingReconciler) Reconcile(_ context.Context, r mcreconcile.Request) (reconcile.Result, error) {
	c.mu.Lock()
	c.twice = c.twice || c.working[r]
	c.working[r] = true
	c.busy[r.ClusterName]++
	c.most[r.ClusterName] = max(c.most[r.ClusterName], c.busy[r.ClusterName])
	c.mu.Unlock()
	time.Sleep(c.takes(r.ClusterName))
	c.mu.Lock()
	defer c.mu.Unlock()
	c.working[r] = false
	c.busy[r.ClusterName]--
	c.times[r]++
	return reconcile.Result{}, nil
}

// done returns how many requests of a management cluster were reconciled.
func (c *countingReconciler) done(name multicluster.ClusterName) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	for r := range c.times {
		if r.ClusterName == name {
			n++
		}
	}
	return n
}

// One management cluster has 20,000 clusters, and requests to 150 others time out after 10 s.
func TestNoManagementClusterWaitsForAnother(t *testing.T) {
	const huge, healthy, silent, clusters, share = "fleet/huge", "fleet/healthy", 150, 20_000, 4
	synctest.Test(t, func(t *testing.T) {
		c := &countingReconciler{
			busy: map[multicluster.ClusterName]int{}, most: map[multicluster.ClusterName]int{},
			working: map[mcreconcile.Request]bool{}, times: map[mcreconcile.Request]int{},
			takes: func(name multicluster.ClusterName) time.Duration {
				switch name {
				case huge, healthy:
					return 20 * time.Millisecond
				}
				return 10 * time.Second
			},
		}
		mgr := &controllers{local: quiet{}}
		controller, err := member.NewController(mgr, "shares", "cluster", c, share, time.Second, time.Minute)
		if err != nil {
			t.Fatal(err)
		}
		var queue workqueue.TypedRateLimitingInterface[mcreconcile.Request]
		err = controller.Watch(source.TypedFunc[mcreconcile.Request](
			func(_ context.Context, q workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error {
				queue = q
				return nil
			}))
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = mgr.all[0].Start(t.Context()) }()
		synctest.Wait()
		request := func(name multicluster.ClusterName, n int) mcreconcile.Request {
			return member.Request(name, types.NamespacedName{Namespace: "shop", Name: fmt.Sprint(n)})
		}
		for n := range clusters {
			queue.Add(request(huge, n))
			if n < 20*silent {
				queue.Add(request(multicluster.ClusterName(fmt.Sprint("fleet/silent-", n%silent)), n))
			}
		}
		synctest.Wait()
		for n := range 100 { // One change arrives each second.
			queue.Add(request(healthy, n))
			time.Sleep(time.Second)
			synctest.Wait()
			if got := c.done(healthy); got != n+1 {
				t.Fatalf("after %d s %d of %d changes were seen", n+1, got, n+1)
			}
		}
		time.Sleep(time.Hour)
		synctest.Wait()
		if got := c.done(huge); got != clusters || c.twice {
			t.Errorf("%d clusters of the huge one were looked at, one of them twice at once: %v", got, c.twice)
		}
		for name, most := range c.most {
			if most > share {
				t.Errorf("%s had %d workers", name, most)
			}
		}
	})
}
