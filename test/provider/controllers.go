// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Names of the controllers as sources of events.
const (
	machineSource      = "ck8s-in-place-upgrade-controller"
	deploymentSource   = "ck8s-md-orchestrated-inplace-upgrade-controller"
	controlPlaneSource = "ck8s-cp-orchestrated-inplace-upgrade-controller"
)

// member holds the dependencies that the controllers of one management cluster share.
type member struct {
	// client writes to the API server and reads from a cache, which may lag behind its writes.
	client client.Client
	nodes  nodes
	kinds  capi.Kinds
	// requeue is the requeue interval while an upgrade is in progress.
	requeue time.Duration
	clock   clock.Clock
	// winsRace may be nil.
	winsRace func(namespace string) bool
}

// registered is a controller that watches the objects of one kind, and the machines that they control.
type registered struct {
	reconcile.Reconciler

	name string
	kind schema.GroupVersionKind
}

// controllers returns all controllers of one management cluster.
func (m member) controllers(recorder func(source string) record.EventRecorder) []registered {
	controlPlane := m.kinds.ControlPlanes[0]
	return []registered{
		{&machines{m, recorder(machineSource)}, "provider-machine", m.kinds.Machine},
		// Machines never trigger this controller, because they are controlled by MachineSets.
		{&deployments{owners{m, recorder(deploymentSource)}}, "provider-deployment", m.kinds.MachineDeployment},
		{&controlPlanes{owners{m, recorder(controlPlaneSource)}}, "provider-controlplane", controlPlane},
		{&statuses{m}, "provider-status", controlPlane},
		{&templates{m}, "provider-template", controlPlane},
	}
}

func (c registered) add(mgr ctrl.Manager, machine schema.GroupVersionKind) error {
	b := ctrl.NewControllerManagedBy(mgr).Named(c.name).For(capi.Object(c.kind)).
		WithOptions(controller.Options{MaxConcurrentReconciles: 1, SkipNameValidation: new(true)})
	if c.kind != machine {
		b = b.Owns(capi.Object(machine))
	}
	return b.Complete(c.Reconciler)
}
