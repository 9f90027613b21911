// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

var takenAt = time.Date(2027, 1, 11, 8, 0, 0, 0, time.UTC)

// archiveOf has objects in YAML. Their namespace is fleet, unless they have one.
func archiveOf(t *testing.T, manifests ...string) *Archive {
	t.Helper()
	a := &Archive{header: header{archiveKind, archiveFormat}, HubID: "eu", TakenAt: takenAt}
	for _, manifest := range manifests {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{"+manifest+"}"), &o.Object); err != nil {
			t.Fatal(err)
		}
		o.SetAPIVersion("fleet.windlass.dev/v1alpha1")
		if o.GetKind() == "Secret" {
			o.SetAPIVersion("v1")
		}
		if o.GetNamespace() == "" {
			o.SetNamespace("fleet")
		}
		a.add(o)
	}
	return a
}

func encoded(t *testing.T, a *Archive) string {
	t.Helper()
	var b bytes.Buffer
	if err := a.Encode(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got the error %v, want %q", err, want)
	}
}

func TestOnlyAWholeBackupOfAKnownReleaseIsRead(t *testing.T) {
	with := func(manifest string) string { return encoded(t, archiveOf(t, manifest)) }
	valid := with("kind: RolloutPolicy, metadata: {name: prod}, spec: {paused: false, canaries: {soakDuration: 1h}}")
	for name, tt := range map[string]struct{ file, want string }{
		"valid":         {valid, ""},
		"empty":         {"", "it is empty"},
		"truncated":     {valid[:len(valid)-3], "it is truncated"},
		"appended":      {valid + valid, "continues after the end"},
		"YAML":          {"apiVersion: v1\nkind: List\n", "not a backup of a Windlass hub"},
		"other JSON":    {`{"kind":"List","items":[]}`, "not a backup of a Windlass hub"},
		"newer format":  {`{"kind":"WindlassBackup","format":2,"items":7}`, "it has format 2"},
		"without an ID": {strings.Replace(valid, `"eu"`, `""`, 1), "it is damaged"},
		"null item":     {strings.Replace(valid, `"items": [`, `"items": [null,`, 1), "it is damaged"},
		"newer kind":    {with("kind: Wave, metadata: {name: a}"), "Wave fleet/a in the backup: unknown kind"},
		"newer field":   {with("kind: RolloutPolicy, metadata: {name: a}, spec: {waves: [{name: b, never: true}]}"), "field spec.waves[0].never"},
		"newer status":  {with("kind: VersionCatalog, metadata: {name: a}, status: {recalled: [v1]}"), "field status.recalled"},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := DecodeBackup(strings.NewReader(tt.file))
			if err == nil {
				_, err = a.namespaces()
			}
			wantError(t, err, tt.want)
		})
	}
}

func TestTheFileIsPrivateAndReplacesOnlyItsPredecessor(t *testing.T) {
	a, earlier, other := archiveOf(t, "kind: Secret, metadata: {name: a}"), archiveOf(t), archiveOf(t)
	other.HubID = "us"
	for name, tt := range map[string]struct {
		existing  *string
		overwrite bool
		want      string
	}{
		"new":                      {},
		"empty":                    {existing: new("")},
		"earlier backup":           {existing: new(encoded(t, earlier)), want: "replace it with --overwrite"},
		"earlier backup, replaced": {existing: new(encoded(t, earlier)), overwrite: true},
		"backup of another hub":    {existing: new(encoded(t, other)), overwrite: true, want: `of the hub "us"`},
		"another file":             {existing: new("kind: Config"), overwrite: true, want: "exists, and is not replaced"},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "hub.json")
			if tt.existing != nil {
				if err := os.WriteFile(path, []byte(*tt.existing), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			wantError(t, a.WriteFile(path, tt.overwrite), tt.want)
			want := encoded(t, a)
			if tt.want != "" {
				want = *tt.existing
			} else if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("got %v and %v, want the mode 0600", info, err)
			}
			got, _ := os.ReadFile(path)
			files, _ := os.ReadDir(filepath.Dir(path))
			if diff := cmp.Diff(want, string(got)); diff != "" || len(files) != 1 {
				t.Errorf("the folder has %v (-want +got):\n%s", files, diff)
			}
		})
	}
	wantError(t, a.WriteFile(t.TempDir(), true), "not a regular file")
	wantError(t, a.WriteFile(filepath.Join(t.TempDir(), "missing", "hub.json"), false), "creating a file in")
}

func TestEachSecretThatTheHubReadsIsSaved(t *testing.T) {
	var got []string
	for _, ref := range secretsOf(archiveOf(t,
		"kind: ManagementCluster, metadata: {name: eu}, spec: {kubeconfigSecretRef: {name: kubeconfig}}",
		"kind: ClusterRepository, metadata: {name: a}, spec: {secretRef: {name: git}}",
		"kind: VersionCatalog, metadata: {name: a}, spec: {secretRef: {name: mirror}}",
		"kind: Check, metadata: {name: a}, spec: {prometheus: {secretRef: {name: metrics}}}",
		"kind: Check, metadata: {name: b, namespace: shop}, spec: {webhook: {secretRef: {name: tickets}}}",
	).Items) {
		got = append(got, ref.key.String())
	}
	want := []string{
		"fleet/kubeconfig", "fleet/eu-renewed-token", "fleet/eu-hash-key", "fleet/windlass-messages", "fleet/git", "fleet/mirror", "fleet/metrics",
		"shop/tickets", "shop/windlass-messages",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
