// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// recording is the file stored.yaml.
type recording struct {
	Time time.Time `json:"time"`
	// Hub has all objects of the fleet API.
	Hub     []*unstructured.Unstructured `json:"hub"`
	Members map[string]memberSnapshot    `json:"members"`
	// Refreshed nodes are at the target, and Refreshing ones have a change in progress.
	Refreshed  []string `json:"refreshed"`
	Refreshing []string `json:"refreshing"`
	// Git is the history of the repository, from git fast-export.
	Git string `json:"git,omitempty"`
}

type memberSnapshot struct {
	ClusterID types.UID `json:"clusterID"`
	// Objects have only their name, UID and annotations.
	Objects []metav1.PartialObjectMetadata `json:"objects"`
	Locks   []corev1.ConfigMap             `json:"locks,omitempty"`
	// Specs has each spec that has changed since its creation, by "<kind>/<name>".
	Specs map[string]json.RawMessage `json:"specs,omitempty"`
}

// heldInAllRecords are nodes whose refresh is in progress: control plane machines, and one worker.
func heldInAllRecords() []string {
	return []string{
		Nodes(Provider, "first")[1], Nodes(K8sd, "first")[1], Nodes(K8sd, "canceled")[1], Nodes(Beside, "first")[3], Nodes(Agent, "first")[1],
	}
}

// Play applies the scenario to the running hub and agent of the release, and returns in the middle of the rollouts.
func (f *Fleet) Play(ctx context.Context) error {
	scenario, err := f.read("scenario.yaml")
	if err != nil {
		return err
	}
	for _, node := range f.heldNodes {
		if err := f.World.Sim().Script(node, k8sd.Done(0).Until(f.held)); err != nil {
			return err
		}
	}
	f.runProviders()
	if err := errors.Join(f.cutOffSnapStore(scenario), f.createSecrets(ctx, scenario)); err != nil {
		return err
	}
	time.Sleep(approval.AdmissionDelay) // earlier approvals are not verified
	firstPolicy := slices.IndexFunc(scenario, func(o *unstructured.Unstructured) bool { return o.GetKind() == "RolloutPolicy" })
	for i, o := range scenario {
		if i == firstPolicy {
			time.Sleep(10 * time.Second) // for the inventory
		}
		if o.GetKind() != "Secret" {
			if err := f.Hub.Client.Create(ctx, o); err != nil {
				return err
			}
		}
	}
	for _, a := range []struct {
		policy, by string
		decision   fleetv1.Decision
	}{
		{"waves", "approver", fleetv1.DecisionApproved},
		{"rejected", "objector", fleetv1.DecisionRejected},
		{"rejected", "approver", fleetv1.DecisionApproved},
	} {
		if err := f.decide(ctx, a.policy, "rest", a.by, a.decision); err != nil {
			return err
		}
	}
	return f.awaitMiddle(ctx, scenario)
}

// awaitMiddle waits until all rollouts have reached the state that is recorded.
func (f *Fleet) awaitMiddle(ctx context.Context, scenario []*unstructured.Unstructured) error {
	err := errors.Join(
		f.startReplacing(ctx, scenario), f.awaitValues(ctx), f.awaitProposal(ctx, scenario), f.startRecovery(ctx, scenario), f.startWaits(ctx, scenario),
		f.startMinor(ctx, scenario), f.startSoak(ctx, scenario), f.startDefaultSoak(ctx, scenario), f.startRollback(ctx, scenario),
	)
	if err != nil {
		return err
	}
	err = poll(ctx, func() bool {
		ended := f.Rollout(ctx, "ended").Status.EndedAt != nil
		return ended && !slices.ContainsFunc(f.heldNodes, func(node string) bool { return f.World.Sim().Refreshes(node) == 0 })
	})
	time.Sleep(3 * time.Second) // for the annotations and the status
	return err
}

func poll(ctx context.Context, done func() bool) error {
	return wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(context.Context) (bool, error) { return done(), nil })
}

const policyLabel = "fleet.windlass.dev/policy"

// Rollout returns the newest Rollout of a policy; an empty one if it cannot be read. A rollback has the number of the Rollout that it undoes.
func (f *Fleet) Rollout(ctx context.Context, policy string) fleetv1.Rollout {
	var all fleetv1.RolloutList
	if err := f.Hub.Client.List(ctx, &all, client.MatchingLabels{policyLabel: policy}); err != nil || len(all.Items) == 0 {
		return fleetv1.Rollout{}
	}
	return slices.MaxFunc(all.Items, func(a, b fleetv1.Rollout) int {
		return cmp.Or(cmp.Compare(a.Spec.Number, b.Spec.Number), a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	})
}

// decide creates an Approval for a wave of a policy's newest Rollout, and waits until it counts.
func (f *Fleet) decide(ctx context.Context, policy, wave, by string, decision fleetv1.Decision) error {
	if err := poll(ctx, func() bool { return f.Rollout(ctx, policy).Status.Digest != "" }); err != nil {
		return fmt.Errorf("waiting for the plan of %s: %w", policy, err)
	}
	ro := f.Rollout(ctx, policy)
	a := &fleetv1.Approval{Namespace: env.HubNamespace, Name: policy + "-" + wave + "-" + by, Spec: fleetv1.ApprovalSpec{
		Rollout: ro.Name, Wave: wave, PlanDigest: ro.Status.Digest, Decision: decision, By: by, Reason: "reviewed", Reference: "CHG0042",
	}}
	if err := f.Hub.Client.Create(ctx, a); err != nil {
		return err
	}
	return poll(ctx, func() bool {
		return f.Hub.Client.Get(ctx, client.ObjectKeyFromObject(a), a) == nil && meta.IsStatusConditionTrue(a.Status.Conditions, fleetv1.ValidCondition)
	})
}

// Record writes stored.yaml.
func (f *Fleet) Record(ctx context.Context) error {
	s := recording{Time: time.Now().UTC().Truncate(time.Second), Members: map[string]memberSnapshot{}, Refreshing: f.heldNodes}
	for _, post := range f.World.Sim().Log() {
		if post.ChangeID != "" && !slices.Contains(s.Refreshing, post.Node) {
			s.Refreshed = append(s.Refreshed, post.Node)
		}
	}
	for _, kind := range []string{
		"ManagementCluster", "WorkloadCluster", "MaintenanceCalendar", "RolloutPolicy", "Rollout", "ClusterUpgrade", "Approval", "RolloutRecord",
		"VersionCatalog", "ClusterRepository", "Freeze", "RolloutAction", "Check", "CheckRun",
	} {
		list := capi.List(fleetv1.GroupVersion.WithKind(kind))
		if err := f.Hub.Client.List(ctx, list); err != nil && !meta.IsNoMatchError(err) {
			return err
		}
		for _, o := range list.Items {
			o.SetManagedFields(nil)
			s.Hub = append(s.Hub, &o)
		}
	}
	for name, m := range f.Members {
		var err error
		if s.Members[name], err = readMember(ctx, m.Client); err != nil {
			return err
		}
	}
	return f.write(s)
}

func (f *Fleet) write(s recording) error {
	address := gitURL
	if f.Git != nil {
		address, s.Git = f.Git.HTTPS.URL, f.Git.Git("fast-export", "--all")+"\n"
	}
	text, err := yaml.Marshal(s)
	if err != nil {
		return err
	}
	text = bytes.ReplaceAll(text, []byte(address), []byte(gitURL))
	return os.WriteFile(filepath.Join(f.Dir, "stored.yaml"), text, 0o644)
}

func readMember(ctx context.Context, c client.Client) (memberSnapshot, error) {
	system, locks := &corev1.Namespace{}, &corev1.ConfigMapList{}
	if err := c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, system); err != nil {
		return memberSnapshot{}, err
	}
	if err := c.List(ctx, locks, client.InNamespace(namespace)); err != nil {
		return memberSnapshot{}, err
	}
	s := memberSnapshot{ClusterID: system.UID, Specs: map[string]json.RawMessage{}}
	for _, lock := range locks.Items {
		lock.ManagedFields, lock.ResourceVersion, lock.UID = nil, "", ""
		s.Locks = append(s.Locks, lock)
	}
	core := clusterv1.GroupVersion
	for _, gvk := range []schema.GroupVersionKind{
		core.WithKind("Cluster"), build.ControlPlaneGVK(), core.WithKind("MachineDeployment"), core.WithKind("Machine"),
	} {
		list := capi.List(gvk)
		if err := c.List(ctx, list); err != nil {
			return s, err
		}
		for _, o := range list.Items {
			if o.GetGeneration() > 1 {
				spec, err := json.Marshal(o.Object["spec"])
				if err != nil {
					return s, err
				}
				s.Specs[o.GetKind()+"/"+o.GetName()] = spec
			}
			s.Objects = append(s.Objects, metav1.PartialObjectMetadata{
				APIVersion: o.GetAPIVersion(), Kind: o.GetKind(),
				Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID(), Annotations: o.GetAnnotations(),
			})
		}
	}
	return s, nil
}

// Annotations returns the annotations of a workload cluster's objects and its lock, by "<kind>/<name>".
func (f *Fleet) Annotations(ctx context.Context, member, cluster string) (map[string]map[string]string, error) {
	s, err := readMember(ctx, f.Members[member].Client)
	all := map[string]map[string]string{}
	for _, o := range s.Objects {
		if strings.HasPrefix(o.Name, cluster) {
			all[o.Kind+"/"+o.Name] = o.Annotations
		}
	}
	for _, lock := range s.Locks {
		if strings.HasPrefix(lock.Name, cluster) {
			all["ConfigMap/"+lock.Name] = lock.Annotations
		}
	}
	return all, err
}
