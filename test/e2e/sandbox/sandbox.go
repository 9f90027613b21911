// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package sandbox runs kubeadm clusters with real nodes in Linux namespaces, without Docker or virtual machines. It only works in a
// process that isolate.sh has started, and all that it creates ends with that process.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// The addresses and directories that isolate.sh sets up.
const (
	Registry = gateway + ":5000"
	LogDir   = workDir + "/logs"

	gateway   = "10.77.0.1"
	workDir   = "/dev/shm"
	binDir    = workDir + "/bin"
	scriptDir = workDir + "/scripts"
)

// Sandbox is a management cluster of one node, whose Cluster API creates more nodes.
type Sandbox struct {
	// Kubeconfig gives administrator access to the management cluster.
	Kubeconfig []byte
	// K8sd simulates the API of k8sd on each node. A refresh really replaces the kubelet and the control plane.
	K8sd *k8sd.Simulator

	management *node
	client     client.Client
	// lastNumber is the highest number that a node has had.
	lastNumber int
	// revisionBroken means that a refresh leaves brokenMarker on its node.
	revisionBroken atomic.Bool

	mu       sync.Mutex
	machines map[string]*machine
}

// Start starts the registry, the management cluster and Cluster API. Call Provision next.
func Start(ctx context.Context) (*Sandbox, error) {
	if os.Getenv("WINDLASS_SANDBOX") == "" {
		return nil, errors.New("this process is not isolated from the machine: run make test-e2e")
	}
	if err := serveImages(ctx); err != nil {
		return nil, fmt.Errorf("pushing images: %w", err)
	}
	s := &Sandbox{lastNumber: 2, machines: map[string]*machine{}}
	n, err := startNode(ctx, "management", s.lastNumber, NextPatch)
	if err != nil {
		return nil, err
	}
	s.management = n
	err = n.run(ctx, "sed s/VERSION/"+NextPatch+"/ /etc/management.yaml /etc/kube-proxy.yaml > /run/init.yaml; kubeadm init --config /run/init.yaml")
	if err != nil {
		return nil, err
	}
	if s.Kubeconfig, err = os.ReadFile(n.path("/etc/kubernetes/admin.conf")); err != nil {
		return nil, err
	}
	if s.K8sd, err = k8sd.New(k8sd.Options{Nodes: refresher{s}, Log: os.Stderr}); err != nil {
		return nil, err
	}
	return s, s.startClusterAPI(ctx)
}

func (s *Sandbox) startClusterAPI(ctx context.Context) error {
	config, err := clientcmd.RESTConfigFromKubeConfig(s.Kubeconfig)
	if err != nil {
		return err
	}
	config.QPS = -1
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)); err != nil {
		return err
	}
	if s.client, err = client.New(config, client.Options{Scheme: scheme}); err != nil {
		return err
	}
	server := &env.Server{Name: "management", Config: config, Client: s.client}
	kind := machineKind.GroupVersion().WithKind
	if err := server.InstallSchemaless(ctx, machineKind, kind("SandboxMachineTemplate"), kind("SandboxCluster"), kind("SandboxClusterTemplate")); err != nil {
		return err
	}
	return (&capistack.Controllers{Server: server, Kubeconfig: s.Kubeconfig, Host: gateway, Dir: LogDir}).Start(ctx)
}

// KillContainer sends SIGKILL to a container of the management cluster. Deleting its Pod would let it shut down.
func (s *Sandbox) KillContainer(ctx context.Context, id string) error {
	return s.management.run(ctx, "ctr --namespace k8s.io tasks kill --signal SIGKILL "+strings.TrimPrefix(id, "containerd://"))
}
