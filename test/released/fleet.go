// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package released records what a release of Windlass has stored in the middle of its rollouts, and restores that on real API servers.
//
// To record a release, run make build at its commit, and then:
//
//  1. In test/integration/upgrade/testdata/<release>, write install.yaml with windlass init --out, --set hubID=eu and any image. Like
//     member.yaml it has one object per line, as JSON, and no descriptions in its CRDs.
//  2. Write member.yaml there, with the objects that windlass register --member-out produces for both engines and both values of
//     --refresh, with --cluster-api --variables image, --workload-access Read and --namespaces shop. With --hub-out that needs no hub,
//     and an agent has only --refresh K8sd and --namespaces '*'. Their ServiceAccount must have the name windlass-member, without a
//     suffix. Take the admission policies of the agent's registration, and omit its Deployment and NetworkPolicy.
//  3. Copy scenario.yaml from the previous release, and extend it. waits.go brings its policies waits-… to their states, and minor.go
//     applies the minor upgrades that the release's CLI drafts. The policies of defaults.go and rollback.go must write the settings whose
//     defaults have changed since. Those of defaulted.go rely on the defaults of the release.
//  4. Run the command below. It runs the release's hub, agent and CLI, and writes what they have stored to stored.yaml, and the output of
//     windlass backup to backup.json, without its credentials.
//  5. Add the release to releases in test/integration/upgrade/upgrade_test.go, and make it newest. Leave its oldCRD empty until a CRD
//     gains a field; the test then fails until you name that CRD.
//
// The command is:
//
//	go run ./test/released/cmd/record -dir <that directory> -bin bin -- --allow-member-addresses=127.0.0.0/8
package released

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/gitserver"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
)

// The upgrade of every scenario, and the ID of its hub.
const (
	Target  = "channel=1.33-classic/stable"
	Version = "v1.33.9"
	HubID   = "eu"
)

// The management clusters. In Provider the providers refresh machines. In the others k8sd is called: by the hub in K8sd, by the hub
// although the providers run in Beside, and by an agent in Agent.
const (
	Provider = "provider"
	K8sd     = "k8sd"
	Beside   = "beside"
	Agent    = "agent"
)

// clusters are the workload clusters of each management cluster, named after the policy or the wave that selects them.
var clusters = map[string][]string{
	Provider: {"first", "approved"}, K8sd: {"first", "canceled", "ended"}, Beside: {"first", "rejected"}, Agent: {"first"},
}

const namespace = "shop"

// These stand for the address of the Git server in the files of a release.
const (
	gitHost = "git.example.com"
	gitURL  = "https://" + gitHost + "/clusters.git"
)

// Fleet is an empty hub cluster and the management clusters of a scenario.
type Fleet struct {
	World   *env.World
	Hub     *env.Server
	Members map[string]*env.Management
	// Git is nil unless the scenario has the policy Committed.
	Git *gitserver.Server
	// Dir has the files of the release.
	Dir string
	// CLI is the path of the release's windlass. Only Play and Backup need it.
	CLI string

	// held keeps the refreshes of heldNodes running, which are in progress at the time of the record.
	held      chan struct{}
	heldNodes []string
	stop      context.CancelFunc
	running   sync.WaitGroup
}

// Start starts the API servers, and creates the workload clusters and the release's RBAC permissions in the management clusters.
func Start(ctx context.Context, t gitserver.T, dir string, log io.Writer) (*Fleet, error) {
	w, err := env.Start(ctx, env.Options{Log: log})
	if err != nil {
		return nil, err
	}
	w.Sim().Default(k8sd.Done(300 * time.Millisecond))
	w.Sim().Release(Target, Version)
	f := &Fleet{World: w, Dir: dir, Members: map[string]*env.Management{}, held: make(chan struct{}), heldNodes: heldInAllRecords(), stop: func() {}}
	var parts errgroup.Group
	var mu sync.Mutex
	parts.Go(func() (err error) { f.Hub, err = w.APIServer(ctx, "hub", fleetv1.AddToScheme); return err })
	for name := range clusters {
		parts.Go(func() error {
			m, err := f.startMember(ctx, name)
			mu.Lock()
			defer mu.Unlock()
			f.Members[name] = m
			return err
		})
	}
	if err = parts.Wait(); err == nil {
		err = f.createForClusterAPI(ctx, t)
	}
	if err != nil {
		_ = f.Close()
		return nil, err
	}
	return f, nil
}

func (f *Fleet) startMember(ctx context.Context, name string) (*env.Management, error) {
	m, err := f.World.Management(ctx, name)
	if err != nil {
		return nil, err
	}
	for _, cluster := range clusters[name] {
		if _, err := m.Cluster(ctx, clusterSpec(cluster)); err != nil {
			return nil, err
		}
	}
	return m, f.Create(ctx, m.Server, "member.yaml")
}

func clusterSpec(name string) build.ClusterSpec {
	return build.Cluster(namespace, name).ControlPlane(3).Pool("a", 1)
}

// Close ends everything.
func (f *Fleet) Close() error {
	f.stop()
	f.running.Wait()
	return f.World.Close()
}

// Continue lets the refreshes finish that were in progress at the time of the record.
func (f *Fleet) Continue() { close(f.held) }

// Create creates the objects of a file of the release, as kubectl apply does.
func (f *Fleet) Create(ctx context.Context, s *env.Server, file string) error {
	objects, err := f.read(file)
	if err != nil {
		return err
	}
	for _, o := range objects {
		if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, o, client.FieldOwner("kubectl-client-side-apply"))); err != nil {
			return fmt.Errorf("creating %s %s of %s: %w", o.GetKind(), o.GetName(), file, err)
		}
	}
	return nil
}

func (f *Fleet) read(file string) ([]*unstructured.Unstructured, error) {
	text, err := os.ReadFile(filepath.Join(f.Dir, file))
	if err != nil {
		return nil, err
	}
	if f.Git != nil {
		text = bytes.ReplaceAll(text, []byte(gitURL), []byte(f.Git.HTTPS.URL))
	}
	return env.Documents(text)
}

// createSecrets creates the namespace of the fleet and the credentials of the hub, with the labels of the scenario.
func (f *Fleet) createSecrets(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if err := client.IgnoreAlreadyExists(f.Hub.Client.Create(ctx, &corev1.Namespace{Name: env.HubNamespace})); err != nil {
		return err
	}
	for _, o := range scenario {
		if o.GetKind() != "Secret" {
			continue
		}
		data, err := f.credential(ctx, o.GetName())
		if err != nil {
			return err
		}
		secret := &corev1.Secret{Namespace: env.HubNamespace, Name: o.GetName(), Labels: o.GetLabels(), Data: data}
		if f.Members[o.GetName()] == nil { // The changelog asks for this before an upgrade.
			server, err := url.Parse(f.Git.HTTPS.URL)
			if err != nil {
				return err
			}
			secret.Annotations = map[string]string{fleetv1.GitServerAnnotation: server.Host}
		}
		if err := f.Hub.Client.Create(ctx, secret); err != nil {
			return err
		}
	}
	return nil
}

// credential returns the data of the Secret for a management cluster, or else for the repository.
func (f *Fleet) credential(ctx context.Context, name string) (map[string][]byte, error) {
	if f.Members[name] == nil {
		return f.Git.HTTPS.Secret, nil
	}
	kubeconfig, err := fleet.ServiceAccount(ctx, f.Members[name].Server, "windlass-member")
	return map[string][]byte{"kubeconfig": kubeconfig}, err
}

// runProviders starts the stand-ins for the Canonical Kubernetes providers.
func (f *Fleet) runProviders() {
	var ctx context.Context
	ctx, f.stop = context.WithCancel(context.Background())
	for _, name := range []string{Provider, Beside} {
		p := provider.New(f.Members[name].Config, provider.Options{Requeue: 200 * time.Millisecond})
		f.running.Go(func() { _ = p.Run(ctx) }) // without them no rollout finishes
	}
}

// Run starts windlass-hub or windlass-engine with the permissions of its ServiceAccount.
func (f *Fleet) Run(ctx context.Context, s *env.Server, path string, args ...string) (*env.Program, error) {
	name := filepath.Base(path)
	text, err := fleet.ServiceAccount(ctx, s, name)
	if err != nil {
		return nil, err
	}
	kubeconfig := filepath.Join(f.World.Dir(), name+".kubeconfig")
	if err := os.WriteFile(kubeconfig, text, 0o600); err != nil {
		return nil, err
	}
	return f.World.Run(name, path, append(args, "--kubeconfig="+kubeconfig, "--metrics-bind-address=0", "--health-probe-bind-address=0")...)
}

// Nodes returns the names of the nodes of a workload cluster, in the order of their upgrade.
func Nodes(member, cluster string) []string {
	var nodes []string
	for _, machine := range []string{"cp-0", "cp-1", "cp-2", "a-0"} {
		nodes = append(nodes, strings.Join([]string{cluster + "-" + machine, namespace, member}, "."))
	}
	return nodes
}
