// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/released"
)

// plannedAgain are the kinds of a backup that a restore does not create: docs/reference/restore-rules.md.
var plannedAgain = []string{"Rollout", "ClusterUpgrade", "Approval", "RolloutAction"}

// restoreBackup restores the backup of a release on an API server with the CRDs and admission policies of this version.
func restoreBackup(ctx context.Context, release string) {
	world, err := env.Start(ctx, env.Options{Log: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(world.Close)
	hub, err := world.APIServer(ctx, "hub", fleetv1.AddToScheme)
	Expect(err).NotTo(HaveOccurred())
	cli, err := world.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(world.Dir(), "admin.kubeconfig")
	Expect(os.WriteFile(kubeconfig, hub.Kubeconfig(), 0o600)).To(Succeed())
	windlass := func(args ...string) ([]byte, error) {
		command := exec.CommandContext(ctx, cli, append(args, "--kubeconfig="+kubeconfig)...)
		command.Stderr = GinkgoWriter
		return command.Output()
	}

	file := filepath.Join("testdata", release, released.BackupFile)
	Expect(windlass("init", "--set=local=true")).Error().NotTo(HaveOccurred())
	Expect(windlass("restore", file, "--hub-id="+released.HubID)).To(HavePrefix("Restored the backup"))

	text, err := os.ReadFile(file)
	Expect(err).NotTo(HaveOccurred())
	var backup struct{ Items []*unstructured.Unstructured }
	Expect(json.Unmarshal(text, &backup)).To(Succeed())
	Expect(backup.Items).To(ContainElement(HaveField("GetKind()", "RolloutPolicy")))
	for _, saved := range backup.Items {
		if slices.Contains(plannedAgain, saved.GetKind()) {
			continue
		}
		name := saved.GetKind() + " " + saved.GetName()
		restored := capi.Object(saved.GroupVersionKind())
		Expect(hub.Client.Get(ctx, client.ObjectKeyFromObject(saved), restored)).To(Succeed(), name)
		Expect(keptParts(restored)).To(MatchJSON(keptParts(normalized(hub.Client.Scheme(), saved))), name)
	}

	var freezes fleetv1.FreezeList
	Expect(hub.Client.List(ctx, &freezes)).To(Succeed())
	for _, stopped := range []string{"rejected", released.Failed, released.NotRolledBack} {
		Expect(freezes.Items).To(ContainElement(HaveField("Spec.Scope.Policies", ConsistOf(stopped))), stopped)
	}
}

// normalized returns an object as a Go client writes it, for example with 24h0m0s for 24h. restore fails if that would lose a value.
func normalized(scheme *runtime.Scheme, o *unstructured.Unstructured) *unstructured.Unstructured {
	typed, err := scheme.New(o.GroupVersionKind())
	Expect(err).NotTo(HaveOccurred())
	Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed)).To(Succeed())
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	Expect(err).NotTo(HaveOccurred())
	return &unstructured.Unstructured{Object: content}
}

// keptParts returns the JSON of an object's content, and of the history in the status of a policy.
func keptParts(o *unstructured.Unstructured) []byte {
	kept := map[string]any{"spec": o.Object["spec"], "data": o.Object["data"]}
	for _, field := range []string{"verified", "incidents", "fixes", "deferrals"} {
		kept[field], _, _ = unstructured.NestedFieldNoCopy(o.Object, "status", field) // It is nil if it is absent.
	}
	incidents, _ := kept["incidents"].([]any)
	for _, incident := range incidents {
		delete(incident.(map[string]any), "number") // A restored policy counts its Rollouts from 1 again.
	}
	text, err := json.Marshal(kept)
	Expect(err).NotTo(HaveOccurred())
	return text
}
