// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog_test

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// TestMain sets the proxy, which net/http reads once and does not use for loopback addresses.
func TestMain(m *testing.M) {
	proxy := httptest.NewServer(channels("v1.34.5+k3s1"))
	defer proxy.Close()
	for name, value := range map[string]string{"HTTP_PROXY": proxy.URL, "NO_PROXY": "localhost"} {
		if err := os.Setenv(name, value); err != nil {
			panic(err)
		}
	}
	m.Run()
}

func TestTheProxyOfTheEnvironmentIsUsed(t *testing.T) {
	newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "http://mirror.invalid/channels"}).want(nil, "v1.34.5+k3s1@1 Available")
}

func (s *source) withSecret(namespace string, keys map[string]string) *source {
	secret := &corev1.Secret{Namespace: namespace, Name: "mirror", Data: map[string][]byte{}}
	for key, value := range keys {
		secret.Data[key] = []byte(value)
	}
	s.Live = fakeapi.Hub(s.t, secret).Build()
	return s
}

func mirrored(t *testing.T, endOfLife string) *source {
	t.Helper()
	return newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, SecretRef: &fleetv1.SecretRef{Name: "mirror"}, EndOfLifeURL: endOfLife})
}

func TestSecretRef(t *testing.T) {
	content := channels("v1.34.2+k3s1")
	content["/moved"], content["/eol"] = "302 /channels", `{"result": {"releases": [{"name": "1.34", "eolFrom": "2026-10-27"}]}}`
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer private" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		content.ServeHTTP(w, r)
	}))
	defer server.Close()
	ca, eol := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})), server.URL+"/eol"
	for name, c := range map[string]struct{ namespace, key, value, endOfLife, want string }{
		"a token and a CA":      {"fleet", "", "", "", "v1.34.2+k3s1@1 Available"},
		"a redirect":            {"fleet", "url", server.URL + "/moved", "", "v1.34.2+k3s1@1 Available"},
		"no token":              {"fleet", "token", "", "", "status 401"},
		"no CA":                 {"fleet", "ca.crt", "", "", "is not trusted"},
		"no URL":                {"fleet", "url", "", "", "in Secret mirror: the key url must hold"},
		"a query":               {"fleet", "url", server.URL + "?private", "", "must have no query"},
		"http":                  {"fleet", "url", "http://" + server.Listener.Addr().String(), "", "would send the credential in clear text"},
		"another namespace":     {"bank", "", "", "", `reading Secret fleet/mirror: secrets "mirror" not found`},
		"a listed endOfLifeURL": {"fleet", "endOfLifeURL", eol, eol, "v1.34.2+k3s1@1 Available"},
		"another endOfLifeURL":  {"fleet", "", "", eol, "reading endOfLifeURL: the certificate of the server is not trusted"},
	} {
		keys := map[string]string{"url": server.URL + "/channels", "token": "private\n", "ca.crt": ca}
		keys[c.key] = c.value
		s := mirrored(t, c.endOfLife).withSecret(c.namespace, keys)
		s.Outbound.Insecure = true
		if got := s.read(t.Context(), nil); !strings.Contains(got, c.want) || strings.Contains(got, "private") {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestARedirectToAnotherServerDropsTheHeaders(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(fmt.Sprint(r.Header), "private") {
			t.Errorf("the request has the headers %v", r.Header)
		}
		channels("v1.34.2+k3s1").ServeHTTP(w, r)
	}))
	defer other.Close()
	mirror := httptest.NewServer(pages{"/private": "302 " + other.URL + "/channels"})
	defer mirror.Close()
	mirrored(t, "").withSecret("fleet", map[string]string{"url": mirror.URL + "/private", "headers": "X-Scope-OrgID: private"}).
		want(nil, "v1.34.2+k3s1@1 Available")
}
