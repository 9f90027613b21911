// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// Restore loads the record into a fleet whose hub cluster has the manifests of the release, as if its hub had just stopped.
func (f *Fleet) Restore(ctx context.Context) error {
	scenario, err := f.read("scenario.yaml")
	if err != nil {
		return err
	}
	if err := f.repeatChanges(ctx, scenario); err != nil {
		return err
	}
	s, err := f.load(ctx)
	if err != nil {
		return err
	}
	if err := errors.Join(f.restoreNodes(ctx, s), f.createSecrets(ctx, scenario), f.backdatePolicies(ctx)); err != nil {
		return err
	}
	for name, m := range s.Members {
		if err := m.restore(ctx, f.Members[name].Client); err != nil {
			return err
		}
	}
	for _, o := range s.Hub {
		if err := errors.Join(backdateFinished(o), keepOverdueCommits(o), f.World.Store(ctx, f.Hub, o)); err != nil {
			return err
		}
	}
	f.runProviders()
	return nil
}

// repeatChanges repeats what Play has done to the clusters and the record lacks: new Machines and labels.
func (f *Fleet) repeatChanges(ctx context.Context, scenario []*unstructured.Unstructured) error {
	var errs []error
	if hasPolicy(scenario, Replaced) {
		errs = append(errs, f.ReplaceMachine(ctx, Replaced+"-cp-0", NextMinor))
	}
	if hasPolicy(scenario, staging) {
		errs = append(errs, f.replaceWithNewImage(ctx, staging))
	}
	if hasPolicy(scenario, WithIncident) {
		errs = append(errs, f.replaceWithWrongKubelet(ctx, WithIncident))
	}
	if hasPolicy(scenario, RolledBack) {
		errs = append(errs, f.replaceWithNewImage(ctx, NotRolledBack), f.replaceWithNewImage(ctx, RolledBack), f.backdateMachines(ctx, RolledBack))
	}
	if hasPolicy(scenario, Finished) {
		errs = append(errs, f.selectForFinished(ctx, Latecomer))
	}
	return errors.Join(errs...)
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z`)

// moveTimes adds a duration to each time in a text.
func moveTimes(text string, by time.Duration) string {
	return timestamp.ReplaceAllStringFunc(text, func(match string) string {
		t, _ := time.Parse(time.RFC3339Nano, match) // it matches the pattern
		return t.Add(by).Format(time.RFC3339Nano)
	})
}

// load reads the record with the UIDs of this fleet, and with all times moved so that it was made just now.
func (f *Fleet) load(ctx context.Context) (recording, error) {
	var recorded, s recording
	text, err := os.ReadFile(filepath.Join(f.Dir, "stored.yaml"))
	if err != nil {
		return s, err
	}
	if err := yaml.Unmarshal(text, &recorded); err != nil {
		return s, err
	}
	var pairs []string
	if f.Git != nil {
		pairs = append(pairs, gitURL, f.Git.HTTPS.URL)
		if _, err := f.Git.Run(recorded.Git, "fast-import", "--force", "--quiet"); err != nil {
			return s, err
		}
	}
	for name, old := range recorded.Members {
		now, err := readMember(ctx, f.Members[name].Client)
		if err != nil {
			return s, err
		}
		pairs = append(pairs, string(old.ClusterID), string(now.ClusterID))
		for i, o := range old.Objects {
			pairs = append(pairs, string(o.UID), string(now.Objects[i].UID))
			if o.Kind == "Cluster" { // names contain a hash of its identity
				ref := func(uid types.UID) fleetv1.ObjectRef {
					return fleetv1.ObjectRef{Namespace: o.Namespace, Name: o.Name, UID: uid}
				}
				pairs = append(pairs, inventory.Hash(string(old.ClusterID), ref(o.UID)), inventory.Hash(string(now.ClusterID), ref(now.Objects[i].UID)))
				pairs = append(pairs, clusterKey(name, old.ClusterID, ref(o.UID)), clusterKey(name, now.ClusterID, ref(now.Objects[i].UID)))
			}
		}
	}
	age := time.Since(recorded.Time).Truncate(time.Second)
	moved := moveTimes(strings.NewReplacer(pairs...).Replace(string(text)), age)
	return s, yaml.Unmarshal([]byte(moved), &s)
}

// clusterKey returns the short hash by which releases name a WorkloadCluster in lists such as status.deferrals. It does not call the
// code of the hub, so that a test fails if that hash changes.
func clusterKey(member string, clusterID types.UID, cluster fleetv1.ObjectRef) string {
	hash := sha256.Sum256([]byte(inventory.Name(member, string(clusterID), cluster)))
	return base64.RawURLEncoding.EncodeToString(hash[:6])
}

// restoreNodes repeats the refreshes of the record, and waits until the Machines show the versions of their nodes.
func (f *Fleet) restoreNodes(ctx context.Context, s recording) error {
	sim := f.World.Sim()
	for _, node := range s.Refreshing {
		if err := sim.Script(node, k8sd.Done(0).Until(f.held)); err != nil {
			return err
		}
	}
	for _, node := range slices.Concat(s.Refreshed, s.Refreshing) {
		if _, err := sim.Begin(node, Target); err != nil {
			return err
		}
	}
	return poll(ctx, func() bool {
		upgraded := 0
		for _, m := range f.Members {
			var machines clusterv1.MachineList
			_ = m.Client.List(ctx, &machines) // it is read again
			for _, machine := range machines.Items {
				if info := machine.Status.NodeInfo; info != nil && info.KubeletVersion == Version {
					upgraded++
				}
			}
		}
		return upgraded == len(s.Refreshed)
	})
}

func (m memberSnapshot) restore(ctx context.Context, c client.Client) error {
	for _, o := range m.Objects {
		patch, err := json.Marshal(struct {
			Metadata map[string]map[string]string `json:"metadata"`
			Spec     json.RawMessage              `json:"spec,omitempty"`
		}{map[string]map[string]string{"annotations": o.Annotations}, m.Specs[o.Kind+"/"+o.Name]})
		if err != nil {
			return err
		}
		target := capi.Object(o.GroupVersionKind())
		target.SetNamespace(o.Namespace)
		target.SetName(o.Name)
		if err := c.Patch(ctx, target, client.RawPatch(types.MergePatchType, patch)); err != nil {
			return err
		}
	}
	for _, lock := range m.Locks {
		if err := c.Create(ctx, &lock); err != nil {
			return err
		}
	}
	return nil
}

// backdatePolicies makes the admission policies older than the recorded Approvals.
func (f *Fleet) backdatePolicies(ctx context.Context) error {
	installed := metav1.NewTime(time.Now().Add(-time.Hour))
	var all []unstructured.Unstructured
	for _, kind := range []string{"ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"} {
		list := capi.List(admissionv1.SchemeGroupVersion.WithKind(kind))
		if err := f.Hub.Client.List(ctx, list); err != nil {
			return err
		}
		all = append(all, list.Items...)
	}
	for _, o := range all {
		entries := o.GetManagedFields()
		for i := range entries {
			entries[i].Time = &installed
		}
		o.SetManagedFields(entries)
		o.SetCreationTimestamp(installed)
		if err := f.World.Store(ctx, f.Hub, &o); err != nil {
			return err
		}
	}
	return nil
}

// keepOverdueCommits takes the upgrade step for commits that must not be reverted. A recorded commit is as old as its record.
func keepOverdueCommits(o *unstructured.Unstructured) error {
	spec, _, _ := unstructured.NestedMap(o.Object, "spec")
	if o.GetKind() != "ClusterRepository" || spec["pushBranch"] != nil || spec["onSyncTimeout"] != nil {
		return nil
	}
	return unstructured.SetNestedField(o.Object, "Wait", "spec", "onSyncTimeout")
}
