// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestARenewalGrantsNothingThatWasAddedOnTheHub(t *testing.T) {
	readOnly := setup.Settings{Namespaces: []string{"shop"}}
	upgrade := setup.Settings{Namespaces: []string{"shop"}, Access: "Upgrade"}
	optedOut := setup.Settings{Namespaces: []string{"shop"}, Access: "Upgrade", ClusterAPI: new(true), RollbackPatches: new(false), GuardVersions: new(false)}
	agent := setup.Settings{Namespaces: []string{"shop"}, Access: "Upgrade", Engine: "Agent"}
	state := func(agent string) string {
		return fmt.Sprintf(`"metadata":{"annotations":{"fleet.windlass.dev/register-state":%q}}`, `{"agent":{`+agent+`}}`)
	}
	for flag, c := range map[string]struct {
		registered setup.Settings
		edit       string
		// confirmed is nil where the flag needs a running agent.
		confirmed *setup.Settings
	}{
		"--namespaces=shop,bank": {readOnly, `"spec":{"namespaces":["shop","bank"]}`, &setup.Settings{Namespaces: []string{"shop", "bank"}}},
		"--namespaces='*'":       {readOnly, `"spec":{"namespaces":null}`, &setup.Settings{Namespaces: []string{"*"}}},
		"--access=Upgrade":       {readOnly, `"spec":{"access":"Upgrade"}`, &setup.Settings{Access: "Upgrade"}},
		"--workload-access=Read": {readOnly, `"spec":{"workloadAccess":"Read"}`, &setup.Settings{WorkloadAccess: "Read"}},
		"--renew-token":          {readOnly, `"spec":{"renewToken":true}`, &setup.Settings{RenewToken: new(true)}},
		"--cluster-api":          {upgrade, `"spec":{"clusterAPI":true}`, &setup.Settings{ClusterAPI: new(true)}},
		"--set-worker-release":   {upgrade, `"spec":{"setWorkerRelease":true}`, &setup.Settings{SetWorkerRelease: new(true)}},
		"--rollback-patches": {
			optedOut, `"spec":{"rollbackPatches":true}`, &setup.Settings{RollbackPatches: new(true)},
		},
		"--guard-versions": {
			optedOut, `"spec":{"guardVersions":true}`, &setup.Settings{GuardVersions: new(true)},
		},
		"--gitops-namespaces=argocd": {
			optedOut,
			`"metadata":{"annotations":{"fleet.windlass.dev/register-state":"{\"gitOpsNamespaces\":[\"argocd\"]}"}}`,
			&setup.Settings{GitOpsNamespaces: []string{"argocd"}},
		},
		"--refresh=K8sd": {upgrade, `"spec":{"refresh":"K8sd"}`, &setup.Settings{Refresh: "K8sd"}},
		"--engine=Agent": {upgrade, `"spec":{"engine":"Agent"}`, &setup.Settings{Engine: "Agent"}},

		"--engine-image=example.com/other:v1":        {agent, state(`"image":"example.com/other:v1"`), nil},
		"--engine-pull-secret=other":                 {agent, state(`"pullSecrets":["other"]`), nil},
		"--engine-snap-folders=/tmp":                 {agent, state(`"snapFolders":["/tmp"]`), nil},
		"--engine-control-plane-kinds=A.example.com": {agent, state(`"controlPlaneKinds":["A.example.com"]`), nil},
		"--engine-api-ports=<ports>":                 {agent, state(`"apiPorts":[22]`), nil},
		"--engine-values=<file>":                     {agent, state(`"values":{"extraVolumes":[{"name":"host","hostPath":{"path":"/"}}]}`), nil},
	} {
		t.Run(flag, func(t *testing.T) {
			w := newFixture(t)
			run := func(s setup.Settings) error { _, err := w.register(setup.Options{Settings: s}); return err }
			if err := run(c.registered); err != nil {
				t.Fatal(err)
			}
			_, mc, _ := w.person()
			if err := w.hub.Patch(t.Context(), mc, client.RawPatch(types.MergePatchType, []byte("{"+c.edit+"}"))); err != nil {
				t.Fatal(err)
			}
			before := w.createdObjects()
			err := run(setup.Settings{})
			if diff := cmp.Diff(before, w.createdObjects()); diff != "" || !strings.Contains(fmt.Sprint(err), "add "+flag) {
				t.Fatalf("the renewal has the error %v, and has changed (-before +after):\n%s", err, diff)
			}
			if c.confirmed != nil {
				if err := errors.Join(run(*c.confirmed), run(setup.Settings{})); err != nil {
					t.Errorf("with the flag, and a renewal after it: %v", err)
				}
			}
		})
	}
}
