// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package restore_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/fluxcd/pkg/ssa"
	ssautils "github.com/fluxcd/pkg/ssa/utils"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// idleHub is an API server with the CRDs, roles and admission policies of a hub, and without controllers.
type idleHub struct {
	*env.Server

	kubeconfig string
}

// applier applies the manifest of a policy.
type applier func(context.Context, idleHub, string)

var appliers = map[string]applier{
	"client-side": func(ctx context.Context, h idleHub, manifest string) { h.shell(ctx, manifest, "kubectl apply -f -") },
	"server-side": func(ctx context.Context, h idleHub, manifest string) {
		h.shell(ctx, manifest, "kubectl apply --server-side -f -")
	},
	"flux": applyWithFlux,
}

var _ = Describe("a restore", Ordered, ContinueOnFailure, func() {
	var hub idleHub

	BeforeAll(func(ctx SpecContext) {
		server, err := world.World.APIServer(ctx, "idle-hub", fleetv1.AddToScheme)
		Expect(err).NotTo(HaveOccurred())
		hub = idleHub{server, filepath.Join(world.World.Dir(), "idle-hub.kubeconfig")}
		Expect(os.WriteFile(hub.kubeconfig, server.Kubeconfig(), 0o600)).To(Succeed())
		hub.windlass(ctx, "", "init", "--set=local=true")
	}, NodeTimeout(5*time.Minute))

	It("keeps the owners of fields, so that an apply removes what has left its manifest", func(ctx SpecContext) {
		hub.applyAll(ctx, "a", "b", "c")
		hub.shell(ctx, "", `kubectl patch -n fleet rolloutpolicy server-side --type=merge -p '{"spec":{"paused":true}}'`)
		hub.loseAndRestore(ctx, hub.backup(ctx))

		hub.applyAll(ctx, "a", "b")
		hub.expectClusters(ctx, "a", "b")
		Expect(hub.policy(ctx, "server-side").Spec.Paused).To(BeTrue())

		By("restoring the restored hub")
		hub.loseAndRestore(ctx, hub.backup(ctx))
		hub.applyAll(ctx, "a")
		hub.expectClusters(ctx, "a")
	}, SpecTimeout(5*time.Minute))

	It("lets the next apply own its fields, if the backup has no managedFields", func(ctx SpecContext) {
		hub.applyAll(ctx, "a", "b")
		hub.shell(ctx, "", `kubectl patch -n fleet rolloutpolicy flux --field-manager=on-call --type=merge -p '{"spec":{"paused":true}}'`)
		archive := asOfEarlierRelease(hub.backup(ctx))
		Expect(hub.loseAndRestore(ctx, archive)).To(ContainSubstring("This backup is from an earlier release"))

		hub.applyAll(ctx, "a", "b")
		hub.applyAll(ctx, "a")
		hub.expectClusters(ctx, "a")
		Expect(hub.policy(ctx, "flux").Spec.Paused).To(BeTrue())
		Expect(hub.windlass(ctx, archive, "restore", "-", "--hub-id=hub")).To(And(HavePrefix("Nothing is left"), Not(ContainSubstring("Not overwritten"))))
	}, SpecTimeout(5*time.Minute))

	It("prints the commands for lost role bindings and for the owners of Secrets", func(ctx SpecContext) {
		const bindings = "kubectl get rolebindings,clusterrolebindings -A -o custom-columns=:.metadata.name,:.roleRef,:.subjects"
		hub.shell(ctx, sealedSecret, "kubectl create -f -")
		hub.applyAll(ctx, "a")
		hub.shell(ctx, "", `kubectl create role approver -n fleet --verb=create --resource=approvals.fleet.windlass.dev
			kubectl create rolebinding approvers -n fleet --role=approver --user="Joe O'Neil" --group=sre --serviceaccount=ci:pipeline
			kubectl create clusterrolebinding viewers --clusterrole=windlass-viewer --group=everyone`)
		want := hub.shell(ctx, "", bindings)
		hub.shell(ctx, "", "kubectl create clusterrolebinding unrelated --clusterrole=system:node --user=bob")
		archive := hub.backup(ctx)
		hub.shell(ctx, "", `kubectl delete -n fleet rolebinding/approvers secret/windlass-messages
			kubectl delete clusterrolebinding viewers unrelated`)

		out := hub.loseAndRestore(ctx, archive)
		Expect(out).To(ContainSubstring("Secret fleet/windlass-messages is restored without its owner, SealedSecret"))
		commands := regexp.MustCompile(`(?m)^ +kubectl (.*\\\n)*.*$`).FindAllString(out, -1)
		Expect(commands).To(HaveLen(3))
		hub.shell(ctx, "", strings.Join(commands, "\n"))
		Expect(hub.shell(ctx, "", bindings)).To(Equal(want))
		Expect(hub.shell(ctx, "", "kubectl get -n fleet secret windlass-messages -o yaml")).To(ContainSubstring("sealedsecrets.bitnami.com/managed"))
	}, SpecTimeout(5*time.Minute))
})

const sealedSecret = `{"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "fleet", "name": "windlass-messages", "ownerReferences": [
  {"apiVersion": "bitnami.com/v1alpha1", "kind": "SealedSecret", "name": "windlass-messages", "uid": "lost", "controller": true}]}}`

func (h idleHub) windlass(ctx context.Context, stdin string, args ...string) string {
	GinkgoHelper()
	return windlass(ctx, stdin, append(args, "--kubeconfig="+h.kubeconfig)...)
}

// shell returns the standard output of a script that succeeds.
func (h idleHub) shell(ctx context.Context, stdin, script string) string {
	GinkgoHelper()
	kubectl, err := env.Kubectl(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, "sh", "-ec", script)
	command.Env = append(os.Environ(),
		"KUBECONFIG="+h.kubeconfig, "KUBECACHEDIR="+h.kubeconfig+".cache", "PATH="+filepath.Dir(kubectl)+":"+os.Getenv("PATH"))
	command.Stdin = strings.NewReader(stdin)
	command.Stderr = GinkgoWriter
	out, err := command.Output()
	Expect(err).NotTo(HaveOccurred())
	return string(out)
}

func (h idleHub) backup(ctx context.Context) string {
	GinkgoHelper()
	return h.windlass(ctx, "", "backup", "-", "--hub-id=hub")
}

// loseAndRestore deletes the policies and Freezes, and returns the output of the restore.
func (h idleHub) loseAndRestore(ctx context.Context, archive string) string {
	GinkgoHelper()
	h.shell(ctx, "", "kubectl delete rolloutpolicies,freezes --all -A")
	out := h.windlass(ctx, archive, "restore", "-", "--hub-id=hub")
	GinkgoWriter.Print(out)
	return out
}

// applyAll lets each applier apply its own policy for some clusters.
func (h idleHub) applyAll(ctx context.Context, clusters ...string) {
	GinkgoHelper()
	const manifest = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {namespace: fleet, name: %s}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [%s]}
  canaries: {none: true}
  anyTime: true
`
	for name, apply := range appliers {
		apply(ctx, h, fmt.Sprintf(manifest, name, strings.Join(paths(clusters), ", ")))
	}
}

func paths(clusters []string) (all []string) {
	for _, name := range clusters {
		all = append(all, member+"/shop/"+name)
	}
	return all
}

func (h idleHub) expectClusters(ctx context.Context, clusters ...string) {
	GinkgoHelper()
	for name := range appliers {
		Expect(h.policy(ctx, name).Spec.Clusters.Names).To(Equal(paths(clusters)), name)
	}
}

func (h idleHub) policy(ctx context.Context, name string) *fleetv1.RolloutPolicy {
	GinkgoHelper()
	p := &fleetv1.RolloutPolicy{}
	Expect(h.Client.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, p)).To(Succeed())
	return p
}

// applyWithFlux uses the library of kustomize-controller, and replaces the same field managers.
func applyWithFlux(ctx context.Context, h idleHub, manifest string) {
	GinkgoHelper()
	objects, err := ssautils.ReadObjects(strings.NewReader(manifest))
	Expect(err).NotTo(HaveOccurred())
	flux := ssa.NewResourceManager(h.Client, nil, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})
	flux.SetOwnerLabels(objects, "policies", "flux-system")
	options := ssa.DefaultApplyOptions()
	options.Cleanup.FieldManagers = []ssa.FieldManager{
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
		{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
	}
	Expect(flux.ApplyAll(ctx, objects, options)).Error().NotTo(HaveOccurred())
}

// asOfEarlierRelease removes what those did not save.
func asOfEarlierRelease(archive string) string {
	GinkgoHelper()
	var parts map[string]json.RawMessage
	var items []*unstructured.Unstructured
	Expect(json.Unmarshal([]byte(archive), &parts)).To(Succeed())
	Expect(json.Unmarshal(parts["items"], &items)).To(Succeed())
	for _, o := range items {
		o.SetManagedFields(nil)
	}
	var err error
	parts["items"], err = json.Marshal(items)
	Expect(err).NotTo(HaveOccurred())
	delete(parts, "roleBindings")
	text, err := json.Marshal(parts)
	Expect(err).NotTo(HaveOccurred())
	return string(text)
}
