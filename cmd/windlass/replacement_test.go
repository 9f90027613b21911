// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestCommandsListAHoldWithACommandThatAShellAccepts(t *testing.T) {
	t.Setenv("KUBECONFIG", kubeconfig(t, "https://hub.example.com"))
	printed := regexp.MustCompile(`(?s)(echo .*?)[\s\\]+\|[\s\\]+kubectl`)
	const want = `{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment","metadata":{"namespace":"shop","name":"eu-1-md"}}` + "\n"
	for _, command := range []string{"status", "doctor", "unregister mgmt-eu"} {
		t.Run(command, func(t *testing.T) {
			s := newSituation(t)
			s.holdPool()
			out := s.windlass(strings.Fields(command)...)
			echo := printed.FindStringSubmatch(out)
			if echo == nil {
				t.Fatalf("no command releases the hold:\n%s", out)
			}
			if got, err := exec.CommandContext(t.Context(), "sh", "-c", echo[1]).Output(); string(got) != want {
				t.Errorf("kubectl would read %q (%v), want %q", got, err, want)
			}
		})
	}
}

func TestPlanAndDoctorWarnWhenGitOpsOwnsTheVersion(t *testing.T) {
	t.Setenv("KUBECONFIG", kubeconfig(t, "https://hub.example.com"))
	for manager, warns := range map[string]bool{"kustomize-controller": true, "argocd-controller": true, "kubectl-edit": false} {
		s := newSituation(t)
		owner := map[string]any{"manager": manager, "fieldsV1": map[string]any{"f:spec": map[string]any{"f:version": map[string]any{}}}}
		s.SetField("mgmt-eu", fakeapi.ControlPlane.Kind, "eu-1-cp", []any{owner}, "metadata", "managedFields")
		p := policyOf(t, replacePolicy)
		p.Spec.Paused = true
		s.Create(p)
		s.Run(time.Minute)
		for _, command := range []string{"plan images", "doctor"} {
			out := strings.Join(strings.Fields(s.windlass(strings.Fields(command)...)), " ")
			if got := strings.Contains(out, `mgmt-eu/shop/eu-1: field manager "`+manager+`" owns its version`); got != warns {
				t.Errorf("%s with manager %s warns: %t, want %t:\n%s", command, manager, got, warns, out)
			}
		}
	}
}
