// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"context"
	"errors"
	"io"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/capistack"
)

// These describe the fleet of StartClusterAPI.
const (
	// FirstImage is the node image of all machines at first.
	FirstImage = "ubuntu-jan"
	// BadImage gives a machine an instance and no Node, as does any image with its suffix -no-kubelet.
	BadImage = "ubuntu-mar-no-kubelet"
	// Each of the ReplacedClusters has a control plane machine and a worker. Canary has a second worker, so that an upgrade can stop
	// between the two.
	ReplacedClusters = 4
	ReplacedMachines = 2*ReplacedClusters + 1
)

// StartClusterAPI returns a running hub, and the management cluster mgmt with the real controllers of Cluster API. Its kubeadm
// clusters have a ClusterClass, FirstVersion and FirstImage. There is no catalog and no policy. ctx bounds only the startup.
func StartClusterAPI(ctx context.Context, dir string, log io.Writer) (*Sandbox, error) {
	s, err := newSandbox(ctx, dir, log)
	if err != nil {
		return nil, err
	}
	if err := s.startClusterAPI(ctx); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Sandbox) startClusterAPI(ctx context.Context) (err error) {
	if s.ClusterAPI, err = capistack.Start(ctx, s.World, "mgmt"); err != nil {
		return err
	}
	var created errgroup.Group
	for name, workers := range map[string]int32{Canary: 2, "eu-2": 1, "us-1": 1, "us-2": 1} {
		created.Go(func() error {
			return s.ClusterAPI.Cluster(ctx, capistack.ClusterSpec{
				Namespace: Namespace, Name: name, Version: FirstVersion, ControlPlane: 1, Workers: workers, ClusterClass: true, Image: FirstImage,
			})
		})
	}
	if err := errors.Join(created.Wait(), s.writeKubeconfig()); err != nil {
		return err
	}
	// This is what windlass register --access Upgrade --cluster-api grants, except for workload access: the in-memory API servers do not
	// serve StatefulSets, so the default check would have no result.
	spec := fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true, GuardVersions: true, WorkloadAccess: fleetv1.WorkloadAccessNone,
		Namespaces: []string{Namespace}, Variables: []string{"node.image"},
	}
	if err := s.Register(ctx, s.ClusterAPI.Server, spec, nil); err != nil {
		return err
	}
	return s.runHub(ctx, ReplacedClusters)
}

// PrepareImageStages creates the catalog images for the fleet of StartClusterAPI, and writes the stages.yaml that follows it.
func (s *Sandbox) PrepareImageStages(ctx context.Context) error {
	first := fleetv1.ListedVersion{Version: FirstVersion, Values: []fleetv1.ReleaseValue{{Name: "image", Value: FirstImage}}}
	return errors.Join(s.createCatalog(ctx, "images", first), s.writeStages(imageStages))
}

// Images returns the node image of each machine of StartClusterAPI, by its name. It reads the infrastructure, and not the hub.
func (s *Sandbox) Images(ctx context.Context) (map[string]string, error) {
	list := capi.List(schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachine"))
	if err := s.ClusterAPI.Client.List(ctx, list, client.InNamespace(Namespace)); err != nil {
		return nil, err
	}
	images := map[string]string{}
	for _, m := range list.Items {
		images[m.GetName()] = m.GetAnnotations()["image"]
	}
	return images, nil
}
