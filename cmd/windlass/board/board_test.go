// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/snapshot"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newTest returns a board for a fleet and further objects of its hub, and the commands that it has run.
func newTest(t testing.TB, in snapshot.Hub, others ...client.Object) (*board, *[]string) {
	t.Helper()
	var ran []string
	b := newBoard(Options{
		Namespace: "fleet", HubNamespace: "windlass-system", Now: func() time.Time { return noon }, Zone: time.UTC,
		Run: func(_ context.Context, args []string) (string, error) {
			ran = append(ran, strings.Join(args, " "))
			return "said", nil
		},
		Preview: func(context.Context, []string) (string, []string, error) { return "said", nil, nil },
	}, "8765")
	b.show(hubViewOf(t, in, readerOf(in, others)))
	return b, &ran
}

func hubViewOf(t testing.TB, in snapshot.Hub, hub client.Reader) *hubView {
	s, _ := hubstate.Read(t.Context(), hub, hubstate.Scope{Namespace: in.Namespace, HubNamespace: "windlass-system", With: hubstate.Rollouts})
	s.Leader = in.Leader
	return newHubView(s, hub, noon)
}

func readerOf(in snapshot.Hub, others input.MemoryReader) input.MemoryReader {
	s := in.State()
	return slices.Concat(others, input.AppendObjects(nil, s.ManagementClusters), input.AppendObjects(nil, s.WorkloadClusters),
		input.AppendObjects(nil, s.Policies), input.AppendObjects(nil, s.Rollouts), input.AppendObjects(nil, s.ClusterUpgrades))
}

// sendRequest sends a request. It is same-origin unless headers override that.
func sendRequest(b *board, method, path string, form url.Values, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, path, strings.NewReader(form.Encode()))
	r.Host = "localhost:8765"
	r.AddCookie(&http.Cookie{Name: "windlass-board-8765", Value: b.secret})
	if form != nil {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for i := 0; i < len(headers); i += 2 {
		if r.Header.Set(headers[i], headers[i+1]); headers[i] == "Host" {
			r.Host = headers[i+1]
		}
	}
	w := httptest.NewRecorder()
	b.ServeHTTP(w, r)
	return w
}

// The user's browser would also send requests to the dashboard on behalf of other sites.
func TestOtherWebPagesCannotUseTheBoard(t *testing.T) {
	b, ran := newTest(t, snapshot.Hub{})
	retry := url.Values{"w": {"retry", "k8s-1-33", "--failed"}, "reason": {"disk replaced"}, "token": {b.token}}
	stolen := url.Values{"w": retry["w"], "reason": {"x"}, "token": {"guessed"}}
	for name, c := range map[string]struct {
		method, path string
		form         url.Values
		headers      []string
		want         int
	}{
		"the board itself":                     {http.MethodGet, "/", nil, nil, http.StatusOK},
		"another user of this machine":         {http.MethodGet, "/", nil, []string{"Cookie", ""}, http.StatusUnauthorized},
		"another user's question":              {http.MethodGet, "/act?w=retry", nil, []string{"Cookie", ""}, http.StatusUnauthorized},
		"another user's stream":                {http.MethodGet, "/changes", nil, []string{"Cookie", ""}, http.StatusUnauthorized},
		"another user's form":                  {http.MethodPost, "/act", retry, []string{"Cookie", ""}, http.StatusUnauthorized},
		"a guessed secret":                     {http.MethodGet, "/?token=x", nil, []string{"Cookie", "windlass-board-8765=x"}, http.StatusUnauthorized},
		"the printed URL":                      {http.MethodGet, "/?token=" + b.secret, nil, []string{"Cookie", ""}, http.StatusOK},
		"a link from a chat":                   {http.MethodGet, "/", nil, []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate"}, http.StatusOK},
		"a name that leads here (rebinding)":   {http.MethodGet, "/", nil, []string{"Host", "evil.example.com:8765"}, http.StatusForbidden},
		"a script of another page":             {http.MethodGet, "/", nil, []string{"Origin", "https://evil.example.com"}, http.StatusForbidden},
		"a picture in another page":            {http.MethodGet, "/fleet", nil, []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "no-cors"}, http.StatusForbidden},
		"a link from elsewhere to an act":      {http.MethodGet, "/act?w=retry", nil, []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate"}, http.StatusForbidden},
		"a form of another page":               {http.MethodPost, "/act", retry, []string{"Origin", "https://evil.example.com"}, http.StatusForbidden},
		"a form without the token":             {http.MethodPost, "/act", stolen, []string{"Origin", "http://localhost:8765"}, http.StatusBadGateway},
		"a form of the board":                  {http.MethodPost, "/act", retry, []string{"Origin", "http://localhost:8765"}, http.StatusOK},
		"an address that does not exist there": {http.MethodGet, "/rollout/fleet/none", nil, nil, http.StatusNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			if got := sendRequest(b, c.method, c.path, c.form, c.headers...); got.Code != c.want {
				t.Errorf("answered %d, want %d: %s", got.Code, c.want, got.Body)
			}
		})
	}
	if diff := cmp.Diff([]string{"retry k8s-1-33 --failed --reason disk replaced"}, *ran); diff != "" {
		t.Errorf("commands that were run (-want +got):\n%s", diff)
	}
}

func TestOnlyCommandsOfTheBoardAreRun(t *testing.T) {
	for command, want := range map[string]string{
		"retry k8s-1-33-7c2f1 --failed -n fleet":             "retry k8s-1-33-7c2f1 --failed -n fleet",
		"upgrade-now k8s-1-33 eu-1 --bypass=checks --for=8h": "upgrade-now k8s-1-33 eu-1 --bypass=checks --for=8h",
		"freeze --cluster=mgmt-a/shop/eu-1 -n fleet":         "freeze --cluster=mgmt-a/shop/eu-1 -n fleet",
		"register mgmt-a -n fleet":                           "",
		"kubectl delete ns fleet":                            "",
		"retry k8s-1-33 --server=https://evil.example.com":   "",
		"retry k8s-1-33 --kubeconfig=/tmp/x":                 "",
		"retry k8s-1-33 --as=admin":                          "",
		"--as=admin retry k8s-1-33":                          "",
		"":                                                   "",
	} {
		a, err := newConfirmation(strings.Fields(command))
		words := a.Words
		if got := strings.Join(words, " "); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: %q, %v", command, got, err)
		}
	}
}

func TestTheOverviewListsAndWatchesEachKindOnce(t *testing.T) {
	var mu sync.Mutex
	lists, watches := map[string]int{}, map[string]int{}
	count := func(requests map[string]int, list client.ObjectList) {
		mu.Lock()
		defer mu.Unlock()
		requests[reflect.TypeOf(list).Elem().Name()]++
	}
	hub := interceptor.NewClient(fakeapi.Hub(t, &fleetv1.ManagementCluster{Namespace: "fleet", Name: "mgmt-a"}).Build(),
		interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				count(lists, list)
				return c.List(ctx, list, opts...)
			},
			Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
				count(watches, list)
				return c.Watch(ctx, list, opts...)
			},
		})
	ctx, cancel := context.WithCancel(t.Context())
	read, write := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		ended <- Serve(ctx, Options{Hub: hub, Namespace: "fleet", Out: write, Now: func() time.Time { return noon }, Zone: time.UTC})
	}()
	line := make([]byte, 200)
	n, err := read.Read(line)
	if err != nil {
		t.Fatal(err)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.Fields(string(line[:n]))[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		answer, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(answer.Body)
		_ = answer.Body.Close()
		if err != nil || !strings.Contains(string(text), "No action is required") {
			t.Errorf("%v: %s", err, text)
		}
	}
	cancel()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	want := map[string]int{
		"ManagementClusterList": 1, "WorkloadClusterList": 1, "RolloutPolicyList": 1, "RolloutList": 1, "ClusterUpgradeList": 1, "VersionCatalogList": 1,
		"ApprovalList": 1, "CheckList": 1, "ClusterRepositoryList": 1, "FreezeList": 1, "MaintenanceCalendarList": 1,
	}
	if diff := cmp.Diff(want, lists); diff != "" {
		t.Errorf("lists (-want +got):\n%s", diff)
	}
	for kind, n := range watches {
		if n > want[kind] {
			t.Errorf("%d watches of %s", n, kind)
		}
	}
}

func TestTheDashboardReportsAnUnreachableHub(t *testing.T) {
	b, _ := newTest(t, snapshot.Hub{})
	b.update(func(l *latest) { l.broken = "connection refused" })
	if got := sendRequest(b, http.MethodGet, "/", nil); !strings.Contains(got.Body.String(), "The hub is unreachable, so this may be stale: connection refused") {
		t.Errorf("%s", got.Body)
	}
	b.update(func(l *latest) { l.hubView = nil })
	if got := sendRequest(b, http.MethodGet, "/", nil); got.Code != http.StatusBadGateway || !strings.Contains(got.Body.String(), "connection refused") {
		t.Errorf("%d %s", got.Code, got.Body)
	}
}

// forbidding is a hub that refuses some lists.
type forbidding struct {
	client.Reader
	refuses func(list client.ObjectList, namespace string) bool
}

func (f forbidding) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if f.refuses(list, (&client.ListOptions{}).ApplyOptions(opts).Namespace) {
		return apierrors.NewForbidden(fleetv1.GroupVersion.WithResource("things").GroupResource(), "", errors.New("not for you"))
	}
	return f.Reader.List(ctx, list, opts...)
}

func TestAPageListsForbiddenResources(t *testing.T) {
	for name, c := range map[string]struct {
		refuses func(client.ObjectList, string) bool
		paths   []string
		want    string
	}{
		"the namespace of the hub": {
			func(_ client.ObjectList, namespace string) bool { return namespace != "fleet" },
			[]string{"/fleet"},
			"you may not list Freezes in namespace windlass-system",
		},
		"any further kind": {
			func(list client.ObjectList, _ string) bool {
				return !regexp.MustCompile(`(Cluster|Policy|Rollout|Upgrade)List$`).MatchString(fmt.Sprintf("%T", list))
			},
			[]string{"/", "/fleet", "/versions", rolloutPath, clusterPath("waiting")},
			"not for you",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in, others := sample()
			b, _ := newTest(t, in)
			b.show(hubViewOf(t, in, forbidding{readerOf(in, others), c.refuses}))
			for _, path := range c.paths {
				if got := strings.Join(visit(t, b, path).texts(".notice"), "\n"); !strings.Contains(got, c.want) {
					t.Errorf("the notices of %s lack %q: %s", path, c.want, got)
				}
			}
		})
	}
}

func TestAFormSubmitsThePreviewedArguments(t *testing.T) {
	b, _ := newTest(t, snapshot.Hub{})
	b.Preview = func(context.Context, []string) (string, []string, error) {
		return "1 at once", []string{"approve", "k8s-7c2f1", "rest", "--digest=0123456789ab"}, nil
	}
	form := url.Values{"token": {b.token}, "reason": {"x"}}
	for _, field := range regexp.MustCompile(`name="w" value="([^"]*)"`).FindAllStringSubmatch(sendRequest(b, http.MethodGet, "/act?w=approve&w=k8s", nil).Body.String(), -1) {
		form.Add("w", field[1])
	}
	b.Run = func(_ context.Context, args []string) (string, error) {
		if diff := cmp.Diff("approve k8s-7c2f1 rest --digest=0123456789ab --reason x", strings.Join(args, " ")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
		return "8 at once", act.ErrChanged
	}
	page := sendRequest(b, http.MethodPost, "/act", form).Body.String()
	for _, want := range []string{"Not applied", "8 at once", `href="/act?w=approve&amp;w=k8s-7c2f1&amp;w=rest"`} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q:\n%s", want, page)
		}
	}
}

func TestEachPageWarnsWhenTheHubIsNotRunning(t *testing.T) {
	b, _ := newTest(t, snapshot.Hub{Leader: &hubstate.Leader{Namespace: "windlass-system", Lease: &coordinationv1.LeaseSpec{}}})
	for _, path := range []string{"/", "/actions", "/rollouts", "/clusters", "/versions", "/fleet"} {
		if page := sendRequest(b, http.MethodGet, path, nil).Body.String(); !strings.Contains(page, `role="status">The hub is not running`) {
			t.Errorf("%s:\n%s", path, page)
		}
	}
}

func TestAPolicyShowsAllItsRolloutsAndNextVersions(t *testing.T) {
	p := fleetv1.RolloutPolicy{Namespace: "fleet", Name: "prod", UID: "p"}
	in := snapshot.Hub{Namespace: "fleet"}
	p.Spec.Target.Versions = []string{"v1.32.11", "v1.33.7"}
	for i, version := range p.Spec.Target.Versions {
		ro := fleetv1.Rollout{Namespace: "fleet", Name: fmt.Sprint("prod-", i)}
		ro.Spec = fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Target: model.StepTarget(p.Spec.Target, version), Number: int64(i + 1), Step: true}
		ro.Status = fleetv1.RolloutStatus{
			Plan:  &fleetv1.RolloutPlan{},
			Phase: fleetv1.RolloutHalted, Until: fleetv1.UntilAct, Waiting: &fleetv1.Waiting{Reason: "SoakCheckFailed", Message: "check errors failed: the value is 0.5"},
		}
		in.Rollouts, p.Status.Steps = append(in.Rollouts, ro), append(p.Status.Steps, fleetv1.PolicyStep{Rollout: ro.Name, Version: version})
	}
	p.Status.Steps = append(p.Status.Steps, fleetv1.PolicyStep{Next: "v1.34.3", Message: "it is <new>", NotBefore: new(metav1.NewTime(noon.Add(time.Hour)))})
	in.Policies = []fleetv1.RolloutPolicy{p}
	b, _ := newTest(t, in)
	page := sendRequest(b, http.MethodGet, "/", nil).Body.String()
	for _, want := range []string{
		"v1.32.11", "v1.33.7", "windlass resume prod-0", "windlass resume prod-1", "the value is 0.5", "v1.34.3</span> it is &lt;new&gt;; at the earliest <time datetime=\"2026-12-01T13:00:00Z\"",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("%q is missing in:\n%s", want, page)
		}
	}
}

func TestAStaleDashboardRunsNoCommands(t *testing.T) {
	in, others := sample()
	b, ran := newTest(t, in, others...)
	hasButtons := func() bool { return strings.Contains(sendRequest(b, http.MethodGet, "/", nil).Body.String(), "/act?") }
	before := hasButtons()
	b.update(func(l *latest) { l.broken = "connection refused" })
	response := sendRequest(b, http.MethodPost, "/act", url.Values{"w": {"cancel", "prod-1"}, "token": {b.token}, "reason": {"test"}})
	if !before || hasButtons() || response.Code != http.StatusConflict || len(*ran) > 0 {
		t.Errorf("buttons before: %v, after: %v; status %d; ran %q", before, hasButtons(), response.Code, *ran)
	}
}

func TestAPageThatPanicsShowsAnError(t *testing.T) {
	b, terminal, response := sampleBoard(t), &strings.Builder{}, httptest.NewRecorder()
	b.Out = terminal
	b.page("actions.html", nil)(response, httptest.NewRequest(http.MethodGet, "/actions", nil))
	if !strings.Contains(response.Body.String(), "internal error") || !strings.Contains(terminal.String(), "routes.go") {
		t.Errorf("the page is\n%s\nand the terminal has\n%s", response.Body, terminal)
	}
}

// A request that stayed open would block one of the few connections of a browser.
func TestAPageLearnsOfChangesWithoutWaiting(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*board)
		want   int
	}{
		"nothing has changed": {func(*board) {}, http.StatusNoContent},
		"the hub has changed": {func(b *board) { b.update(func(*latest) {}) }, http.StatusOK},
		"time has passed":     {func(b *board) { b.Now = func() time.Time { return noon.Add(5 * time.Second) } }, http.StatusOK},
	} {
		t.Run(name, func(t *testing.T) {
			b, _ := newTest(t, snapshot.Hub{})
			version := visit(t, b, "/").attributes("body", "data-version")[0]
			c.change(b)
			if got := sendRequest(b, http.MethodGet, "/changes?since="+version, nil).Code; got != c.want {
				t.Errorf("status %d, want %d", got, c.want)
			}
		})
	}
}

func TestAResultSaysWhetherTheRequestExists(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"confirmed":              {nil, "Done: Freeze upgrades"},
		"the hub is not running": {fmt.Errorf("freezing: %w", act.UnconfirmedError{Err: errors.New("not processed")}), "Created, and not yet confirmed: Freeze upgrades"},
		"refused":                {&act.RefusedError{Message: "no"}, "Not applied: Freeze upgrades"},
	} {
		t.Run(name, func(t *testing.T) {
			b, _ := newTest(t, snapshot.Hub{})
			b.Run = func(context.Context, []string) (string, error) { return "", c.err }
			page := sendRequest(b, http.MethodPost, "/act", url.Values{"w": {"freeze", "--all"}, "token": {b.token}, "reason": {"x"}}).Body.String()
			if !strings.Contains(page, ">"+c.want+"</h2>") {
				t.Errorf("the page lacks %q:\n%s", c.want, page)
			}
		})
	}
}
