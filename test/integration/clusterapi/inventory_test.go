// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/google/go-cmp/cmp/cmpopts"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

var _ = It("windlass inventory uses an exec plugin and matches the hub's inventory, although another context fails", func(ctx SpecContext) {
	cli, err := hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := clientcmd.Load(stack.Kubeconfig())
	Expect(err).NotTo(HaveOccurred())
	const version = "client.authentication.k8s.io/v1"
	kubeconfig.AuthInfos[member] = &clientcmdapi.AuthInfo{Exec: &clientcmdapi.ExecConfig{
		APIVersion: version, InteractiveMode: clientcmdapi.NeverExecInteractiveMode, Command: "echo",
		Args: []string{fmt.Sprintf(`{"apiVersion": %q, "kind": "ExecCredential", "status": {"token": %q}}`, version, stack.Config.BearerToken)},
	}}
	kubeconfig.AuthInfos["expired"] = &clientcmdapi.AuthInfo{Token: "expired"}
	kubeconfig.Contexts["expired"] = &clientcmdapi.Context{Cluster: member, AuthInfo: "expired"}
	path := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(clientcmd.WriteToFile(*kubeconfig, path)).To(Succeed())

	statuses := func(all ...*fleetv1.WorkloadCluster) map[string]fleetv1.WorkloadClusterStatus {
		byPath := map[string]fleetv1.WorkloadClusterStatus{}
		for _, wc := range all {
			if wc.Spec.Cluster.Name == listed || wc.Spec.Cluster.Name == edge {
				byPath[wc.Path()] = wc.Status
			}
		}
		return byPath
	}
	Eventually(ctx, func(g Gomega) {
		var errs bytes.Buffer
		command := exec.CommandContext(ctx, cli, "inventory", "--member-context", "expired", "--member-context", member, "-o", "yaml")
		command.Env, command.Stderr = append(os.Environ(), "KUBECONFIG="+path), &errs
		out, _ := command.Output()
		g.Expect(command.ProcessState.ExitCode()).To(Equal(1))
		g.Expect(errs.String()).To(HavePrefix("Error: context expired: "))
		read, err := input.Read(bytes.NewReader(out), input.Stdin)
		g.Expect(err).NotTo(HaveOccurred())

		list := &fleetv1.WorkloadClusterList{}
		g.Expect(hub.Hub.List(ctx, list, client.MatchingFields{"spec.managementCluster": member})).To(Succeed())
		var recorded []*fleetv1.WorkloadCluster
		for i := range list.Items {
			recorded = append(recorded, &list.Items[i])
		}
		g.Expect(read.WorkloadClusters).To(HaveLen(len(recorded)))
		// Only the hub has the fields that depend on earlier observations.
		g.Expect(statuses(read.WorkloadClusters...)).To(And(HaveLen(2), BeComparableTo(statuses(recorded...),
			cmpopts.IgnoreFields(fleetv1.WorkloadClusterStatus{}, "ObservedTime", "Durations", "Replacements", "JoinedUpTo"),
			cmpopts.IgnoreFields(metav1.Condition{}, "LastTransitionTime"),
			cmpopts.IgnoreSliceElements(func(c metav1.Condition) bool {
				return c.Type == fleetv1.ExternalChangeCondition || c.Type == fleetv1.StableCondition
			}))))
	}).Should(Succeed())
}, SpecTimeout(5*time.Minute))
