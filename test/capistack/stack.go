// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package capistack runs the real Cluster API on one machine: its core, kubeadm bootstrap and kubeadm control plane
// controllers and the in-memory infrastructure provider, as the programs that they are, on a real API server, with their
// webhooks. What it adds are the nodes' k8sd, which Cluster API does not know. README.md says what it takes.
package capistack

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/runtime"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// namespace is where the controllers would run.
const namespace = "capi-system"

// Stack is a management cluster with Cluster API.
type Stack struct {
	*env.Server

	world       *env.World
	controllers *Controllers
	sim         *k8sd.Simulator
	front       *front
	nodes       *nodes
}

// Start starts a management cluster in a world and returns when its controllers are ready and its webhooks answer,
// after some 10 seconds. Its name must be new in this world.
func Start(ctx context.Context, w *env.World, name string) (*Stack, error) {
	server, err := w.APIServer(ctx, name, addToScheme)
	if err != nil {
		return nil, err
	}
	s := &Stack{Server: server, world: w, controllers: &Controllers{
		Server: server, Kubeconfig: server.Kubeconfig(), Host: "127.0.0.1", Dir: w.Dir(), InMemory: true,
	}}
	if err := s.start(ctx); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func addToScheme(s *runtime.Scheme) error {
	return errors.Join(clusterv1.AddToScheme(s), controlplanev1.AddToScheme(s))
}

func (s *Stack) start(ctx context.Context) error {
	if err := s.InstallSchemaless(ctx, instanceGroup, instanceGroup.GroupVersion().WithKind(instanceGroup.Kind+"Template")); err != nil {
		return err
	}
	if err := s.controllers.Start(ctx); err != nil {
		return err
	}
	return s.startNodes()
}

// Sim is the simulated k8sd of all nodes of this stack, by node name, which is the machine's name here.
func (s *Stack) Sim() *k8sd.Simulator { return s.sim }

// Ended reports the first of the controllers that has ended by itself, nil while all run.
func (s *Stack) Ended() error {
	for _, p := range s.controllers.processes {
		if err := p.Ended(); err != nil {
			return err
		}
	}
	return nil
}

// Close stops the controllers and the simulated nodes.
func (s *Stack) Close() error {
	if s.nodes != nil {
		s.nodes.stop()
	}
	if s.front != nil {
		s.front.close()
	}
	if s.sim != nil {
		s.sim.Close()
	}
	for _, p := range s.controllers.processes {
		p.Kill()
	}
	return nil
}
