// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Controller reconciles objects of one kind, and watches the machines that they control.
type Controller struct {
	reconcile.Reconciler

	Kind schema.GroupVersionKind
}

// Controllers returns the reconcilers that Run gives to a manager, for tests that run one reconcile after another.
func Controllers(c client.Client, n nodes, kinds capi.Kinds, clk clock.Clock, r record.EventRecorder) []Controller {
	m := member{client: c, nodes: n, kinds: kinds, requeue: DefaultRequeue, clock: clk}
	var all []Controller
	for _, c := range m.controllers(func(string) record.EventRecorder { return r }) {
		all = append(all, Controller{c.Reconciler, c.kind})
	}
	return all
}

// RenewLeases renews the leader Leases once.
func RenewLeases(ctx context.Context, c client.Client, clk clock.Clock) error {
	return leases{client: c, clock: clk}.renew(ctx)
}
