// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hint

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"
)

func TestFlagsAreAddedToCommandsForTheHub(t *testing.T) {
	for text, want := range map[string]string{
		"run windlass\n  policy new -n a":         "run windlass\n  policy new --context=$1 -n a",
		"kubectl windlass retry r -n a":           "kubectl windlass retry --context=$1 r -n a",
		"kubectl get mc; windlass init":           "kubectl get --context=$1 mc; windlass init --context=$1",
		"kubectl --context=… get machines":        "kubectl --context=… get machines",
		"windlass-hub restarts, windlass reports": "windlass-hub restarts, windlass reports",
	} {
		if diff := cmp.Diff(want, Complete(text, "--context=$1")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestFlagsAreQuoted(t *testing.T) {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	set.String("kubeconfig", "jane's config", "")
	set.String("server", "", "")
	set.String("context", "admin@hub", "")
	if diff := cmp.Diff(`--kubeconfig='jane'\''s config' --context=admin@hub`, Flags(set, "kubeconfig", "server", "context")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
