// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// A scenario with the policy Kept has two patch policies whose clusters in K8sd are one minor version below Version. The CLI of the
// release drafts a minor upgrade for each. In the record, both are refreshing the last control plane machine of their canary, so that
// a patch policy could take the old worker for one that only lacks a patch.
const (
	// Kept selects the clusters KeptCanary and KeptRest. The minor upgrade of KeptRest is approved.
	Kept       = "kept"
	KeptCanary = "kept-canary"
	KeptRest   = "kept-rest"
	// Stopped selects the cluster of its name. Its minor upgrade is there to be canceled under the new hub.
	Stopped = "stopped"
	// MinorPrefix and the name of a patch policy make up the name of its draft.
	MinorPrefix = "minor-1-33-"
)

// createForMinor creates the clusters of Kept and Stopped.
func (f *Fleet) createForMinor(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Kept) {
		return nil
	}
	f.heldNodes = append(f.heldNodes, Nodes(K8sd, KeptCanary)[2], Nodes(K8sd, Stopped)[2])
	for _, cluster := range []string{KeptCanary, KeptRest, Stopped} {
		if _, err := f.Members[K8sd].Cluster(ctx, clusterSpec(cluster).At("v1.32.3")); err != nil {
			return err
		}
	}
	return nil
}

// startMinor applies the unedited drafts, and approves the wave of KeptRest, which has the name of that cluster.
func (f *Fleet) startMinor(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Kept) {
		return nil
	}
	text, err := f.windlass(ctx, "policy", "new", "--minor=v1.33")
	if err != nil {
		return err
	}
	drafts, err := env.Documents(text)
	if err != nil {
		return err
	}
	for _, o := range drafts {
		if err := f.Hub.Client.Create(ctx, o); err != nil {
			return fmt.Errorf("creating the draft %s: %w", o.GetName(), err)
		}
	}
	return f.decide(ctx, MinorPrefix+Kept, KeptRest, "approver", fleetv1.DecisionApproved)
}

// windlass runs a command in the namespace of the fleet.
func (f *Fleet) windlass(ctx context.Context, args ...string) ([]byte, error) {
	return f.runCLI(ctx, append(args, "-n", env.HubNamespace)...)
}

// runCLI runs the CLI of the release as an administrator of the hub, and returns its standard output.
func (f *Fleet) runCLI(ctx context.Context, args ...string) ([]byte, error) {
	kubeconfig := filepath.Join(f.World.Dir(), "recorder.kubeconfig")
	if err := os.WriteFile(kubeconfig, f.Hub.Kubeconfig(), 0o600); err != nil {
		return nil, err
	}
	command := exec.CommandContext(ctx, f.CLI, append(args, "--kubeconfig="+kubeconfig)...)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("running windlass %q: %w", args, err)
	}
	return out, nil
}
