// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"github.com/windlass-dev/windlass/engine/capi"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// server is a fake API server of a management cluster. Set its fields before the first request.
type server struct {
	*httptest.Server

	// uid is the UID of kube-system. renewed is the renew time of the provider's Lease, or empty if there is no
	// Lease.
	uid, renewed string
	// lease names the only renewed Lease. If it is empty, all Leases were renewed.
	lease string
	// status is the HTTP status of every response; 0 means a normal response.
	status int
	// withoutAPI means that Cluster API is not served; mute, that lists are never answered.
	withoutAPI, mute bool
	clusters         []string
	// machines is how many each cluster has.
	machines int
	// secrets are the namespaces whose Secrets may be read; "" means all.
	secrets []string
	// gone means that only the load balancer in front of it answers.
	gone atomic.Bool
	// replaced means that a different cluster now has this address.
	replaced atomic.Bool
	// reserved means that nobody may read Leases.
	reserved atomic.Bool
	// token is the only one that is accepted, if there is one. Clients send it only with TLS.
	token atomic.Value
	tls   bool
	// denied lists the permissions that the hub lacks, such as "patch machines.cluster.x-k8s.io", optionally
	// followed by " in <namespace>". reviews counts the access reviews, except those for Secrets.
	denied  atomic.Pointer[[]string]
	reviews atomic.Int32
	// rules returns the rules of a namespace. If it is nil, rules reviews are not served. stalled makes access reviews fail.
	rules   func(namespace string) []authorizationv1.ResourceRule
	stalled atomic.Bool
	// confined makes the server deny the same writes as config/member/writes.yaml. tried counts these writes.
	confined atomic.Bool
	tried    atomic.Int32
	// class is the ClusterClass of each cluster. guarded makes the server answer the probe of config/member/guard.yaml.
	class   string
	guarded atomic.Bool
	// answered counts the responses, excluding watches.
	answered atomic.Int32
	// kubeadm makes the server serve KubeadmControlPlanes.
	kubeadm bool
	// tokens handles requests before the rest of the server, and reports whether it has answered.
	tokens func(http.ResponseWriter, *http.Request) bool
	// leaseLabels are set on every Lease.
	leaseLabels map[string]string
	// changes receives the number of watch events to send for the first cluster.
	changes chan int
	// dial replaces the network.
	dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// deny revokes the given permissions and restores all others.
func (s *server) deny(permissions ...string) { s.denied.Store(&permissions) }

func serve(t *testing.T, change func(*server)) *server {
	t.Helper()
	s := &server{uid: "system-1"}
	if change != nil {
		change(s)
	}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(s.answer))
	life, end := context.WithCancel(context.Background())
	s.Config.BaseContext = func(net.Listener) context.Context { return life }
	if s.tls {
		s.StartTLS()
	} else {
		s.Start()
	}
	t.Cleanup(func() { end(); _ = s.Config.Close(); s.Close() }) // Watches restart until the server is closed.
	return s
}

func (s *server) config() *rest.Config { return &rest.Config{Host: s.URL, Dial: s.dial} }

func (s *server) answer(w http.ResponseWriter, r *http.Request) {
	path, wants := r.URL.Path, r.URL.Query()
	if wants.Get("watch") == "" {
		s.answered.Add(1)
	}
	token, checked := s.token.Load().(string)
	switch {
	case s.tokens != nil && s.tokens(w, r):
	case checked && r.Header.Get("Authorization") != "Bearer "+token:
		reply(w, http.StatusUnauthorized, object{"kind": "Status", "status": "Failure", "code": 401, "reason": "Unauthorized"})
	case s.gone.Load():
		http.Error(w, "no healthy upstream", http.StatusServiceUnavailable)
	case s.status != 0:
		reason := http.StatusText(s.status)
		reply(w, s.status, object{"kind": "Status", "status": "Failure", "code": s.status, "reason": reason})
	case wants.Get("sendInitialEvents") != "":
		reply(w, http.StatusUnprocessableEntity, object{"kind": "Status", "code": 422, "reason": "Invalid"})
	case wants.Get("watch") != "", s.mute && strings.HasPrefix(path, "/apis/cluster.x-k8s.io/v1beta2/"):
		// To reuse a connection, net/http drains a closed body until a timer fires. That waits for the mutex of a pending read, and
		// testing/synctest advances no time while a goroutine waits for a mutex.
		w.Header().Set("Connection", "close")
		w.WriteHeader(http.StatusOK)
		http.NewResponseController(w).Flush() //nolint:errcheck // it is supported
		if strings.HasSuffix(path, "/clusters") {
			s.change(r.Context(), w)
		}
		<-r.Context().Done()
	case path == "/apis/coordination.k8s.io/v1/leases" && s.reserved.Load():
		reply(w, http.StatusForbidden, object{"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden"})
	case r.Method == http.MethodPatch:
		s.patch(w, r)
	case path == "/version":
		reply(w, http.StatusOK, object{"gitVersion": "v1.33.1"})
	case path == "/apis/coordination.k8s.io/v1/leases":
		reply(w, http.StatusOK, object{"kind": "LeaseList", "apiVersion": "coordination.k8s.io/v1", "items": s.leases(wants.Get("fieldSelector"))})
	case path == "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews" && s.rules != nil:
		s.listRules(w, r)
	case path == "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews" && s.stalled.Load():
		reply(w, http.StatusGatewayTimeout, object{"kind": "Status", "status": "Failure", "code": 504, "reason": "Timeout", "message": "timed out"})
	case path == "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews":
		s.review(w, r)
	case path == "/api/v1/namespaces/kube-system":
		uid := s.uid
		if s.replaced.Load() {
			uid = "another"
		}
		reply(w, http.StatusOK, object{
			"kind": "Namespace", "apiVersion": "v1", "metadata": object{"name": "kube-system", "uid": uid},
		})
	case strings.HasPrefix(path, "/apis/cluster.x-k8s.io/v1beta2/"), strings.HasSuffix(path, "/kubeadmcontrolplanes"):
		s.list(w, path[strings.LastIndex(path, "/")+1:])
	default:
		s.discover(w, path)
	}
}

// change sends changes of a cluster until the request ends.
func (s *server) change(ctx context.Context, w http.ResponseWriter) {
	for {
		select {
		case n := <-s.changes:
			for range n {
				_ = json.NewEncoder(w).Encode(object{"type": "MODIFIED", "object": object{
					"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": object{"namespace": "shop", "name": s.clusters[0]},
				}})
			}
			http.NewResponseController(w).Flush() //nolint:errcheck // it is supported
		case <-ctx.Done():
			return
		}
	}
}

type object map[string]any

// patch handles a write, which must be a dry run.
func (s *server) patch(w http.ResponseWriter, r *http.Request) {
	s.tried.Add(1)
	body, _ := io.ReadAll(r.Body)
	probesGuard := strings.Contains(string(body), "windlass.dev/guard-probe")
	switch {
	case r.URL.Query().Get("dryRun") != "All":
		http.Error(w, "no dry run", http.StatusInternalServerError)
	case probesGuard && s.guarded.Load():
		reply(w, http.StatusForbidden, object{
			"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden",
			"message": "ValidatingAdmissionPolicy 'windlass-member-guard' denied request: The guard covers the variables of Clusters, and reverted commits",
		})
	case !probesGuard && s.confined.Load():
		reply(w, http.StatusForbidden, object{
			"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden",
			"message": "ValidatingAdmissionPolicy 'windlass-member-writes' denied request: Windlass may change only annotations",
		})
	default:
		reply(w, http.StatusOK, object{
			"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": object{"namespace": "shop", "name": "eu-1"},
		})
	}
}

func reply(w http.ResponseWriter, code int, body object) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body)
}

func (s *server) leases(selector string) []object {
	if s.renewed == "" || s.lease != "" && selector != "metadata.name="+s.lease {
		return nil
	}
	return []object{{"metadata": object{"name": "l", "namespace": "x", "labels": s.leaseLabels}, "spec": object{"renewTime": s.renewed}}}
}

// decodeRequest reports whether the body of a request is valid, and answers it if not.
func decodeRequest(w http.ResponseWriter, r *http.Request, into runtime.Object) bool {
	body, err := io.ReadAll(r.Body)
	if err == nil {
		_, _, err = clientgoscheme.Codecs.UniversalDeserializer().Decode(body, nil, into)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
	}
	return err == nil
}

// listRules handles a SelfSubjectRulesReview.
func (s *server) listRules(w http.ResponseWriter, r *http.Request) {
	if asked := (&authorizationv1.SelfSubjectRulesReview{}); decodeRequest(w, r, asked) {
		reply(w, http.StatusCreated, object{
			"kind": "SelfSubjectRulesReview", "apiVersion": "authorization.k8s.io/v1", "status": object{"resourceRules": s.rules(asked.Spec.Namespace)},
		})
	}
}

// review handles a SelfSubjectAccessReview.
func (s *server) review(w http.ResponseWriter, r *http.Request) {
	asked := &authorizationv1.SelfSubjectAccessReview{}
	if !decodeRequest(w, r, asked) {
		return
	}
	about := asked.Spec.ResourceAttributes
	permission := about.Verb + " " + schema.GroupResource{Group: about.Group, Resource: about.Resource}.String()
	if permission == "get secrets" {
		asked.Status.Allowed = slices.Contains(s.secrets, about.Namespace) || slices.Contains(s.secrets, "")
	} else {
		s.reviews.Add(1)
		denied := s.denied.Load()
		asked.Status.Allowed = denied == nil ||
			!slices.Contains(*denied, permission) && !slices.Contains(*denied, permission+" in "+about.Namespace)
	}
	reply(w, http.StatusCreated, object{
		"kind": "SelfSubjectAccessReview", "apiVersion": "authorization.k8s.io/v1", "status": asked.Status,
	})
}

func (s *server) list(w http.ResponseWriter, resource string) {
	kind := map[string]string{
		"kubeadmcontrolplanes": "KubeadmControlPlane", "clusters": "Cluster", "machines": "Machine", "machinesets": "MachineSet", "machinedeployments": "MachineDeployment",
	}[resource]
	items := []object{}
	for _, name := range s.clusters {
		for n := range s.machines {
			if kind == "Machine" || kind == "MachineSet" && n == 0 {
				items = append(items, object{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": kind, "metadata": object{
					"namespace": "shop", "name": fmt.Sprint(name, "-", n), "labels": object{capi.ClusterNameLabel: name, capi.DeploymentNameLabel: name},
				}})
			}
		}
	}
	if kind == "Cluster" {
		for i, name := range s.clusters { // each is a minute older than the one before
			created := now.Add(-time.Duration(i) * time.Minute).Format(time.RFC3339)
			items = append(items, object{
				"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": kind,
				"metadata": object{"namespace": "shop", "name": name, "creationTimestamp": created},
			})
			if s.class != "" {
				items[i]["spec"] = object{"topology": object{"classRef": object{"name": s.class}, "version": "v1.33.4"}}
			}
		}
	}
	reply(w, http.StatusOK, object{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": kind + "List", "metadata": object{"resourceVersion": "1"},
		"items": items,
	})
}

// groups are the resources of each group and version that it serves.
var groups = map[string][]object{
	"v1":                      {resource("namespaces", "Namespace", false)},
	"coordination.k8s.io/v1":  {resource("leases", "Lease", true)},
	"authorization.k8s.io/v1": {resource("selfsubjectaccessreviews", "SelfSubjectAccessReview", false)},
	"cluster.x-k8s.io/v1beta2": {
		resource("clusters", "Cluster", true), resource("machines", "Machine", true),
		resource("machinesets", "MachineSet", true), resource("machinedeployments", "MachineDeployment", true),
	},
	"controlplane.cluster.x-k8s.io/v1beta2": {
		resource("kubeadmcontrolplanes", "KubeadmControlPlane", true), resource("kubeadmcontrolplanes/status", "KubeadmControlPlane", true),
		resource("kubeadmcontrolplanetemplates", "KubeadmControlPlaneTemplate", true),
	},
}

func resource(name, kind string, namespaced bool) object {
	return object{"name": name, "kind": kind, "namespaced": namespaced, "verbs": []string{"get", "list", "watch"}}
}

func (s *server) discover(w http.ResponseWriter, path string) {
	version := strings.TrimPrefix(strings.TrimPrefix(path, "/apis/"), "/api/")
	resources, served := groups[version]
	var list []object
	for gv := range groups {
		if group, v, found := strings.Cut(gv, "/"); found && !(s.withoutAPI && group == "cluster.x-k8s.io") &&
			(s.kubeadm || !strings.HasPrefix(group, "controlplane")) {
			entry := object{"groupVersion": gv, "version": v}
			list = append(list, object{"name": group, "versions": []object{entry}, "preferredVersion": entry})
		}
	}
	switch {
	case path == "/api":
		reply(w, http.StatusOK, object{"kind": "APIVersions", "versions": []string{"v1"}})
	case path == "/apis":
		reply(w, http.StatusOK, object{"kind": "APIGroupList", "apiVersion": "v1", "groups": list})
	case served && !(s.withoutAPI && strings.HasPrefix(version, "cluster")):
		reply(w, http.StatusOK, object{
			"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": resources,
		})
	default:
		reply(w, http.StatusNotFound, object{"kind": "Status", "code": 404, "reason": "NotFound"})
	}
}

// hangingListener accepts connections and never answers. It reports each connection.
func hangingListener(t *testing.T) (address string, connected <-chan struct{}) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	told := make(chan struct{}, 100)
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			t.Cleanup(func() { _ = c.Close() })
			told <- struct{}{}
		}
	}()
	return "http://" + l.Addr().String(), told
}

var now = time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)

// engaged records the clusters that a provider engages.
type engaged struct {
	multicluster.Aware

	mu  sync.Mutex
	all []engagement
	err error
}

type engagement struct {
	name multicluster.ClusterName
	life context.Context //nolint:containedctx // the test checks this context
}

func (e *engaged) Engage(ctx context.Context, name multicluster.ClusterName, _ cluster.Cluster) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.all = append(e.all, engagement{name, ctx})
	return e.err
}

// started is a provider that runs until the test ends. Timeouts that are not set are long enough for a slow machine.
func started(t *testing.T, opts member.Options) (*member.Provider, *engaged) {
	t.Helper()
	e := &engaged{}
	return startedWith(t, opts, e), e
}

// startedWith is like started, but engages management clusters with e.
func startedWith(t *testing.T, opts member.Options, e multicluster.Aware) *member.Provider {
	t.Helper()
	const patient = 10 * time.Minute
	opts.ProbeTimeout = cmp.Or(opts.ProbeTimeout, patient)
	opts.ConnectTimeout = cmp.Or(opts.ConnectTimeout, patient)
	opts.Scheme = runtime.NewScheme()
	if err := clientgoscheme.AddToScheme(opts.Scheme); err != nil {
		t.Fatal(err)
	}
	opts.Clock = clocktesting.NewFakePassiveClock(now)
	p := member.NewProvider(opts)
	ctx, stop := context.WithCancel(context.Background())
	life := &waitedContext{Context: ctx, first: make(chan struct{})}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = p.Start(life, e)
	}()
	t.Cleanup(func() { stop(); <-ended })
	<-life.first // Start waits for its context last
	return p
}

// waitedContext reports when somebody first waits for its end.
type waitedContext struct {
	context.Context //nolint:containedctx // it wraps a context

	once  sync.Once
	first chan struct{}
}

func (a *waitedContext) Done() <-chan struct{} {
	a.once.Do(func() { close(a.first) })
	return a.Context.Done()
}
