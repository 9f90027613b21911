// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound_test

import (
	"encoding/pem"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"runtime"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/test/hostile"
)

func TestLocalAddressesAreRefused(t *testing.T) {
	var r outbound.Rules
	for _, address := range []string{
		"127.0.0.1", "127.9.9.9", "0.0.0.0", "169.254.169.254", "169.254.1.1", "224.0.0.1", "255.255.255.255", "168.63.129.16",
		"100.100.100.200", "::", "::1", "::127.0.0.1", "::ffff:127.0.0.1", "::ffff:169.254.169.254", "fe80::1%eth0", "ff02::1",
		"fd00:ec2::254", "fd20:ce::254", "64:ff9b::127.0.0.1", "64:ff9b::169.254.169.254",
	} {
		if err := r.Check(netip.MustParseAddr(address)); err == nil || !strings.Contains(err.Error(), "--allow-member-addresses=") {
			t.Errorf("%s: %v", address, err)
		}
	}
	for _, address := range []string{"10.0.0.7", "192.168.1.1", "172.16.0.1", "100.64.0.1", "203.0.113.9", "2001:db8::1", "fd00::1"} {
		if err := r.Check(netip.MustParseAddr(address)); err != nil {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestAFlagAllowsLocalAddresses(t *testing.T) {
	rules := func(value string) (r outbound.Rules, err error) {
		f := flag.NewFlagSet("", flag.ContinueOnError)
		f.SetOutput(io.Discard)
		r.AddFlags(f)
		return r, f.Parse([]string{"--allow-member-addresses=" + value})
	}
	r, err := rules("127.0.0.0/8, fe80::/10")
	if err != nil {
		t.Fatal(err)
	}
	for address, allowed := range map[string]bool{"127.0.0.1": true, "::ffff:127.0.0.1": true, "fe80::1": true, "169.254.169.254": false} {
		if err := r.Check(netip.MustParseAddr(address)); (err == nil) != allowed {
			t.Errorf("%s: %v", address, err)
		}
	}
	if _, err := rules("127.0.0.1"); err == nil || !strings.Contains(err.Error(), `"127.0.0.1" must be a network, for example 127.0.0.0/8`) {
		t.Errorf("an address alone: %v", err)
	}
}

// loopback allows the addresses of this package's test servers.
var loopback = outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}

// kubeconfig leads to a server with TLS.
func kubeconfig(t *testing.T, s *httptest.Server, change func(*clientcmdapi.Cluster)) []byte {
	t.Helper()
	c := &clientcmdapi.Cluster{Server: s.URL}
	if s.Certificate() != nil {
		c.CertificateAuthorityData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})
	}
	change(c)
	text, err := clientcmd.Write(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"eu": c},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"admin": {Token: "s3cr3t"}},
		Contexts:       map[string]*clientcmdapi.Context{"eu": {Cluster: "eu", AuthInfo: "admin"}},
		CurrentContext: "eu",
	})
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func serve(t *testing.T, answer http.HandlerFunc) *httptest.Server {
	t.Helper()
	s := httptest.NewTLSServer(answer)
	t.Cleanup(s.Close)
	t.Cleanup(func() { _ = s.Config.Close() })
	return s
}

func same(*clientcmdapi.Cluster) {}

func TestAKubeconfigIsRefusedByItsFields(t *testing.T) {
	s := serve(t, hostile.Service)
	for name, c := range map[string]struct {
		change func(*clientcmdapi.Cluster)
		says   string
	}{
		"loopback": {same, "server " + s.URL + ": it resolves to 127.0.0.1"},
		"metadata": {func(c *clientcmdapi.Cluster) { c.Server = "https://169.254.169.254" }, "server https://169.254.169.254: it resolves to"},
		"http": {
			func(c *clientcmdapi.Cluster) { c.Server = "http://me:s3cr3t@mgmt:80/x" },
			"server http://mgmt:80 sends the token in clear text; use https, or allow it with the flag --allow-insecure-members",
		},
		"no check of the certificate": {
			func(c *clientcmdapi.Cluster) {
				c.Server, c.CertificateAuthorityData, c.InsecureSkipTLSVerify = "https://mgmt", nil, true
			}, "--allow-insecure-members",
		},
		"a proxy on this machine": {
			func(c *clientcmdapi.Cluster) { c.Server, c.ProxyURL = "https://mgmt", "http://me:s3cr3t@[::1]:3128" },
			"proxy-url http://[::1]:3128: it resolves to ::1",
		},
		"a proxy that is none": {
			func(c *clientcmdapi.Cluster) { c.Server, c.ProxyURL = "https://mgmt", "http://me:s3cr3t@proxy:port" },
			"proxy-url must be a URL",
		},
		"no server": {func(c *clientcmdapi.Cluster) { c.Server = "mgmt:6443" }, "server must be a URL, for example https://"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := outbound.Rules{}.Config(kubeconfig(t, s, c.change))
			if err == nil || !strings.Contains(err.Error(), c.says) || strings.Contains(err.Error(), "s3cr3t") {
				t.Errorf("it gave %v, want %q in it and no password", err, c.says)
			}
		})
	}
	insecure := outbound.Rules{Allow: loopback.Allow, Insecure: true}
	for _, server := range []string{"http://mgmt", s.URL} {
		if _, err := insecure.Config(kubeconfig(t, s, func(c *clientcmdapi.Cluster) { c.Server = server })); err != nil {
			t.Errorf("%s, allowed: %v", server, err)
		}
	}
}

// tryList reads a list, as every part of the hub would.
func tryList(t *testing.T, r outbound.Rules, kubeconfig []byte) error {
	t.Helper()
	cfg, err := r.Config(kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	c, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	return err
}

func TestResolvedAddressOfANameIsChecked(t *testing.T) {
	s := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("it was asked") })
	_, port, _ := net.SplitHostPort(s.Listener.Addr().String())
	for name, change := range map[string]func(*clientcmdapi.Cluster){
		"server":    func(c *clientcmdapi.Cluster) { c.Server = "https://localhost:" + port },
		"proxy-url": func(c *clientcmdapi.Cluster) { c.Server, c.ProxyURL = "https://mgmt", "http://localhost:"+port },
	} {
		err := tryList(t, outbound.Rules{}, kubeconfig(t, s, change))
		if err == nil || !strings.Contains(err.Error(), "a loopback, link-local or metadata address") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyTheMessageOfAStatusIsShown(t *testing.T) {
	s := serve(t, hostile.Service)
	for path, says := range map[string]string{
		"/text":  "it returned 200 with content that is not from a Kubernetes API",
		"/json":  "it returned 200 with content that is not from a Kubernetes API",
		"/error": `("content that is not from a Kubernetes API")`,
	} {
		err := tryList(t, loopback, kubeconfig(t, s, func(c *clientcmdapi.Cluster) { c.Server += path }))
		if err == nil || !strings.Contains(err.Error(), says) || strings.Contains(err.Error(), hostile.Secret) {
			t.Errorf("%s gave %v", path, err)
		}
	}
	s = serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Forbidden","code":403,"message":"not you"}`)
	})
	if err := tryList(t, loopback, kubeconfig(t, s, same)); err == nil || err.Error() != "not you" {
		t.Errorf("a Status gave %v", err)
	}
}

func TestAClosedPortLooksLikeAnOpenOne(t *testing.T) {
	open := httptest.NewServer(http.HandlerFunc(hostile.Service)) // it speaks no TLS
	t.Cleanup(open.Close)
	closed := httptest.NewServer(nil)
	closed.Close()
	texts := map[string]bool{}
	for _, s := range []*httptest.Server{open, closed} {
		for _, through := range []func(*clientcmdapi.Cluster){
			func(c *clientcmdapi.Cluster) { c.Server = "https" + strings.TrimPrefix(s.URL, "http") },
			func(c *clientcmdapi.Cluster) { c.Server, c.ProxyURL = "https://mgmt", s.URL },
		} {
			err := tryList(t, loopback, kubeconfig(t, s, through))
			_, text, _ := strings.Cut(fmt.Sprint(err), `": `)
			texts[text] = true
			if outbound.Cause(err) == "" {
				t.Errorf("the log has no cause for %v", err)
			}
		}
	}
	if len(texts) != 1 {
		t.Errorf("they can be told apart: %v", texts)
	}
}

func TestNoRedirectIsFollowed(t *testing.T) {
	elsewhere := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the redirect was followed") })
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, elsewhere.URL, http.StatusTemporaryRedirect)
	})
	if err := tryList(t, loopback, kubeconfig(t, s, same)); err == nil || !strings.Contains(err.Error(), "the redirect 307, which is not followed") {
		t.Errorf("it gave %v", err)
	}
}

func TestOversizedResponseFailsOnlyItsRequest(t *testing.T) {
	for name, c := range map[string]struct {
		answer http.HandlerFunc
		says   string
	}{
		"gzip": {hostile.Bomb, "it returned 200 with content that is not from a Kubernetes API"},
		"many values": {func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"kind":"NodeList","apiVersion":"v1","items":[{}`+strings.Repeat(",{}", 2_000_000)+"]}")
		}, "the response exceeds the limit of 1000000 objects and lists"},
		"one that never ends": {hostile.Endless, "the response exceeds the limit of 64 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			err := tryList(t, loopback, kubeconfig(t, serve(t, c.answer), same))
			runtime.ReadMemStats(&after)
			if err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("it gave %v", err)
			}
			if took := (after.TotalAlloc - before.TotalAlloc) >> 20; took > 512 {
				t.Errorf("it took %d MiB", took)
			}
		})
	}
}

func TestALargeEventEndsItsWatch(t *testing.T) {
	cfg, err := loopback.Config(kubeconfig(t, serve(t, hostile.Endless), same))
	if err != nil {
		t.Fatal(err)
	}
	c, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	w, err := c.CoreV1().Nodes().Watch(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	for e := range w.ResultChan() {
		if text := fmt.Sprint(e.Object); !strings.Contains(text, "a watch event exceeds the limit of 4 MiB") {
			t.Errorf("it gave %s", text)
		}
	}
}

func TestListsAreReadInPages(t *testing.T) {
	asked := ""
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		asked = r.URL.RawQuery
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"kind":"NodeList","apiVersion":"v1"}`)
	})
	cfg, err := loopback.Config(kubeconfig(t, s, same))
	if err != nil {
		t.Fatal(err)
	}
	c, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{Limit: 500, ResourceVersion: "0"}); err != nil || asked != "limit=500" {
		t.Errorf("it was asked for %q, %v", asked, err)
	}
}
