// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"fmt"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// The author of a ClusterRepository chooses both its URL and its Secret, but may not read or edit Secrets. The Secret must therefore name
// its server itself. For SSH, its known_hosts does that. For HTTPS it needs an annotation, whatever its keys: a server would get a
// password, a token, that of a GitHub App, or the passphrase of an SSH key, whose key is also named password.

// Credentials returns the data of a Secret if the hub may use it for a URL.
func Credentials(secret *corev1.Secret, address string) (map[string][]byte, error) {
	if secret.Labels[fleetv1.CredentialLabel] != "true" {
		return nil, &git.RefusedError{Message: fmt.Sprintf("the Secret is not labeled as a credential for the hub; run kubectl label secret -n %s %s %s=true",
			secret.Namespace, secret.Name, fleetv1.CredentialLabel)}
	}
	u, err := url.Parse(address)
	if err != nil {
		return nil, &git.RefusedError{Message: "spec.url is not a valid URL"}
	}
	switch bound := secret.Annotations[fleetv1.GitServerAnnotation]; {
	case u.Scheme == "ssh":
	case bound == "":
		return nil, &git.RefusedError{Message: fmt.Sprintf("the Secret does not name its server; if its credential belongs to %s, run "+
			"kubectl annotate secret -n %s %s %s=%[1]s", u.Host, secret.Namespace, secret.Name, fleetv1.GitServerAnnotation)}
	case !sameServer(bound, u.Host):
		return nil, &git.RefusedError{Message: fmt.Sprintf("spec.url has the server %s, but Secret %s is only for %.253q; correct spec.url, or the "+
			"Secret's annotation %s, which has a form such as git.example.com:8443", u.Host, secret.Name, bound, fleetv1.GitServerAnnotation)}
	}
	return secret.Data, nil
}

// sameServer compares two hosts, which may have a port. Only the case of ASCII letters is ignored, since others can name another host.
func sameServer(a, b string) bool {
	a, b = strings.TrimSuffix(a, ":443"), strings.TrimSuffix(b, ":443")
	return len(a) == len(b) && strings.EqualFold(a, b)
}
