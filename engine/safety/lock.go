// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// The code in lock*.go lets one control plane machine of a cluster be upgraded at a time, across controllers and processes. The lock
// is a ConfigMap next to the Cluster, in the format of the Canonical Kubernetes providers
// (docs/development/in-place-upgrade-protocol.md), so that they and this engine exclude each other. It is always read live. It is
// created to acquire the lock and deleted to release it, and only if it has not changed since it was read.

// ErrMalformedLock means that the lock cannot be parsed while a machine of the cluster may be upgrading. Acquire removes such
// a lock once no other machine is upgrading.
var ErrMalformedLock = errors.New("the lock cannot be read")

// LockHolder is the machine that holds the lock.
type LockHolder struct {
	Name, Namespace string
	// UID is the UID of the machine. It is empty in a lock that the providers created.
	UID types.UID
	// Gone means that the machine does not exist any more, or has been replaced by one of the same name.
	Gone bool
}

// Lock manages the locks of all clusters of one management cluster.
type Lock struct{ Member member.Member }

// Acquire acquires the lock for a machine unless another one holds it, and reports whether the machine holds it now. It is
// idempotent. The caller should retry after member.ErrStale, and wait after ErrMalformedLock.
func (l Lock) Acquire(ctx context.Context, c capi.Cluster, m capi.Machine) (bool, error) {
	current, err := l.read(ctx, c)
	switch {
	case err != nil:
		return false, err
	case current.malformed != nil:
		return false, l.repair(ctx, c, m, current)
	case current.config != nil:
		if current.holder.isMachine(m) {
			return true, nil
		}
		if gone, err := l.isGone(ctx, current.holder); err != nil || !gone {
			return false, err
		}
		if err := l.remove(ctx, current.config); err != nil {
			return false, err
		}
	}
	err = l.Member.Writer.Create(ctx, configMap(c, m), client.FieldOwner(member.FieldOwner))
	switch {
	case apierrors.IsAlreadyExists(err):
		return false, fmt.Errorf("lock %s: %w", key(c), member.ErrStale)
	case err != nil:
		return false, fmt.Errorf("creating lock %s: %w", key(c), err)
	}
	return true, nil
}

// Release releases the lock. It does nothing if another machine holds it, for example a new one of the same name.
func (l Lock) Release(ctx context.Context, c capi.Cluster, h LockHolder) error {
	current, err := l.read(ctx, c)
	if err != nil || current.config == nil || current.malformed != nil || !current.holder.same(h) {
		return err
	}
	return l.remove(ctx, current.config)
}

// Holder returns the holder of the lock, or nil. It returns ErrMalformedLock like Acquire, but repairs nothing.
func (l Lock) Holder(ctx context.Context, c capi.Cluster) (*LockHolder, error) {
	current, err := l.read(ctx, c)
	switch {
	case err != nil || current.config == nil:
		return nil, err
	case current.malformed != nil:
		return nil, fmt.Errorf("lock %s: %w: %w", key(c), ErrMalformedLock, current.malformed)
	}
	current.holder.Gone, err = l.isGone(ctx, current.holder)
	return &current.holder, err
}

// state is the lock as it was read. config is nil if there is no lock.
type state struct {
	config    *corev1.ConfigMap
	holder    LockHolder
	malformed error
}

func (l Lock) read(ctx context.Context, c capi.Cluster) (state, error) {
	config := &corev1.ConfigMap{}
	err := l.Member.Live.Get(ctx, key(c), config)
	switch {
	case apierrors.IsNotFound(err):
		return state{}, nil
	case err != nil:
		return state{}, fmt.Errorf("reading lock %s: %w", key(c), err)
	}
	holder, err := decode(config, c)
	return state{config: config, holder: holder, malformed: err}, nil
}

// repair removes a lock that cannot be read if no other machine is upgrading, and then returns ErrStale so that the caller retries.
func (l Lock) repair(ctx context.Context, c capi.Cluster, waiting capi.Machine, current state) error {
	machines, err := l.Member.Machines(ctx, l.Member.Live, c.Key())
	if err != nil {
		return err
	}
	for _, m := range machines {
		if member.Busy(m) && m.Name != waiting.Name {
			return fmt.Errorf("lock %s: %w while machine %s is being upgraded: %w", key(c), ErrMalformedLock, m.Name,
				current.malformed)
		}
	}
	if err := l.remove(ctx, current.config); err != nil {
		return err
	}
	return fmt.Errorf("lock %s was malformed and has been removed: %w", key(c), member.ErrStale)
}

// isGone reports whether the machine of a holder does not exist any more.
func (l Lock) isGone(ctx context.Context, h LockHolder) (bool, error) {
	m, found, err := l.Member.Machine(ctx, l.Member.Live, h.Key())
	return err == nil && (!found || h.UID != "" && h.UID != m.UID), err
}

func (l Lock) remove(ctx context.Context, config *corev1.ConfigMap) error {
	err := l.Member.Writer.Delete(ctx, config, client.Preconditions{
		UID: new(config.UID), ResourceVersion: new(config.ResourceVersion),
	})
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case apierrors.IsConflict(err):
		return fmt.Errorf("removing lock %s: %w", client.ObjectKeyFromObject(config), member.ErrStale)
	case err != nil:
		return fmt.Errorf("removing lock %s: %w", client.ObjectKeyFromObject(config), err)
	}
	return nil
}

func key(c capi.Cluster) types.NamespacedName {
	return types.NamespacedName{Namespace: c.Namespace, Name: protocol.LockName(c.Name)}
}

// Key is the namespace and name of the holder's Machine.
func (h LockHolder) Key() types.NamespacedName {
	return types.NamespacedName{Namespace: h.Namespace, Name: h.Name}
}

// isMachine reports whether the holder is this machine, and not another one of the same name.
func (h LockHolder) isMachine(m capi.Machine) bool {
	return h.Key() == m.Key() && (h.UID == "" || h.UID == m.UID)
}

// same reports whether two holders are the same machine. Either both have the UID or neither has.
func (h LockHolder) same(other LockHolder) bool { return h.Key() == other.Key() && h.UID == other.UID }
