// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

var (
	errNoKubeconfig = errors.New("it is not a kubeconfig") // a parser's error may contain credentials
	errPlugin       = errors.New("exec and auth-provider plugins are not allowed; use a token or a client certificate inside the " +
		"kubeconfig")
	errFile = errors.New("file references are not allowed; use certificate-authority-data, client-certificate-data, client-key-data, token")
)

// Config parses an untrusted kubeconfig, and returns a configuration that enforces the rules and the response limits.
// Plugins and file references are rejected, because they would run binaries and read files on this host.
func (r Rules) Config(kubeconfig []byte) (*rest.Config, error) {
	raw, err := clientcmd.Load(kubeconfig)
	if err != nil || len(raw.Clusters) == 0 {
		return nil, errNoKubeconfig
	}
	if err := r.checkFields(raw); err != nil { // before any file in it is opened
		return nil, err
	}
	cfg, err := clientcmd.NewDefaultClientConfig(*raw, &clientcmd.ConfigOverrides{}).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("the kubeconfig cannot be used: %w", err)
	}
	cfg.Dial, cfg.DisableCompression = r.Dial, true
	cfg.ContentType = runtime.ContentTypeJSON // the response limits assume JSON
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return limitedTransport{next} })
	if r.Management != nil {
		inheritProxy(cfg, r.Management)
	}
	return cfg, nil
}

// checkFields checks every cluster and user, even those that no context uses.
func (r Rules) checkFields(raw *clientcmdapi.Config) error {
	for _, user := range raw.AuthInfos {
		switch {
		case user.Exec != nil, user.AuthProvider != nil:
			return errPlugin
		case user.TokenFile != "", user.ClientCertificate != "", user.ClientKey != "":
			return errFile
		}
	}
	for _, name := range slices.Sorted(maps.Keys(raw.Clusters)) {
		if err := r.checkCluster(raw.Clusters[name]); err != nil {
			return fmt.Errorf("cluster %q: %w", name, err)
		}
	}
	return nil
}

func (r Rules) checkCluster(c *clientcmdapi.Cluster) error {
	if c.CertificateAuthority != "" {
		return errFile
	}
	if c.InsecureSkipTLSVerify && !r.Insecure {
		return fmt.Errorf("insecure-skip-tls-verify: true sends the token to an unverified server; use certificate-authority-data, or "+
			"allow it with the flag --%s", insecureFlag)
	}
	server, err := r.checkURL("server", c.Server)
	if err != nil {
		return err
	}
	if server.Scheme != "https" && !r.Insecure {
		return fmt.Errorf("server %s://%s sends the token in clear text; use https, or allow it with the flag --%s",
			server.Scheme, server.Host, insecureFlag)
	}
	if c.ProxyURL == "" {
		return nil
	}
	// A proxy may be http: the connection through it to the server has TLS.
	_, err = r.checkURL("proxy-url", c.ProxyURL)
	return err
}

// checkURL validates a URL and its IP address, if it has one. Host names are checked by Dial. Errors omit the parts that
// may contain a password.
func (r Rules) checkURL(field, text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme == "" || u.Host == "" {
		return nil, fmt.Errorf("%s must be a URL, for example https://mgmt.example.com:6443", field)
	}
	if err := r.CheckHost(u.Hostname()); err != nil {
		return nil, fmt.Errorf("%s %s://%s: %w", field, u.Scheme, u.Host, err)
	}
	return u, nil
}
