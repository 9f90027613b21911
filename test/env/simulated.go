// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
)

// AddSimulated creates a lightweight workload cluster for scale tests. Its Cluster API objects are real, but its Nodes
// exist only in the mirror, which also simulates the Canonical Kubernetes providers. A refresh immediately installs the
// version next.
func (m *Management) AddSimulated(ctx context.Context, spec build.ClusterSpec, next string) error {
	c := &Cluster{Namespace: spec.Namespace(), Name: spec.Name(), world: m.world, management: m.Name}
	if err := m.ensureNamespace(ctx, c.Namespace); err != nil {
		return err
	}
	key := types.NamespacedName{Namespace: c.Namespace, Name: c.Name}
	m.mirror.mu.Lock()
	for _, machine := range spec.Machines() {
		machine.Spec.ProviderID = c.providerID(machine.Name)
		m.mirror.seen[machine.Spec.ProviderID] = nodeObject(machine, c.Node(machine.Name), 0)
	}
	m.mirror.tracked[key], m.mirror.simulated[key] = &nodeCache{}, next
	m.mirror.mu.Unlock()
	if _, err := m.createAll(ctx, c, spec.Objects()); err != nil {
		return fmt.Errorf("making cluster %s in %s: %w", key, m.Name, err)
	}
	return nil
}

// refresh advances each requested refresh in a simulated cluster by one step, in the order in which the providers write.
func (m *mirror) refresh(ctx context.Context, key types.NamespacedName, machines []clusterv1.Machine) error {
	m.mu.Lock()
	next, simulated := m.simulated[key]
	m.mu.Unlock()
	var errs []error
	for i := range machines {
		if marks := protocol.Provider.Read(machines[i].Annotations); simulated && marks.HasTo {
			errs = append(errs, m.step(ctx, &machines[i], marks, next))
		}
	}
	return errors.Join(errs...)
}

func (m *mirror) step(ctx context.Context, machine *clusterv1.Machine, marks protocol.Annotations, next string) error {
	of, before := protocol.Provider, machine.DeepCopy()
	switch {
	case !marks.HasChangeID:
		machine.Annotations[of.Status], machine.Annotations[of.ChangeID] = protocol.StatusInProgress, "1"
	case marks.Status != protocol.StatusDone:
		m.mu.Lock()
		node := m.seen[machine.Spec.ProviderID].DeepCopy()
		node.Status.NodeInfo.KubeletVersion = next
		m.seen[machine.Spec.ProviderID] = node
		m.mu.Unlock()
		machine.Annotations[of.Status] = protocol.StatusDone
	default:
		machine.Annotations[of.Release] = marks.To
		delete(machine.Annotations, of.To)
		delete(machine.Annotations, of.ChangeID)
	}
	after := machine.DeepCopy()
	err := m.client.Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	machine.ResourceVersion = after.ResourceVersion
	return err
}
