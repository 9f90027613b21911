// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

func TestACredentialIsUsedOnlyForItsServer(t *testing.T) {
	const server, other = "git.example.com", "but Secret git is only for"
	for name, tc := range map[string]struct{ bound, url, wantErr string }{
		"its server":          {server, "https://git.example.com/a/b.git", ""},
		"another spelling":    {server, "https://bot@Git.Example.com:443/a.git", ""},
		"a port":              {server + ":8443", "https://git.example.com:8443/a.git", ""},
		"SSH has known_hosts": {"", "ssh://git@git.example.com/a.git", ""},
		"no annotation":       {"", "https://git.example.com/a.git", "kubectl annotate secret -n fleet git fleet.windlass.dev/git-server=git.example.com"},
		"another server":      {server, "https://other.example.com/a.git", other},
		"another port":        {server, "https://git.example.com:8443/a.git", other},
		"a longer name":       {server, "https://git.example.com.example.org/a.git", other},
		"a subdomain":         {server, "https://pages.git.example.com/a.git", other},
		"its name as a user":  {server, "https://git.example.com@example.org/a.git", other},
		"its name in a path":  {server, "https://example.org/git.example.com", other},
		"a similar letter":    {"scm.example.com", "https://\u017fcm.example.com/a.git", other},
	} {
		t.Run(name, func(t *testing.T) {
			secret := &corev1.Secret{
				Namespace: "fleet", Name: "git", Labels: map[string]string{fleetv1.CredentialLabel: "true"},
				Annotations: map[string]string{fleetv1.GitServerAnnotation: tc.bound},
				Data:        map[string][]byte{"password": []byte("private")},
			}
			data, err := commit.Credentials(secret, tc.url)
			if isUsed := len(data) > 0; isUsed != (tc.wantErr == "") || !strings.Contains(fmt.Sprint(err), tc.wantErr) {
				t.Errorf("got %d keys and the error %v, want %q", len(data), err, tc.wantErr)
			}
		})
	}
}
