// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// The code in provider*.go refreshes machines through the Canonical Kubernetes providers: it writes their request annotations on the
// Machine and reads their status annotations (docs/reference/canonical-controllers.md). It requests one machine at a time and never
// writes to a node group.
//
// The providers retry a failed refresh within 50 to 100 ms, for as long as the request exists. A request is therefore
// revoked as soon as its failure is seen. The engine tracks a refresh that was sent in the meantime until it finishes, and
// also one that k8sd answers only after its request was revoked.

// providerKeys are the annotation keys that the providers act on, and engineKeys are the engine's keys on machines.
var providerKeys, engineKeys = protocol.Provider, protocol.OnMachine

// maxRequestWrites limits the attempts to write a request. Conflicts are common, because the status of a machine changes often.
const maxRequestWrites = 5

var (
	errNotInUpgrade   = errors.New("the machine is no longer part of this upgrade")
	errVersionChanged = errors.New("the kubelet version changed before the request was written")
)

// Refresher requests refreshes from the providers of one management cluster.
type Refresher struct{ Member member.Member }

// Refresh requests one refresh. It makes all its changes in a single patch, because the provider sends a second refresh if
// it sees another update before its cache contains its own write.
func (r Refresher) Refresh(ctx context.Context, m capi.Machine, t protocol.Target) (string, error) {
	var err error
	for range maxRequestWrites {
		_, err = r.Member.Annotate(ctx, r.Member.Kinds.Machine, m.Meta, requestPatch(m.Annotations, t.String()))
		if !errors.Is(err, member.ErrStale) {
			break
		}
		again, found, readErr := r.Member.Machine(ctx, r.Member.Live, m.Key())
		if readErr != nil {
			return "", &k8sd.Error{Class: k8sd.NotSent, Err: readErr}
		}
		if err := stillValid(m, again, found); err != nil {
			return "", &k8sd.Error{Class: k8sd.NotSent, Err: err}
		}
		m = again
	}
	var apiStatus apierrors.APIStatus
	switch {
	case err == nil:
		return protocol.ChangeAsked, nil
	case errors.Is(err, member.ErrStale), errors.As(err, &apiStatus) && apiStatus.Status().Code < http.StatusInternalServerError:
		return "", &k8sd.Error{Class: k8sd.NotSent, Err: err}
	}
	return "", &k8sd.Error{Class: k8sd.Unknown, Err: err} // a write that ends with a timeout or a server error may have taken effect
}

// stillValid returns an error if the decision to refresh a machine does not apply to its current state.
func stillValid(decided, current capi.Machine, found bool) error {
	switch {
	case !found, current.UID != decided.UID, protocol.Foreign(current.Annotations),
		current.Annotations[protocol.AttemptKey] != decided.Annotations[protocol.AttemptKey]:
		return errNotInUpgrade
	case current.KubeletVersion != decided.KubeletVersion:
		return errVersionChanged
	}
	return nil
}

// requestPatch returns the patch that requests a refresh. A change that the providers repeated after an earlier attempt of
// this upgrade is kept, so that it is followed. All other annotations are removed, since the providers would report their
// result as that of this request.
func requestPatch(annotations map[string]string, target string) member.Patch {
	marks := providerKeys.Read(annotations)
	text, requested := annotations[protocol.RequestKey]
	request := protocol.ParseRequest(text)
	attempt, _ := protocol.ParseAttempt(annotations[protocol.AttemptKey]) // the engine has just written it
	unfinished := requested && marks.HasChangeID && (marks.Status == protocol.StatusInProgress || marks.Status == protocol.StatusDone)
	follow := unfinished && request.Target == target && attempt.Count > 1
	if marks.Release == protocol.PollOnly {
		marks.Release = ""
	}
	request.Superseded = request.Superseded || requested && request.Target != target
	request.Target, request.Release = target, cmp.Or(marks.Release, request.Release)
	request.RepeatUntil, request.Repeated, request.From = time.Time{}, false, ""
	if unfinished && !follow { // it may still run, and may have changed the node
		request.Again, request.Release = true, ""
	}
	p := member.Patch{
		providerKeys.To: target, providerKeys.LastFailed: nil, providerKeys.Release: nil, protocol.RequestKey: request.Format(),
		engineKeys.Status: protocol.StatusInProgress, engineKeys.ChangeID: protocol.ChangeAsked,
	}
	if !follow {
		p[providerKeys.Status], p[providerKeys.ChangeID] = nil, nil
	}
	return p
}

// Status derives the status of a refresh from the providers' annotations, and the cause of a failure from their events.
func (r Refresher) Status(ctx context.Context, m capi.Machine, _ string) (k8sd.Status, error) {
	attempt, err := member.Attempt(m)
	if err != nil {
		return k8sd.Status{}, err
	}
	s := status(m, attempt, r.Member.Clock.Now())
	if s.Status == k8sd.StatusFailed && s.ErrorMessage == "" {
		s.ErrorMessage = r.lastFailureMessage(ctx, m, attempt.SentAt)
	}
	return s, nil
}

// lastFailureMessage returns the message of the machine's latest failure event since a time. It is empty if there is none,
// or if events cannot be read.
func (r Refresher) lastFailureMessage(ctx context.Context, m capi.Machine, since time.Time) string {
	var events corev1.EventList
	err := r.Member.Live.List(ctx, &events, client.InNamespace(m.Namespace), client.MatchingFields{
		"involvedObject.uid": string(m.UID), "reason": protocol.EventFailed,
	})
	if err != nil {
		log.FromContext(ctx).V(1).Info("the events of a machine cannot be read", "machine", m.Name, "error", err.Error())
		return ""
	}
	text, newest := "", since.Truncate(time.Second)
	for _, e := range events.Items {
		at := e.LastTimestamp.Time
		if at.IsZero() {
			at = e.EventTime.Time
		}
		if e.Type == corev1.EventTypeWarning && !at.Before(newest) {
			text, newest = e.Message, at
		}
	}
	return k8sd.Reason(text)
}

// TakeBack revokes the request if it is unchanged. The patch tests the annotation's value instead of the resourceVersion,
// which changes with every status update. If no change was reported, the machine's release is restored until one is.
func (r Refresher) TakeBack(ctx context.Context, m capi.Machine, over bool) (capi.Meta, error) {
	operations := revokeOperations(m.Annotations, over, r.Member.Clock.Now())
	if len(operations) == 0 {
		return m.Meta, nil
	}
	body, err := json.Marshal(append([]operation{{"test", "/metadata/uid", string(m.UID)}}, operations...))
	if err != nil {
		return m.Meta, err
	}
	o := capi.Named(r.Member.Kinds.Machine, m.Namespace, m.Name)
	err = r.Member.Writer.Patch(ctx, o, client.RawPatch(types.JSONPatchType, body), client.FieldOwner(member.FieldOwner))
	switch {
	case apierrors.IsNotFound(err), apierrors.IsInvalid(err), apierrors.IsConflict(err):
		return m.Meta, fmt.Errorf("withdrawing the request of machine %s: %w", m.Key(), errors.Join(member.ErrStale, err))
	case err != nil:
		return m.Meta, fmt.Errorf("withdrawing the request of machine %s: %w", m.Key(), err)
	}
	after := m.Meta
	after.ResourceVersion, after.Annotations = o.GetResourceVersion(), o.GetAnnotations()
	return after, nil
}

// operation is one operation of a JSON patch.
type operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value string `json:"value,omitempty"`
}

func revokeOperations(annotations map[string]string, over bool, now time.Time) []operation {
	text, requested := annotations[protocol.RequestKey]
	if !requested {
		return nil
	}
	var operations []operation
	marks, request := providerKeys.Read(annotations), protocol.ParseRequest(text)
	active := marks.HasTo && marks.To == request.Target
	over = over && !recentlyRepeated(annotations, now)
	if active {
		operations = append(operations, operation{"test", path(providerKeys.To), marks.To}, operation{Op: "remove", Path: path(providerKeys.To)})
	}
	if marks.LastFailed != "" { // it would block the providers' MachineDeployment controller forever
		operations = append(operations, operation{Op: "remove", Path: path(providerKeys.LastFailed)})
	}
	next := request
	next.Again = abandonedMayRun(request, marks, over)
	if active && maySend(marks, over) {
		next.RepeatUntil = now.Add(revokedWait(annotations)).UTC()
	}
	switch {
	case changeEnded(marks, over):
		operations = append(operations, operation{Op: "remove", Path: path(providerKeys.ChangeID)})
		if marks.Status != "" {
			operations = append(operations, operation{Op: "remove", Path: path(providerKeys.Status)})
		}
	case active && untried(marks) && request.Release != "":
		operations = append(operations, operation{"add", path(providerKeys.Release), request.Release})
		attempt, _ := protocol.ParseAttempt(annotations[protocol.AttemptKey]) // without a version the release is removed again
		next.From = attempt.From
	}
	if next != request {
		operations = append(operations, operation{"add", path(protocol.RequestKey), next.Format()})
	}
	return operations
}

// recentlyRepeated reports whether the open change is a retry by the provider, whose own timeout has not passed.
func recentlyRepeated(annotations map[string]string, now time.Time) bool {
	return providerKeys.Read(annotations).ChangeOpen() && now.Before(protocol.RepeatedAt(annotations).Add(timeout(annotations)))
}

// changeEnded reports whether the Machine names a change that is over, or one that had nothing to do.
func changeEnded(marks protocol.Annotations, over bool) bool {
	return marks.HasChangeID && (over || marks.ChangeID == "")
}

// untried reports whether the provider has recorded neither a change nor a failure.
func untried(marks protocol.Annotations) bool { return !marks.HasChangeID && marks.LastFailed == "" }

// maySend reports whether the provider may be sending a refresh while its request is revoked, or has sent one that must be followed.
func maySend(marks protocol.Annotations, over bool) bool {
	nothingToDo := marks.HasChangeID && marks.ChangeID == ""
	timedOut := over && marks.ChangeOpen()
	return !nothingToDo && !timedOut
}

// abandonedMayRun reports whether an abandoned refresh may still be running. That is ruled out once another one has
// started, because k8sd runs one at a time.
func abandonedMayRun(request protocol.Request, marks protocol.Annotations, over bool) bool {
	if marks.ChangeID != "" {
		return over
	}
	return request.Again && marks.LastFailed == ""
}

// path returns the JSON pointer of an annotation.
func path(key string) string { return "/metadata/annotations/" + strings.ReplaceAll(key, "/", "~1") }
