// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package kubelet stands in for the nodes of the cluster in which a test installs a hub.
package kubelet

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

// Unpack writes the files of an image into a directory, and returns how the image is run.
type Unpack func(image, root string) (v1.Config, error)

// node runs the hub's image as the Deployment specifies, and updates the Deployment's status. One process stands
// for all replicas.
type node struct {
	world  *env.World
	server *env.Server
	unpack Unpack

	running *env.Program
	// generation is the running generation of the Deployment.
	generation int64
	// logged is the size of the hub's log when it started.
	logged int
}

// Start follows the Deployment of the hub until stop is called.
func Start(world *env.World, server *env.Server, unpack Unpack) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var working sync.WaitGroup
	n := &node{world: world, server: server, unpack: unpack}
	working.Go(func() { n.work(ctx) })
	return func() {
		cancel()
		working.Wait()
		n.stop()
	}
}

// work reconciles the Deployment until ctx is done, and reports errors in its status.
func (n *node) work(ctx context.Context) {
	again := time.NewTicker(500 * time.Millisecond)
	defer again.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-again.C:
		}
		d := &appsv1.Deployment{}
		switch err := n.server.Client.Get(ctx, client.ObjectKey{Namespace: "windlass-system", Name: "windlass-hub"}, d); {
		case apierrors.IsNotFound(err):
			n.stop()
		case err == nil && (d.Status.ObservedGeneration != d.Generation || d.Status.ReadyReplicas != *d.Spec.Replicas):
			d.Status = status(d, n.sync(ctx, d))
			_ = n.server.Client.Status().Update(ctx, d) // A conflict is retried on the next tick.
		}
	}
}

func status(d *appsv1.Deployment, notReady error) appsv1.DeploymentStatus {
	available := appsv1.DeploymentCondition{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue}
	count := *d.Spec.Replicas
	if notReady != nil {
		available.Status, available.Message = corev1.ConditionFalse, notReady.Error()
		count = 0
	}
	return appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: count, UpdatedReplicas: count, ReadyReplicas: count, AvailableReplicas: count,
		Conditions: []appsv1.DeploymentCondition{
			available, {Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"},
		},
	}
}

// stop ends the hub with SIGTERM, so that it releases its Lease.
func (n *node) stop() {
	if n.running != nil {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		_ = n.running.Stop(ctx)
		n.running.Kill()
		n.running = nil
	}
}

// sync starts the container unless it runs, and returns why it is not ready.
func (n *node) sync(ctx context.Context, d *appsv1.Deployment) error {
	if n.generation != d.Generation {
		n.stop()
	}
	if *d.Spec.Replicas == 0 {
		return nil
	}
	if n.running == nil {
		if err := n.run(ctx, d); err != nil {
			return err
		}
	}
	return cmp.Or(n.running.Ended(), n.ready(ctx))
}

// run starts the container of the Deployment.
func (n *node) run(ctx context.Context, d *appsv1.Deployment) error {
	kubeconfig, err := fleet.ServiceAccount(ctx, n.server, d.Spec.Template.Spec.ServiceAccountName)
	if err != nil {
		return err
	}
	container, root := d.Spec.Template.Spec.Containers[0], filepath.Join(n.world.Dir(), "image-"+n.server.Name)
	err = errors.Join(os.RemoveAll(root), os.Mkdir(root, 0o755), os.WriteFile(filepath.Join(root, "kubeconfig"), kubeconfig, 0o644))
	if err != nil {
		return err
	}
	config, err := n.unpack(container.Image, root)
	if err != nil {
		return err
	}
	// Only root may give a program another user and root folder. Without that it runs as this user and sees the disk of this machine.
	program, seen := []string{"-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin"}, ""
	if os.Getuid() == 0 {
		program = append(program, "chroot", "--userspec="+config.User, root)
	} else {
		seen = root
	}
	program = append(program, seen+config.Entrypoint[0])
	program = append(program, container.Args...)
	n.generation, n.logged = d.Generation, len(n.log())
	n.running, err = n.world.Run(n.server.Name+"-windlass-hub", "env", append(program, "--kubeconfig="+seen+"/kubeconfig",
		"--allow-member-addresses=127.0.0.0/8", "--probe-interval=1s",
		"--metrics-bind-address=127.0.0.1:0", "--health-probe-bind-address=127.0.0.1:0")...)
	return err
}

// Log returns the log of a server's hub, which is empty before its first start.
func Log(world *env.World, server *env.Server) []byte {
	text, _ := os.ReadFile(filepath.Join(world.Dir(), server.Name+"-windlass-hub.log"))
	return text
}

func (n *node) log() []byte { return Log(n.world, n.server) }

// probes matches the log line with the address of the hub's health probes.
var probes = regexp.MustCompile(`"health probe","addr":"([^"]+)"`)

// ready returns an error unless the hub's /readyz responds with 200.
func (n *node) ready(ctx context.Context) error {
	addresses := probes.FindAllSubmatch(n.log()[n.logged:], -1)
	if addresses == nil {
		return errors.New("the hub does not say where it answers probes")
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+string(addresses[len(addresses)-1][1])+"/readyz", nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		body, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s: %s", response.Status, body)
	}
	return nil
}

// Extract writes the files of an image into a directory, and returns how the image is run.
func Extract(image v1.Image, root string) (v1.Config, error) {
	config, err := image.ConfigFile()
	if err != nil {
		return v1.Config{}, err
	}
	return config.Config, extract(image, root)
}

func extract(image v1.Image, root string) error {
	content := mutate.Extract(image)
	defer func() { _ = content.Close() }()
	for files := tar.NewReader(content); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if header.FileInfo().IsDir() {
			if err := os.MkdirAll(filepath.Join(root, header.Name), header.FileInfo().Mode().Perm()); err != nil {
				return err
			}
			continue
		}
		file, err := os.OpenFile(filepath.Join(root, header.Name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, header.FileInfo().Mode())
		if err != nil {
			return err
		}
		_, err = io.Copy(file, files)
		if err := errors.Join(err, file.Close()); err != nil {
			return err
		}
	}
}
