// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const (
	// providerPoll is how often the provider polls k8sd for the status of a change.
	providerPoll = 5 * time.Second
	// providerRepeat is how long after a failure the provider repeats a refresh.
	providerRepeat = 100 * time.Millisecond
)

// reconcileProvider is the Canonical Kubernetes controller that refreshes one machine (docs/development/in-place-upgrade-protocol.md). It returns when to run again.
func (e *Env) reconcileProvider(k key) time.Duration {
	m, found := e.objects.get(k).(*unstructured.Unstructured)
	if !found {
		return 0
	}
	if _, waiting := e.responses[k.name]; waiting {
		return e.providerResponse(k)
	}
	marks := protocol.Provider.Read(m.GetAnnotations())
	failedAt, repeats := e.repeats[k.name]
	switch wait := failedAt.at.Add(providerRepeat).Sub(e.Clock.Now()); {
	case repeats && wait > 0:
		return wait
	case repeats:
		delete(e.repeats, k.name)
		if marks.HasTo && marks.To == failedAt.target || e.members[k.server].ProviderWinsRace {
			return e.providerRequest(k, failedAt.target)
		}
	}
	return e.providerStep(k, m, marks)
}

// providerStep handles the annotations of a machine.
func (e *Env) providerStep(k key, m *unstructured.Unstructured, marks protocol.Annotations) time.Duration {
	keys := protocol.Provider
	switch {
	case !marks.HasTo:
		return 0
	case !marks.HasChangeID, marks.Status == protocol.StatusFailed:
		return e.providerRequest(k, marks.To)
	case marks.Status == protocol.StatusDone:
		e.annotate(k, map[string]string{keys.Release: marks.To}, keys.To, keys.ChangeID, keys.LastFailed)
		return 0
	}
	status, err := e.refreshStatus(k.name, marks.ChangeID)
	switch {
	case err != nil, !status.Completed:
		return providerPoll
	case status.Status == k8sd.StatusDone:
		e.annotate(k, map[string]string{keys.Status: protocol.StatusDone})
		return 0
	}
	e.providerFailure(k, m, marks.To, status.ErrorMessage)
	return providerRepeat
}

// repeat is a failed refresh that the provider is about to send again.
type repeat struct {
	at     time.Time
	target string
}

func (e *Env) providerFailure(k key, m *unstructured.Unstructured, target, why string) {
	now := e.Clock.Now()
	e.repeats[k.name] = repeat{now, target}
	e.create(k.server, &corev1.Event{
		Namespace: k.namespace, Name: k.name + "." + strconv.Itoa(e.version),
		InvolvedObject: corev1.ObjectReference{UID: m.GetUID()}, Type: corev1.EventTypeWarning, Reason: protocol.EventFailed,
		Message: "Failed to perform in place upgrade with " + target + ": " + why, LastTimestamp: metav1.NewTime(now),
	})
	e.annotate(k, map[string]string{protocol.Provider.Status: protocol.StatusFailed, protocol.Provider.LastFailed: protocol.FormatFailedAt(now)})
}

func (e *Env) providerRequest(k key, target string) time.Duration {
	keys := protocol.Provider
	e.annotate(k, nil, keys.Status, keys.ChangeID, keys.Release)
	if _, err := protocol.ParseTarget(target); err != nil {
		return providerPoll
	}
	r := e.refresh(k.name, target, e.objects.get(k).GetAnnotations()[protocol.AttemptKey])
	if earliest := e.Clock.Now().Add(providerRepeat); r.err != nil && r.at.Before(earliest) {
		r.at = earliest // A template that restores the release triggers the next call, so time must pass.
	}
	e.responses[k.name] = r
	return e.providerResponse(k)
}

// providerResponse waits for k8sd, and then records the change whatever the Machine requests by then.
func (e *Env) providerResponse(k key) time.Duration {
	r := e.responses[k.name]
	if wait := r.at.Sub(e.Clock.Now()); wait > 0 {
		return wait
	}
	delete(e.responses, k.name)
	if r.err == nil {
		e.annotate(k, map[string]string{protocol.Provider.Status: protocol.StatusInProgress, protocol.Provider.ChangeID: r.id})
	}
	return providerPoll
}
