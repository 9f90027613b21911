// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
)

func TestTheRegisterPageMatchesTheCommand(t *testing.T) {
	text := page(t, "docs/start/register.md")
	if !strings.Contains(text, page(t, "cmd/windlass/setup/testdata/register.txt")) {
		t.Error("docs/start/register.md does not show cmd/windlass/setup/testdata/register.txt as it is")
	}
	text += page(t, "docs/reference/registration.md") + page(t, "docs/platforms/gitops.md") + page(t, "docs/operations/keep-windlass-in-git.md")
	// The shell joins continued lines, and handles a redirection.
	commands := regexp.MustCompile(`(?m)^(?:\$ )?windlass (.*?)(?: > \S+)?$`).FindAllStringSubmatch(strings.ReplaceAll(text, "\\\n", ""), -1)
	if len(commands) < 4 {
		t.Fatalf("only %d commands found", len(commands))
	}
	for _, line := range commands {
		c, args, err := root("windlass", Dependencies{}).Find(strings.Fields(line[1]))
		if err == nil {
			err = c.ParseFlags(args)
		}
		if err == nil {
			err = c.ValidateArgs(c.Flags().Args())
		}
		if err != nil {
			t.Errorf("windlass %s: %v", line[1], err)
		}
	}
}

// Flags without the "member" prefix apply to the hub, as in every command.
func TestAManagementClusterIsChosenByFlagsOfItsOwn(t *testing.T) {
	h := newHub(t)
	for args, says := range map[string]string{
		"register mgmt-a":                                         "--member-context is required",
		"register mgmt-a --preset=patches":                        `context "mgmt-a" does not exist`,
		"register mgmt-a --preset=all":                            `--preset "all" is unknown; use patches`,
		"register --member-context=hub":                           "specify one management cluster: windlass register <name>",
		"register mgmt-a --member-context=nowhere":                `loading the management cluster's kubeconfig: context "nowhere" does not exist`,
		"register mgmt-a --member-context=hub":                    "; specify the address",
		"register mgmt-a --member-context=hub -A":                 "use --namespace instead of --all-namespaces",
		"register mgmt-a --member-context=hub --access=rw":        `--access "rw" is unknown; use ReadOnly or Upgrade`,
		"register mgmt-a --member-context=hub --min-approvals=11": "--min-approvals 11 must be 0 to 10",
		"unregister mgmt-a":                                       "there is no ManagementCluster mgmt-a in namespace fleet",
		"unregister mgmt-a --context=nowhere":                     "nowhere",
	} {
		if code, _, errs := windlass(t, strings.Fields(args)...); code != exitError || !strings.Contains(errs, says) {
			t.Errorf("%s: exit %d: %s", args, code, errs)
		}
	}
	for _, asked := range h.asked {
		if !strings.HasPrefix(asked, "GET ") {
			t.Errorf("asked %s", asked)
		}
	}
	if _, err := (&memberFlags{kubeconfig: "/nowhere"}).config(clientcmd.RecommendedHomeFile); err == nil {
		t.Error("a kubeconfig that does not exist is accepted")
	}
}

func TestAReleasedPresetNeverGrows(t *testing.T) {
	newHub(t)
	_, out, _ := windlass(t, "register", "hub", "--preset=patches", "--namespaces=shop")
	var got []string
	for _, match := range regexp.MustCompile(`(?m)^  (--\S+) +\w`).FindAllStringSubmatch(out, -1) {
		got = append(got, match[1])
	}
	want := []string{"--access=Upgrade", "--cluster-api", "--rollback-patches", "--guard-versions", "--workload-access=Read", "--renew-token"}
	if !slices.Equal(want, got) {
		t.Errorf("the preset grants %q, want %q", got, want)
	}
}
