// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package capistack runs the real Cluster API on one machine. The core, kubeadm bootstrap and kubeadm control plane
// controllers and the in-memory infrastructure provider run as child processes, with their webhooks, against a real API
// server. The package adds a simulated k8sd to each node. See README.md for resource requirements.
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

	world         *env.World
	controllers   *Controllers
	sim           *k8sd.Simulator
	workloadProxy *workloadProxy
	nodes         *nodes
}

// Start starts a management cluster and waits until its controllers and webhooks are ready, which takes about 10 seconds.
// The name must be unique in the environment.
func Start(ctx context.Context, w *env.World, name string, options ...func(*Controllers)) (*Stack, error) {
	server, err := w.APIServer(ctx, name, addToScheme)
	if err != nil {
		return nil, err
	}
	s := &Stack{Server: server, world: w, controllers: &Controllers{
		Server: server, Kubeconfig: server.Kubeconfig(), Host: "127.0.0.1", Dir: w.Dir(), InMemory: true,
	}}
	for _, set := range options {
		set(s.controllers)
	}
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

// Sim returns the k8sd simulator of all nodes. In this stack a node has the name of its Machine.
func (s *Stack) Sim() *k8sd.Simulator { return s.sim }

// Ended returns the error of the first controller that has exited, or nil while all are running.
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
	if s.workloadProxy != nil {
		s.workloadProxy.close()
	}
	if s.sim != nil {
		s.sim.Close()
	}
	for _, p := range s.controllers.processes {
		p.Kill()
	}
	return nil
}
