// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/fleet/view/advice"
)

func TestFlagsAreAddedToCommandsForTheHub(t *testing.T) {
	for want, step := range map[string]advice.Step{
		"kubectl windlass status --context=hub -n a": {Verb: "status", Namespace: "a"},
		"kubectl label secret s a=b --context=hub":   {Tool: advice.Shell, Verb: "kubectl label secret s a=b"},
		"kubectl --context=… get nodes":              {Tool: advice.WorkloadShell, Verb: "kubectl --context=… get nodes"},
		"kubectl --context=… get machines":           {Tool: advice.MemberKubectl, Verb: "get", Args: []string{"machines"}},
	} {
		if diff := cmp.Diff(want, step.Command("kubectl windlass", "--context=hub")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestFlagsAreQuoted(t *testing.T) {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	set.String("kubeconfig", "jane's config", "")
	set.String("server", "", "")
	set.String("context", "admin@hub", "")
	if diff := cmp.Diff(`--kubeconfig='jane'\''s config' --context=admin@hub`, HubFlags(set, "kubeconfig", "server", "context")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
