// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// statusFields returns the fields of an object's status, each as YAML with sorted keys.
func statusFields(t *testing.T, object []byte) map[string]string {
	t.Helper()
	var parsed struct {
		Status map[string]json.RawMessage `json:"status"`
	}
	if err := yaml.Unmarshal(object, &parsed); err != nil || len(parsed.Status) == 0 {
		t.Fatalf("no status in %s: %v", object, err)
	}
	fields := map[string]string{}
	for name, value := range parsed.Status {
		text, err := yaml.JSONToYAML(value)
		if err != nil {
			t.Fatal(err)
		}
		fields[name] = string(text)
	}
	return fields
}

func TestThePolicyReferenceShowsARealStatus(t *testing.T) {
	blocks := codeBlocks(t, "docs/reference/api/rolloutpolicies.md", "yaml")
	cluster := func(name string) virtual.Cluster {
		return virtual.Cluster{Name: name, Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}}
	}
	s := snapSituation(t, cluster("eu-1"), cluster("eu-2"))
	// The test lists the releases, and so writes the minAge that a source has by default.
	offline := strings.NewReplacer("source: Kubernetes", "versions: [{version: "+guidePatch+"}]", "catalog: kubernetes", "catalog: kubernetes, minAge: 72h")
	example := offline.Replace(blocks[0])
	objects, err := input.Read(nil, s.saveDraft(example))
	if err != nil {
		t.Fatal(err)
	}
	s.Create(objects.Catalogs[0], objects.Policies[0])
	s.Run(80 * time.Hour)
	s.prints("catalog add kubernetes v1.36.10")
	s.Run(time.Minute)

	stored, err := json.Marshal(virtual.List[*fleetv1.RolloutPolicy](s.Env)[0])
	if err != nil {
		t.Fatal(err)
	}
	got := statusFields(t, stored)
	for name, shown := range statusFields(t, []byte(blocks[1])) {
		if diff := cmp.Diff(shown, got[name]); diff != "" {
			t.Errorf("status.%s (-page +hub):\n%s", name, diff)
		}
	}
}
