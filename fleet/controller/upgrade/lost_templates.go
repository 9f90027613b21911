// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A held pool has the new templates in its spec, but its MachineSet makes machines from the old ones until the pool is released.

// heldTemplates finds the old templates of a cluster's held pools.
type heldTemplates struct{ *clusterSnapshot }

// lost returns status.lostTemplates. A failed read keeps the last result, and a stop does not wait for a read.
func (s heldTemplates) lost(ctx context.Context, step cluster.Step) (lost []string) {
	status := &s.Object.Status
	switch {
	case status.Commit == nil, s.State.Cluster.Class != "", cluster.Final(step.Phase):
		return nil
	case !s.reach.Ready, step.Action != cluster.None:
		return status.LostTemplates
	}
	for _, r := range s.renamed() {
		switch gone, err := s.isDeleted(ctx, r); {
		case apierrors.IsForbidden(err):
		case err != nil:
			return status.LostTemplates
		case gone:
			lost = append(lost, r.current.Kind+"/"+r.previous)
		}
	}
	return lost
}

// renamedTemplate is a template that had another name before the commit.
type renamedTemplate struct {
	current  capi.Ref
	previous string
}

// renamed returns the distinct ones of the held pools.
func (s heldTemplates) renamed() (all []renamedTemplate) {
	for _, g := range s.State.Groups {
		if !s.State.HoldOn(g).Paused {
			continue
		}
		machine, bootstrap, _ := strings.Cut(s.Object.Status.Commit.Templates[g.ID()], ",")
		for _, r := range [...]renamedTemplate{{g.Template.Ref, machine}, {g.BootstrapRef, bootstrap}} {
			if r.previous != "" && r.current.Name != "" && r.previous != r.current.Name && !slices.Contains(all, r) {
				all = append(all, r)
			}
		}
	}
	return all
}

// isDeleted also requires the new template, since a kind that the hub cannot resolve reads like a missing object.
func (s heldTemplates) isDeleted(ctx context.Context, r renamedTemplate) (bool, error) {
	namespace, previous := s.State.Cluster.Namespace, r.current
	previous.Name = r.previous
	if old, err := s.Writer.Config(ctx, namespace, previous); old != nil || err != nil {
		return false, err
	}
	current, err := s.Writer.Config(ctx, namespace, r.current)
	return current != nil, err
}
