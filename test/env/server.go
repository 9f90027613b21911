// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// FieldOwner is the manager of the fields that this package, and tests through Server.Client, write.
const FieldOwner = "windlass-test"

// Server is one real kube-apiserver.
type Server struct {
	// Name identifies the server in the environment, and names its log in World.Dir.
	Name string
	// Config has administrator credentials and no rate limit. Copy it before modifying it.
	Config *rest.Config
	// Client is an uncached administrator client with strict field validation.
	Client client.Client

	http    *http.Client
	command []string
	log     string
	audit   string // file with the requests of the users in testdata/audit.yaml

	mu      sync.Mutex
	process *process
}

// APIServer starts an API server without CRDs. Its name must be unique in the environment.
func (w *World) APIServer(ctx context.Context, name string, schemes ...func(*runtime.Scheme) error) (*Server, error) {
	dir := filepath.Join(w.dir, name)
	if err := os.Mkdir(dir, 0o755); err != nil {
		return nil, fmt.Errorf("starting API server %s: %w", name, err)
	}
	token := newToken()
	tokens := filepath.Join(dir, "tokens.csv")
	if err := os.WriteFile(tokens, []byte(token+",windlass-test,windlass-test,system:masters\n"), 0o600); err != nil {
		return nil, err
	}
	s := &Server{Name: name, log: filepath.Join(w.dir, name+".log"), audit: filepath.Join(dir, "audit.log")}
	err := onFreePorts(1, func(ports []int) error {
		s.command = append(w.apiServerCommand(name, dir, tokens, ports[0]), "--audit-log-path="+s.audit)
		s.Config = &rest.Config{
			Host: fmt.Sprintf("https://127.0.0.1:%d", ports[0]), BearerToken: token, QPS: -1,
			CAData: w.cert.PEM,
		}
		if err := s.connect(schemes); err != nil {
			return err
		}
		return s.Restart(ctx)
	})
	if err != nil {
		return nil, fmt.Errorf("starting API server %s: %w", name, err)
	}
	w.onClose(func() error { s.Stop(); return nil })
	return s, nil
}

func (w *World) apiServerCommand(name, dir, tokens string, port int) []string {
	return []string{
		filepath.Join(w.binaries, "kube-apiserver"),
		"--etcd-servers=" + w.etcd, "--etcd-prefix=/" + name,
		"--bind-address=127.0.0.1", fmt.Sprintf("--secure-port=%d", port), "--cert-dir=" + dir,
		"--tls-cert-file=" + w.cert.certFile, "--tls-private-key-file=" + w.cert.keyFile,
		"--service-account-issuer=https://127.0.0.1",
		"--service-account-key-file=" + w.cert.keyFile, "--service-account-signing-key-file=" + w.cert.keyFile,
		"--service-cluster-ip-range=10.0.0.0/24", "--endpoint-reconciler-type=none",
		"--token-auth-file=" + tokens, "--authorization-mode=RBAC",
		"--audit-policy-file=" + filepath.Join(w.root, "test", "env", "testdata", "audit.yaml"),
		// Pods never run here, and no controller creates default ServiceAccounts.
		"--disable-admission-plugins=ServiceAccount",
		"--runtime-config=" + deprecatedAPI(name),
		// The server has a single tenant, so requests need no fair queuing.
		"--enable-priority-and-fairness=false",
		// The watch caches of built-in kinds and the metrics of etcd take two thirds of an idle server's CPU time.
		"--watch-cache-sizes=" + uncachedResources(), "--etcd-count-metric-poll-period=0", "--etcd-db-metric-poll-interval=0",
	}
}

// deprecatedAPI returns the API that the check for removed APIs needs in a workload cluster with its own API server, whose name has
// dots. An older Kubernetes does not start with an API that it does not know.
func deprecatedAPI(server string) string {
	if !strings.Contains(server, ".") || os.Getenv(VersionVariable) != "" {
		return ""
	}
	return "resource.k8s.io/v1beta1=true"
}

// uncachedResources turns off the watch cache of each built-in kind. Custom resources keep theirs.
func uncachedResources() string {
	all := sets.New[string]()
	for kind := range scheme.Scheme.AllKnownTypes() {
		if scheme.Scheme.Recognizes(kind.GroupVersion().WithKind(kind.Kind + "List")) {
			resource, _ := meta.UnsafeGuessKindToResource(kind)
			all.Insert(resource.GroupResource().String() + "#0")
		}
	}
	return strings.Join(sets.List(all), ",")
}

func (s *Server) connect(schemes []func(*runtime.Scheme) error) error {
	known := runtime.NewScheme()
	always := []func(*runtime.Scheme) error{scheme.AddToScheme, apiextensionsv1.AddToScheme}
	for _, add := range append(always, schemes...) {
		if err := add(known); err != nil {
			return err
		}
	}
	var err error
	if s.http, err = rest.HTTPClientFor(s.Config); err != nil {
		return err
	}
	s.Client, err = client.New(s.Config, client.Options{
		Scheme: known, HTTPClient: s.http, FieldOwner: FieldOwner, FieldValidation: metav1.FieldValidationStrict,
	})
	return err
}

// Stop kills the server to simulate a crash. Its objects remain in etcd for Restart.
func (s *Server) Stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process != nil {
		s.process.kill()
		s.process = nil
	}
}

// Restart starts a stopped server again, at the same address with the same objects, and waits until it is ready.
func (s *Server) Restart(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process != nil {
		return fmt.Errorf("API server %s is running", s.Name)
	}
	p, err := start(s.Name, s.log, s.command...)
	if err != nil {
		return err
	}
	err = p.waitFor(ctx, s.http, s.Config.Host+"/readyz")
	if err != nil {
		p.kill()
		return err
	}
	s.process = p
	return nil
}

// Requests returns the audit events of a user, who must be listed in testdata/audit.yaml.
func (s *Server) Requests(user string) ([]auditv1.Event, error) {
	text, err := os.ReadFile(s.audit)
	if err != nil {
		return nil, err
	}
	var all []auditv1.Event
	lines := bytes.Split(text, []byte("\n"))
	for _, line := range lines[:len(lines)-1] { // the last one is empty, or is being written
		var e auditv1.Event
		if err := json.Unmarshal(line, &e); err != nil {
			return nil, fmt.Errorf("%s: %w", s.audit, err)
		}
		if e.User.Username == user {
			all = append(all, e)
		}
	}
	return all, nil
}

// Freeze suspends the server's process. Connections stay open, but requests get no response.
func (s *Server) Freeze() error { return s.signal(syscall.SIGSTOP) }

// Thaw resumes the server after Freeze.
func (s *Server) Thaw() error { return s.signal(syscall.SIGCONT) }

func (s *Server) signal(sig syscall.Signal) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process == nil {
		return fmt.Errorf("API server %s is not running", s.Name)
	}
	return s.process.signal(sig)
}

// Kubeconfig returns a self-contained kubeconfig with administrator credentials.
func (s *Server) Kubeconfig() []byte {
	c := clientcmdapi.NewConfig()
	c.Clusters[s.Name] = &clientcmdapi.Cluster{
		Server: s.Config.Host, CertificateAuthorityData: s.Config.CAData,
	}
	c.AuthInfos[s.Name] = &clientcmdapi.AuthInfo{Token: s.Config.BearerToken}
	c.Contexts[s.Name] = &clientcmdapi.Context{Cluster: s.Name, AuthInfo: s.Name}
	c.CurrentContext = s.Name
	out, err := clientcmd.Write(*c)
	if err != nil {
		return nil // This config can always be serialized.
	}
	return out
}
