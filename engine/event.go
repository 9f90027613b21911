// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"context"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/reference"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// eventSource is the reporting controller of the engine's events.
	eventSource = "windlass-engine"
	// eventTimeout bounds how long an event may hold up a worker.
	eventTimeout = 5 * time.Second
)

// recorder writes events synchronously. The client-go recorder is asynchronous, and loses pending events when the process exits.
type recorder struct {
	client client.Client
	clock  clock.PassiveClock
	log    logr.Logger
}

// Eventf records an event for an object. If the event cannot be written, the error is logged.
func (r recorder) Eventf(object, related runtime.Object, kind, reason, action, note string, args ...any) {
	ctx, cancel := context.WithTimeout(context.Background(), eventTimeout)
	defer cancel()
	regarding, err := reference.GetReference(nil, object)
	if err == nil {
		other, _ := reference.GetReference(nil, related) // most events have none
		err = r.client.Create(ctx, &eventsv1.Event{
			Namespace: regarding.Namespace, GenerateName: regarding.Name + "-",
			EventTime: metav1.NewMicroTime(r.clock.Now()), Regarding: *regarding, Related: other,
			Type: kind, Reason: reason, Action: action, Note: fmt.Sprintf(note, args...),
			ReportingController: eventSource, ReportingInstance: hostname(),
		})
	}
	if err != nil {
		r.log.Error(err, "writing an event failed", "reason", reason)
	}
}
