// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
)

func TestReportSelectsAClusterOfTheKubeconfigWithAPeriodOrARollout(t *testing.T) {
	for args, want := range map[string]struct {
		// asks is the hub that is read, and empty if the command is refused with the error.
		asks, error string
	}{
		"--since 30d":                      {asks: "current"},
		"--since 30d --cluster other":      {asks: "other"},
		"--cluster other --since 30d":      {asks: "other"},
		"--period 2020-01 --cluster other": {asks: "other"},
		"k8s-1-33-7xk2p --cluster other":   {asks: "other"},
		"--cluster other":                  {asks: "current"},
		"--since 30d --cluster eu-1":       {error: `--cluster "eu-1" is not a cluster of the kubeconfig`},
		"--cluster eu-1 --objective 7d":    {error: "omit the flags of a period"},
	} {
		t.Run(args, func(t *testing.T) {
			other := newHub(t)
			otherConfig, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
			if err != nil {
				t.Fatal(err)
			}
			current := newHub(t)
			config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
			if err != nil {
				t.Fatal(err)
			}
			config.Clusters["other"] = otherConfig.Clusters[otherConfig.Contexts[otherConfig.CurrentContext].Cluster]
			if err := clientcmd.WriteToFile(*config, os.Getenv("KUBECONFIG")); err != nil {
				t.Fatal(err)
			}

			_, _, errs := windlass(t, slices.Concat([]string{"report"}, strings.Fields(args))...)
			for name, hub := range map[string]*hubServer{"current": current, "other": other} {
				if isAsked := len(hub.asked) > 0; isAsked != (name == want.asks) {
					t.Errorf("the %s hub got %d requests, want only requests to %q: %s", name, len(hub.asked), want.asks, errs)
				}
			}
			if !strings.Contains(errs, want.error) {
				t.Errorf("got %q, want %q", errs, want.error)
			}
		})
	}
}
