// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// FieldOwner is the engine's name in managed fields.
const FieldOwner = "windlass-engine"

// retryDelay is the requeue delay after a conflict. The watch event usually arrives sooner.
const retryDelay = time.Second

// ErrStale means that the object has changed or was deleted since it was read: read it and decide again.
var ErrStale = errors.New("the object has changed since it was read")

// Member is one management cluster. All fields but Events are required.
type Member struct {
	// Cache reads from the cache, Live from the API server.
	Cache, Live client.Reader
	// Writer must refuse to write when this process may not be the leader any more (see Gate).
	Writer client.Writer
	// Events records events in the management cluster. It is optional.
	Events events.EventRecorder
	// Kinds are the Cluster API kinds that the management cluster serves.
	Kinds capi.Kinds
	// SnapFolders are the node directories from which a snap file may be installed.
	SnapFolders protocol.SnapFolders
	// Clock is used for all decisions.
	Clock clock.PassiveClock
}

// Patch changes annotations: the new text of each key, or nil to remove the key.
type Patch map[string]any

// Reduced returns the patch without the keys that already have the wanted value.
func (p Patch) Reduced(annotations map[string]string) Patch {
	reduced := Patch{}
	for key, value := range p {
		now, present := annotations[key]
		if value == nil && present || value != nil && (!present || value != now) {
			reduced[key] = value
		}
	}
	return reduced
}

// Annotate patches the annotations of an object and returns its new annotations and resourceVersion. It returns
// ErrStale if the object has changed since it was read, and writes nothing if the patch changes nothing.
func (m Member) Annotate(ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, p Patch) (capi.Meta, error) {
	p = p.Reduced(seen.Annotations)
	if len(p) == 0 {
		return seen, nil
	}
	body, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"uid": seen.UID, "resourceVersion": seen.ResourceVersion, "annotations": p,
	}})
	if err != nil {
		return seen, err
	}
	o := capi.Named(gvk, seen.Namespace, seen.Name)
	err = m.Writer.Patch(ctx, o, client.RawPatch(types.MergePatchType, body), client.FieldOwner(FieldOwner))
	switch {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err), apierrors.IsInvalid(err):
		return seen, fmt.Errorf("%s %s: %w", gvk.Kind, seen.Key(), errors.Join(ErrStale, err))
	case err != nil:
		return seen, fmt.Errorf("patching %s %s: %w", gvk.Kind, seen.Key(), err)
	}
	seen.ResourceVersion, seen.Annotations = o.GetResourceVersion(), o.GetAnnotations()
	return seen, nil
}

// Machine reads one machine. It returns false if the machine does not exist.
func (m Member) Machine(ctx context.Context, r client.Reader, key types.NamespacedName) (capi.Machine, bool, error) {
	o := capi.Object(m.Kinds.Machine)
	if err := r.Get(ctx, key, o, client.UnsafeDisableDeepCopy); err != nil {
		return capi.Machine{}, false, client.IgnoreNotFound(fmt.Errorf("reading machine %s: %w", key, err))
	}
	return capi.ParseMachine(o), true, nil
}

// Cluster reads one cluster. It returns false if the cluster does not exist.
func (m Member) Cluster(ctx context.Context, r client.Reader, key types.NamespacedName) (capi.Cluster, bool, error) {
	o := capi.Object(m.Kinds.Cluster)
	if err := r.Get(ctx, key, o, client.UnsafeDisableDeepCopy); err != nil {
		return capi.Cluster{}, false, client.IgnoreNotFound(fmt.Errorf("reading cluster %s: %w", key, err))
	}
	return capi.ParseCluster(o), true, nil
}

// Machines reads all machines of a cluster, control plane and workers.
func (m Member) Machines(ctx context.Context, r client.Reader, cluster types.NamespacedName) ([]capi.Machine, error) {
	list := capi.List(m.Kinds.Machine)
	err := r.List(ctx, list, client.InNamespace(cluster.Namespace),
		client.MatchingLabels{capi.ClusterNameLabel: cluster.Name}, client.UnsafeDisableDeepCopy) // they are only read
	if err != nil {
		return nil, fmt.Errorf("listing the machines of cluster %s: %w", cluster, err)
	}
	machines := make([]capi.Machine, 0, len(list.Items))
	for i := range list.Items {
		machines = append(machines, capi.ParseMachine(&list.Items[i]))
	}
	return machines, nil
}

// Attempt reads the attempt on a machine.
func Attempt(m capi.Machine) (protocol.Attempt, error) {
	return protocol.ParseAttempt(m.Annotations[protocol.AttemptKey])
}

// Busy reports whether an upgrade of the machine is requested or may be running, or its node is still cordoned for
// one. An attempt that cannot be read counts as busy.
func Busy(machine capi.Machine) bool {
	_, cordoned := machine.Annotations[protocol.DrainKey]
	if cordoned || protocol.OnMachine.Read(machine.Annotations).Busy() || protocol.Foreign(machine.Annotations) ||
		!protocol.RepeatUntil(machine.Annotations).IsZero() {
		return true
	}
	attempt, err := Attempt(machine)
	return err != nil || attempt.FailedAt.Before(attempt.SentAt)
}

// RetryIfStale returns a short delay for ErrStale, which is not a failure. It returns other errors unchanged.
func RetryIfStale(err error) (time.Duration, error) {
	if errors.Is(err, ErrStale) {
		return retryDelay, nil
	}
	return 0, err
}

// Until returns the requeue delay for a time. It is 0, which does not requeue, only for the zero time.
func Until(at, now time.Time) time.Duration {
	if at.IsZero() {
		return 0
	}
	return max(at.Sub(now), time.Millisecond)
}
