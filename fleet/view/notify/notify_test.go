// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// instantClock reports each wait, and ends it at once.
type instantClock struct {
	*clocktesting.FakeClock

	waits chan time.Duration
}

func (c instantClock) After(d time.Duration) <-chan time.Time {
	c.waits <- d
	c.Step(d)
	return time.After(0)
}

// start runs a Recorder whose namespace fleet has some paths of a chat server.
func start(t *testing.T, handle func(w http.ResponseWriter, req *http.Request, body string), paths ...string) (*Recorder, instantClock) {
	t.Helper()
	chat := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		body, _ := io.ReadAll(req.Body) // The server notices a disconnect only after the body is read.
		handle(w, req, string(body))
	}))
	t.Cleanup(chat.Close)
	secret := &corev1.Secret{
		Namespace: "fleet", Name: SecretName,
		Data: map[string][]byte{"urls": []byte(chat.URL + strings.Join(paths, "\n"+chat.URL))},
	}
	r, c := New(events.NewFakeRecorder(100), fakeapi.Hub(t, secret).Build(), new(net.Dialer).DialContext), instantClock{
		clocktesting.NewFakeClock(noon), make(chan time.Duration, 200),
	}
	r.clock, r.http.Transport.(*http.Transport).TLSClientConfig = c, chat.Client().Transport.(*http.Transport).TLSClientConfig
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- r.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return r, c
}

func halted(r *Recorder, namespace, note string) {
	ro := &fleetv1.Rollout{Namespace: namespace, Name: "k8s-1"}
	r.Eventf(ro, nil, "Warning", "Halted", "Deciding", "%s", note)
}

func TestAChatGetsItsMessagesInOrderWhileAnotherHangs(t *testing.T) {
	told := make(chan string, 100)
	r, _ := start(t, func(_ http.ResponseWriter, req *http.Request, body string) {
		if req.URL.Path == "/silent" {
			<-req.Context().Done()
			return
		}
		told <- body
	}, "/silent", "/hook")
	notes := strings.Split("abcdefghijklmnopqrstuvwxyz", "")
	halted(r, "nobody", "not for this namespace")
	r.Eventf(&fleetv1.Rollout{Namespace: "fleet"}, nil, "Normal", "WaveStarted", outcome.ProgressAction, "not for webhooks")
	for _, note := range notes {
		halted(r, "fleet", note)
	}
	r.Eventf(&fleetv1.ManagementCluster{Namespace: "fleet", Name: "eu"}, nil, "Normal", "MemberBack", "", "back")
	for _, note := range notes {
		if diff := cmp.Diff(`{"text":"Halted: rollout k8s-1 in namespace fleet: `+note+` (2026-12-01T12:00:00Z)"}`, <-told); diff != "" {
			t.Fatalf("(-want +got):\n%s", diff)
		}
	}
	if diff := cmp.Diff(`{"text":"MemberBack: management cluster eu in namespace fleet: back (2026-12-01T12:00:00Z)"}`, <-told); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if n := len(r.EventRecorder.(*events.FakeRecorder).Events); n != len(notes)+3 {
		t.Errorf("%d events", n)
	}
}

func TestAMessageAboutARepairNamesItsClusterAndTarget(t *testing.T) {
	told := make(chan string, 1)
	r, _ := start(t, func(_ http.ResponseWriter, _ *http.Request, body string) { told <- body }, "/hook")
	for want, undo := range map[string]fleetv1.RolloutRollback{
		"mgmt/shop/eu-1, rollback to v1.33.4 in eu-1-md":     {Cluster: "mgmt/shop/eu-1", To: "v1.33.4 in eu-1-md"},
		"mgmt/shop/eu-2, correction to v1.33.9 with image=b": {Cluster: "mgmt/shop/eu-2", To: "v1.33.9 with image=b", Correction: true},
	} {
		ro := &fleetv1.Rollout{Namespace: "fleet", Name: "k8s-1", Spec: fleetv1.RolloutSpec{Rollback: &undo}}
		r.Eventf(ro, nil, "Normal", "Ended", "Deciding", "Succeeded")
		if diff := cmp.Diff(`{"text":"Ended: rollout k8s-1 (`+want+`) in namespace fleet: Succeeded (2026-12-01T12:00:00Z)"}`, <-told); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestTemporaryErrorsAreRetried(t *testing.T) {
	const s = time.Second
	day := append([]time.Duration{2 * s, 4 * s, 8 * s, 16 * s, 32 * s, 64 * s, 128 * s, 256 * s, 512 * s}, slices.Repeat([]time.Duration{maxRetry}, 95)...)
	for name, c := range map[string]struct {
		status, times int
		retryAfter    string
		want          []time.Duration
	}{
		"a server error":  {http.StatusBadGateway, 2, "", []time.Duration{2 * s, 4 * s}},
		"one that lasts":  {http.StatusInternalServerError, len(day) + 1, "", day},
		"a rate limit":    {http.StatusTooManyRequests, 1, "90", []time.Duration{90 * s}},
		"one with a date": {http.StatusTooManyRequests, 1, noon.Add(time.Minute).Format(http.TimeFormat), []time.Duration{60 * s}},
		"one for years":   {http.StatusTooManyRequests, 1, "99999999999999", []time.Duration{maxRetry}},
		"a client error":  {http.StatusNotFound, 1, "90", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var requests atomic.Int64
			next := make(chan struct{})
			r, clock := start(t, func(w http.ResponseWriter, _ *http.Request, body string) {
				if strings.Contains(body, "second") {
					close(next)
				} else if requests.Add(1) <= int64(c.times) {
					w.Header().Set("Date", noon.Format(http.TimeFormat))
					w.Header().Set("Retry-After", c.retryAfter)
					w.WriteHeader(c.status)
				}
			}, "/hook")
			halted(r, "fleet", "first")
			halted(r, "fleet", "second")
			<-next
			var waits []time.Duration
			for len(clock.waits) > 0 {
				waits = append(waits, <-clock.waits)
			}
			if diff := cmp.Diff(c.want, waits); diff != "" || requests.Load() != int64(len(c.want)+1) {
				t.Errorf("%d requests; waits (-want +got):\n%s", requests.Load(), diff)
			}
			if dropped := testutil.CollectAndCount(r.lastDrop) > 0; dropped != (c.times > len(c.want)) || testutil.ToFloat64(r.retrying) != 0 {
				t.Errorf("dropped: %t, still retrying: %v", dropped, testutil.ToFloat64(r.retrying))
			}
		})
	}
}

func TestUntrustedTextIsEscaped(t *testing.T) {
	const untrusted = "<!channel> <https://example.com|a> @all\n**b** [c](d)"
	m := message{at: noon, text: untrusted, plain: untrusted}
	const at = " (2026-12-01T12:00:00Z)"
	type object = map[string]any
	for address, want := range map[string]object{
		"https://chat.example.com/hooks/1": {"text": "&lt;!channel&gt; &lt;https://example.com\\|a&gt; @\u200ball \\*\\*b\\*\\* \\[c\\](d)" + at},
		"https://hooks.slack.com/1":        {"text": "&lt;!channel&gt; &lt;https://example.com|a&gt; @\u200ball **b** [c](d)", "mrkdwn": false},
		"https://a.westeurope.logic.azure.com:443/1": {"type": "message", "attachments": []any{object{
			"contentType": "application/vnd.microsoft.card.adaptive", "content": object{
				"$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.2",
				"body": []any{object{"type": "RichTextBlock", "inlines": []any{object{
					"type": "TextRun", "text": "<\u200b!channel> <\u200bhttps://example.com|a> @all **b** [c](d)",
				}}}},
			},
		}}},
	} {
		var got object
		if err := json.Unmarshal([]byte(generic.of(address).body([]message{m}, noon)), &got); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", address, diff)
		}
	}
}

func TestInvisibleCharactersAreEscapedForEachChat(t *testing.T) {
	const untrusted = "an\u202ena\u200b שרה"
	m := message{at: noon, text: untrusted, plain: untrusted}
	for chat, want := range map[format]string{
		generic: `an\\u202ena\\u200b שרה (2026-12-01T12:00:00Z)`, markdown: `an\\u202ena\\u200b שרה`,
		slack: `an\u202ena\u200b שרה`, teams: `an\u202ena\u200b שרה`,
	} {
		if got := chat.body([]message{m}, noon); !strings.Contains(got, string(quote(want))) {
			t.Errorf("%s: %q lacks the text %q", chat, got, want)
		}
	}
}

func TestAFullQueueDropsMessagesButNoEvents(t *testing.T) {
	recorded := events.NewFakeRecorder(2 * maxWaiting)
	r := New(recorded, nil, nil) // It is not started, so nothing is posted.
	for range 2 * maxWaiting {
		halted(r, "fleet", "failed")
	}
	if queued := len(r.namespaces.waiting["fleet"]); queued != maxWaiting || len(recorded.Events) != 2*maxWaiting {
		t.Errorf("%d messages and %d events", queued, len(recorded.Events))
	}
	if testutil.CollectAndCount(r.lastDrop) != 1 {
		t.Error("no metric reports the drop")
	}
}

func TestTheNoteOfAnEventIsLimitedInBytes(t *testing.T) {
	recorded := events.NewFakeRecorder(1)
	halted(New(recorded, nil, nil), "fleet", "a"+strings.Repeat("生", 1000))
	if note := strings.TrimPrefix(<-recorded.Events, "Warning Halted "); len(note) > 1024 || len(note) < 1020 || !utf8.ValidString(note) {
		t.Errorf("%d bytes: %q", len(note), note)
	}
}

func TestTheNoteOfAnEventKeepsItsAdvice(t *testing.T) {
	recorded := events.NewFakeRecorder(1)
	halted(New(recorded, nil, nil), "fleet", strings.Repeat("a long cause … ", 100)+"ends. Fix it")
	if note := strings.TrimPrefix(<-recorded.Events, "Warning Halted "); len(note) > 1024 || !strings.HasSuffix(note, "ends. Fix it") {
		t.Errorf("%d bytes: %q", len(note), note)
	}
}

func TestAnAddressIsNeverLogged(t *testing.T) {
	refused := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer refused.Close()
	elsewhere := httptest.NewTLSServer(http.RedirectHandler("https://example.com/s3cr3t", http.StatusFound))
	defer elsewhere.Close()
	closed := httptest.NewTLSServer(http.NotFoundHandler())
	closed.Close()
	for name, c := range map[string]struct{ address, says string }{
		"http":              {"http://chat.example.com/s3cr3t", "must hold https URLs"},
		"no address":        {"s3cr3t", "must hold https URLs"},
		"it is unreachable": {closed.URL + "/s3cr3t", closed.Listener.Addr().String() + ": "},
		"it is refused":     {refused.URL + "/s3cr3t", "returned 403"},
		"it redirects":      {elsewhere.URL + "/s3cr3t", "returned 302"},
	} {
		t.Run(name, func(t *testing.T) {
			r := New(nil, nil, new(net.Dialer).DialContext)
			r.http.Transport.(*http.Transport).TLSClientConfig = refused.Client().Transport.(*http.Transport).TLSClientConfig
			_, err := r.post(t.Context(), c.address, "text", firstRetry)
			if err == nil || !strings.Contains(err.Error(), c.says) || strings.Contains(err.Error(), "s3cr3t") {
				t.Error(err)
			}
		})
	}
}

func TestAFailingChatIsReportedUntilItsURLIsRemoved(t *testing.T) {
	const address = "https://chat.invalid/s3cr3t"
	secret := &corev1.Secret{Namespace: "fleet", Name: SecretName, Data: map[string][]byte{"urls": []byte(address)}}
	hub, recorded := fakeapi.Hub(t, secret).Build(), events.NewFakeRecorder(10)
	var r *Recorder
	var retrying []float64
	r = New(recorded, hub, func(ctx context.Context, _, _ string) (net.Conn, error) {
		if retrying = append(retrying, testutil.ToFloat64(r.retrying.WithLabelValues("fleet"))); len(retrying) == 3 {
			return nil, errors.Join(io.EOF, hub.Delete(ctx, secret))
		}
		return nil, io.EOF
	})
	r.clock = instantClock{clocktesting.NewFakeClock(noon), make(chan time.Duration, 200)}
	r.deliver(t.Context(), chat{namespace: "fleet", address: address, format: generic}, message{at: noon, text: "text"})
	if diff := cmp.Diff([]float64{0, 1, 1}, retrying); diff != "" {
		t.Errorf("the metric at each attempt (-want +got):\n%s", diff)
	}
	if len(recorded.Events) != 1 || !strings.HasPrefix(<-recorded.Events, "Warning NotificationFailed ") {
		t.Error("want one event NotificationFailed")
	}
}

func TestAnUnreadableSecretIsReadAgain(t *testing.T) {
	reads := 0
	r := New(events.NewFakeRecorder(1), fakeapi.Hub(t).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if reads++; reads < 3 {
				return io.EOF
			}
			o.(*corev1.Secret).Data = map[string][]byte{"urls": []byte("https://chat.invalid/1")}
			return nil
		},
	}).Build(), nil)
	r.clock = instantClock{clocktesting.NewFakeClock(noon), make(chan time.Duration, 200)}
	if r.distribute(t.Context(), "fleet", message{at: noon, text: "text"}); len(r.chats.waiting) != 1 {
		t.Errorf("the message is lost after %d reads", reads)
	}
}

func TestAForbiddenAddressIsRefusedBeforeAnyConnection(t *testing.T) {
	r := New(nil, nil, func(context.Context, string, string) (net.Conn, error) {
		t.Error("a connection was attempted")
		return nil, net.ErrClosed
	})
	r.Outbound = &outbound.Rules{}
	if retry, err := r.post(t.Context(), "https://127.0.0.1/hook", "{}", time.Second); retry != 0 || err == nil {
		t.Errorf("got %v and a retry after %s, want a permanent error", err, retry)
	}
}

func TestAQueueContinuesAfterAPanic(t *testing.T) {
	counter, delivered := kube.PanicsTotal.WithLabelValues("notifications"), make(chan byte)
	before := testutil.ToFloat64(counter)
	q := newQueues(func(_ context.Context, _ string, m message) { delivered <- m.text[0] })
	defer q.start(t.Context())()
	q.add("fleet", message{})
	q.add("fleet", message{text: "a"})
	if got := <-delivered; got != 'a' || testutil.ToFloat64(counter) != before+1 {
		t.Errorf("%q was delivered after %v panics", got, testutil.ToFloat64(counter)-before)
	}
}
