// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

// earlierHidden returns the text with which earlier releases hid a value.
func earlierHidden(value string) string {
	return fmt.Sprintf("(hidden %.4x)", sha256.Sum256([]byte(value)))
}

func TestOnlyCredentialsAndUnprintableValuesAreHidden(t *testing.T) {
	type leaf struct{ field, value string }
	for want, leaves := range map[string][]leaf{
		"": {
			{"template", "/dc/vm/Vorlagen (Büro)/a"},
			{"image.url", "http://[fd00::1]:8080/a%20b.img"},
			{"image.url", "https://example.com/a?format=qcow2"},
			{"image", "registry.example.com/node:1.33@sha256:0a1b"},
			{"image", "docker://node@sha256:0a1b"},
			{"image", "node:1.33@sha256:0a1b"},
			{"image", "Ubuntu, Bob's build #2"},
			{"image.checksum", strings.Repeat("0a", 32)},
			{"sshKeyName", "ops"},
			{"secretRef.name", "ops"},
			{"sshKey.name", "ops"},
			{"keyboard", "de"},
			{"image", "https://example.com/a@2.img"},
			{"image", strings.Repeat("ü", 253)},
		},
		"named like a credential": {
			{"password", "a"},
			{"admin.rootPassword", "a"},
			{"api_token", "a"},
			{"clientSecret", "a"},
			{"sshAuthorizedKeys[0]", "a"},
			{"credentials.user", "a"},
			{"userData", "a"},
			{"passwordHash", "a"},
		},
		"URL with user information": {{"image.url", "https://bob:pw@example.com/a"}, {"image", "bob:pw@example.com/a@sha256:0a"}, {"url", "ftp://t0ken@[::1]/a"}},
		"may have a signature or a credential": {
			{"url", "https://example.com/a?sv=1&sig=b"},
			{"url", "https://example.com/a?X-Amz-Signature=b"},
			{"url", "https://example.com/a?s=0123456789abcdef0"},
			{"args", "join --token a"},
			{"config", `{"password": "a"}`},
			{"data", "eyJhbGciOiJub25l.eyJzdWIiOiJhIn0.c"},
		},
		"not printable": {{"image", "a\nb"}, {"image", "a\u202eb"}, {"image", "a\xffb"}},
		"too long":      {{"image", strings.Repeat("a", 254)}},
	} {
		for _, l := range leaves {
			shown, got := nodeimage.Shown(l.field, l.value), ""
			if shown != l.value {
				_, got, _ = strings.Cut(strings.TrimSuffix(shown, ")"), ": ")
			}
			if diff := cmp.Diff(want, got); diff != "" || nodeimage.IsHidden(shown) != (want != "") {
				t.Errorf("%s: %q is shown as %q; the reason (-want +got):\n%s", l.field, l.value, shown, diff)
			}
		}
	}
}

func TestAValueIsTheSameInEachOfItsForms(t *testing.T) {
	forms := func(value string) []string {
		return []string{value, nodeimage.Shown("password", value), earlierHidden(value)}
	}
	for _, a := range forms("a") {
		for i := range forms("a") {
			if same, other := forms("a")[i], forms("b")[i]; !nodeimage.Same(a, same) || nodeimage.Same(a, other) {
				t.Errorf("want %q to be the same as %q, and not as %q", a, same, other)
			}
		}
	}
}

func TestNoFastHashRevealsACredential(t *testing.T) {
	source := func(password string) string {
		o := template(t, "VSphereMachine", "{template: a, numCPUs: 2, password: "+password+"}")
		return nodeimage.Source(nodeimage.NodeGroup{Template: object(o)}).Settings
	}
	if diff := cmp.Diff(source("one"), source("two")); diff != "" {
		t.Errorf("the settings depend on a password:\n%s", diff)
	}
	if shown := nodeimage.Shown("password", "one"); strings.Contains(shown, strings.TrimSuffix(earlierHidden("one"), ")")) {
		t.Errorf("%s has the SHA-256 of the value", shown)
	}
}

func TestAHiddenFieldIsSetOnceAndCanBeRestored(t *testing.T) {
	set := func(value string) images { return images{{Field: "password", Value: value}} }
	copied, err := copyOf(template(t, "OtherMachine", "{password: first}"), set("second"))
	if err != nil {
		t.Fatal(err)
	}
	if listed := fmt.Sprint(pool("gpu", copied, set("")).Source.Images); strings.Contains(listed, "first") || strings.Contains(listed, "second") {
		t.Errorf("the inventory has %s", listed)
	}
	for name, tc := range map[string]struct {
		to, want string
		changes  int
		refused  bool
	}{
		"its value":                {to: "second", want: "second"},
		"its value, hidden":        {to: nodeimage.Shown("password", "second"), want: "second"},
		"another value":            {to: "third", want: "third", changes: 1},
		"the previous one, hidden": {to: nodeimage.Shown("password", "first"), want: "first", changes: 1},
		"an unknown one, hidden":   {to: nodeimage.Shown("password", "third"), refused: true},
		"an earlier release's":     {to: earlierHidden("a (b)"), refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			changes, err := nodeimage.Changes(set(tc.to), []nodeimage.Group{pool("gpu", copied, set(""))})
			if (err != nil) != tc.refused {
				t.Fatalf("error: %v", err)
			}
			if tc.refused {
				return
			}
			got, _ := copyOf(copied, set(tc.to))
			want := template(t, "OtherMachine", "{password: "+tc.want+"}")
			if diff := cmp.Diff(want.Object["spec"], got.Object["spec"]) + cmp.Diff(tc.changes, len(changes)); diff != "" {
				t.Errorf("the copy and the number of changes (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnUpgradeContinuesFromAValueThatAnEarlierReleaseHid(t *testing.T) {
	for _, old := range []string{"Vorlagen (Büro)/a", "https://example.com/a?sig=b"} {
		for shared, wantErr := range map[string]bool{old: false, "another (a)": true} {
			done := pool("a", template(t, "VSphereMachine", "{template: new}"), nil)
			done.Source.Images[0].Earlier = []string{earlierHidden(shared)}
			left := pool("b", template(t, "VSphereMachine", "{template: '"+old+"'}"), nil)
			if _, err := nodeimage.Changes(images{{Value: "new"}}, []nodeimage.Group{done, left}); (err != nil) != wantErr {
				t.Errorf("one pool had %q, and the other has %q: %v", shared, old, err)
			}
		}
	}
}
