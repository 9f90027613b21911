// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// uninterruptible returns a context for writes that belong together. It outlives Ctrl-C, for a limited time.
func uninterruptible(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
}

// write creates the Secret and has the ManagementCluster use it. If that fails, the hub is as before.
func (h Hub) write(ctx context.Context, old *fleetv1.ManagementCluster, secret *corev1.Secret, mc *fleetv1.ManagementCluster) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	ctx, stop := uninterruptible(ctx)
	defer stop()
	if err := h.Create(ctx, secret, fieldOwner); err != nil {
		return fmt.Errorf("creating Secret %s/%s: %w", secret.Namespace, secret.Name, err)
	}
	var err error
	if old.UID == "" {
		err = h.Create(ctx, mc, fieldOwner)
	} else {
		spec, s := mc.Spec, stateOf(mc)
		old.DeepCopyInto(mc)
		err = h.update(ctx, mc, func(mc *fleetv1.ManagementCluster) {
			mc.Spec = spec
			s.writeTo(mc)
		})
	}
	if err == nil {
		return nil
	}
	if now, unknown := h.Find(ctx, mc.Name); unknown == nil && now.Spec.KubeconfigSecretRef.Name == secret.Name {
		now.DeepCopyInto(mc) // only the response was lost
		return nil
	}
	err = fmt.Errorf("writing ManagementCluster %s/%s: %w", mc.Namespace, mc.Name, err)
	if left := h.Delete(ctx, secret); client.IgnoreNotFound(left) != nil {
		err = fmt.Errorf("%w; Secret %s/%s is unused, and deleting it failed: %w", err, secret.Namespace, secret.Name, left)
	}
	return err
}

// update patches a ManagementCluster. It retries conflicts with the hub's status writes, but fails if the spec has changed.
func (h Hub) update(ctx context.Context, mc *fleetv1.ManagementCluster, change func(*fleetv1.ManagementCluster)) error {
	generation := mc.Generation
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		changed := mc.DeepCopy()
		change(changed)
		// Not a server-side apply, which would add the namespaces to those that another manager has written.
		err := h.Patch(ctx, changed, client.MergeFromWithOptions(mc, client.MergeFromWithOptimisticLock{}), fieldOwner)
		if err == nil {
			changed.DeepCopyInto(mc)
		}
		if !apierrors.IsConflict(err) {
			return err
		}
		now, readErr := h.Find(ctx, mc.Name)
		if readErr != nil {
			return readErr
		}
		if now.Generation != generation || now.UID != mc.UID {
			return errors.New("it was changed while this command ran")
		}
		now.DeepCopyInto(mc)
		return err
	})
}

// restore has a ManagementCluster use its old Secret again, and then deletes the new one.
func (h Hub) restore(ctx context.Context, old, mc *fleetv1.ManagementCluster, secret *corev1.Secret) error {
	ctx, stop := uninterruptible(ctx)
	defer stop()
	err := h.update(ctx, mc, func(mc *fleetv1.ManagementCluster) {
		s := stateOf(old)
		s.Agent = stateOf(mc).Agent
		s.writeTo(mc)
		mc.Spec.KubeconfigSecretRef = old.Spec.KubeconfigSecretRef
	})
	if err != nil {
		return fmt.Errorf("restoring spec.kubeconfigSecretRef.name %q of ManagementCluster %s/%s: %w",
			old.Spec.KubeconfigSecretRef.Name, mc.Namespace, mc.Name, err)
	}
	return h.deleteSecrets(ctx, secret.Name)
}

// deleteReplaced deletes the Secrets of earlier credentials, and then their names from the ManagementCluster.
func (h Hub) deleteReplaced(ctx context.Context, mc *fleetv1.ManagementCluster) error {
	ctx, stop := uninterruptible(ctx)
	defer stop()
	s := stateOf(mc)
	obsolete := ownSecrets(mc, s.Replaced...)
	if !mc.Spec.RenewToken {
		obsolete = append(obsolete, mc.RenewedTokenSecret())
	}
	obsolete = slices.DeleteFunc(obsolete, func(name string) bool { return name == mc.Spec.KubeconfigSecretRef.Name })
	if err := h.deleteSecrets(ctx, obsolete...); err != nil {
		return err
	}
	s.Replaced = nil
	return h.update(ctx, mc, s.writeTo)
}

// ownSecrets filters names of Secrets, and keeps what register has created for a ManagementCluster.
func ownSecrets(mc *fleetv1.ManagementCluster, names ...string) []string {
	prefix := Registration{Name: mc.Name}.secretPrefix()
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.HasPrefix(name, prefix) })
}

func (h Hub) deleteSecrets(ctx context.Context, names ...string) error {
	for _, name := range names {
		secret := &corev1.Secret{Namespace: h.Namespace, Name: name}
		if err := client.IgnoreNotFound(h.Delete(ctx, secret)); err != nil {
			return fmt.Errorf("deleting Secret %s/%s: %w", h.Namespace, name, err)
		}
	}
	return nil
}
