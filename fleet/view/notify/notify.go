// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// SecretName is the Secret with the webhook URLs of a namespace, one per line. A URL often contains a token, so it is never logged.
const SecretName = "windlass-messages"

const (
	// timeout limits one attempt to post a message.
	timeout = 10 * time.Second
	// maxNote is the API server's limit for the note of an event, in bytes.
	maxNote = 1024
)

// Recorder records events, and posts those of Rollouts, policies, Freezes, ManagementClusters and RequiredActions to the chats of their namespace.
// It must be started for that.
type Recorder struct {
	events.EventRecorder

	// Outbound, if set, checks the address in each URL, which Dial does not see behind a proxy.
	Outbound *outbound.Rules
	// Hub, if set, reads the contacts of the clusters that have halted a rollout or failed a check.
	Hub client.Reader
	// Transport, if set, sends the requests instead of Dial.
	Transport http.RoundTripper

	secrets client.Reader
	http    *http.Client
	clock   clock.Clock
	// A message first waits for the Secret of its namespace, then for each of its chats.
	namespaces *queues[string]
	chats      *queues[chat]

	retrying, lastDrop *prometheus.GaugeVec
}

// Dial connects to an address, or refuses it.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// New returns a Recorder that reads Secrets without a cache.
func New(recorder events.EventRecorder, secrets client.Reader, dial Dial) *Recorder {
	r := &Recorder{
		EventRecorder: recorder, secrets: secrets, clock: clock.RealClock{},
		retrying: gauge("windlass_notifications_retrying", "Notifications that have failed and are being retried. Later ones wait behind them."),
		lastDrop: gauge("windlass_notification_last_drop_timestamp_seconds", "When a notification was last dropped."),
		http: &http.Client{
			Timeout:       timeout,
			Transport:     &http.Transport{DialContext: dial, Proxy: http.ProxyFromEnvironment, DisableCompression: true},
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
	r.namespaces, r.chats = newQueues(r.distribute), newQueues(r.deliver)
	return r
}

func gauge(name, help string) *prometheus.GaugeVec {
	return prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, []string{"namespace"})
}

// Metrics returns the metrics of failed deliveries.
func (r *Recorder) Metrics() []prometheus.Collector {
	return []prometheus.Collector{r.retrying, r.lastDrop}
}

// Eventf records an event. It never blocks.
func (r *Recorder) Eventf(regarding, related runtime.Object, kind, reason, action, note string, args ...any) {
	note = fmt.Sprintf(note, args...)
	r.EventRecorder.Eventf(regarding, related, kind, reason, action, "%s", eventNote(note))
	if action != outcome.ProgressAction {
		r.send(regarding, kind, reason, note, args)
	}
}

// widespread is an argument of an event that concerns other namespaces too. It has a note for each.
type widespread interface {
	Elsewhere() map[string]string
}

// send queues the message for an event. Some of its arguments say more than the note.
func (r *Recorder) send(regarding runtime.Object, kind, reason, note string, args []any) {
	about, isPosted := objectOf(regarding)
	if !isPosted {
		return
	}
	m := newMessage(regarding, about, kind, reason, note, r.clock.Now(), args...)
	for _, arg := range args {
		switch a := arg.(type) {
		case announcement:
			m.announcement = a
		case problem:
			m.contacts = a.item.Contacts
			if a.item.Kind == clusterKind {
				m.page = "/cluster/" + a.item.Namespace + "/" + a.item.Name
			}
		case widespread:
			for namespace, own := range a.Elsewhere() {
				r.enqueue(namespace, newMessage(regarding, about, kind, reason, own, m.at))
			}
		case string: // The event of a check has the path of its cluster.
			if reason == "CheckFailed" || reason == "CheckUnknown" {
				m.clusters = append(m.clusters, a)
			}
		}
	}
	r.enqueue(about.namespace, m)
}

func (r *Recorder) enqueue(namespace string, m message) {
	if !r.namespaces.add(namespace, m) {
		r.drop(namespace, "the queue is full")
	}
}

// eventNote shortens a message to maxNote bytes, and keeps the advice at its end.
func eventNote(message string) string {
	note := strings.ToValidUTF8(message, "?")
	whole := note
	for most := maxNote; len(note) > maxNote; most-- {
		note = fleetv1.BoundTo(most, whole)
	}
	return note
}

// Start posts messages until ctx ends, and then those that a chat was holding.
func (r *Recorder) Start(ctx context.Context) error {
	defer r.chats.start(ctx)()
	defer r.namespaces.start(ctx)()
	<-ctx.Done()
	return nil
}

// distribute adds a message to the queue of each chat of its namespace.
func (r *Recorder) distribute(ctx context.Context, namespace string, m message) {
	if len(m.contacts) == 0 {
		m.contacts = r.lookUpContacts(ctx, namespace, m.clusters)
	}
	r.retry(ctx, namespace, m, func(backoff time.Duration) (time.Duration, error) {
		chats, dashboard, err := r.chatsOf(ctx, namespace)
		m.dashboard = dashboard
		for _, to := range chats {
			if to.isTeam && m.announcement == nil {
				continue
			}
			if !r.chats.add(to, m) {
				r.drop(namespace, "the queue is full")
			}
		}
		return backoff, err
	})
}

func (r *Recorder) chatsOf(ctx context.Context, namespace string) (all []chat, dashboard string, err error) {
	secret := &corev1.Secret{}
	err = r.secrets.Get(ctx, client.ObjectKey{Namespace: namespace, Name: SecretName}, secret)
	for _, key := range []format{generic, markdown, slack, teams} {
		for address := range strings.FieldsSeq(string(secret.Data[string(key)])) {
			all = append(all, chat{namespace: namespace, address: address, format: key.of(address)})
		}
	}
	dashboard = strings.TrimRight(strings.Trim(string(secret.Data[dashboardKey]), "\ufeff \r\n"), "/")
	return append(all, teamChats(namespace, string(secret.Data[announcementsKey]))...), dashboard, client.IgnoreNotFound(err)
}
