// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func TestHangingCatalogsLeaveWorkersForOtherNamespaces(t *testing.T) {
	queue := newQueue("", workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer queue.ShutDown()
	for i := range 2 * workers {
		queue.Add(reconcile.Request{Namespace: "hanging", Name: strconv.Itoa(i)})
	}
	queue.Add(reconcile.Request{Namespace: "other", Name: "upstream"})
	busy := map[string]int{}
	for range share + 1 {
		req, _ := queue.Get()
		busy[req.Namespace]++
	}
	if diff := cmp.Diff(map[string]int{"hanging": share, "other": 1}, busy); diff != "" {
		t.Errorf("busy workers (-want +got):\n%s", diff)
	}
}
