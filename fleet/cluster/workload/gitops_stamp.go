// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"context"
	"crypto/sha256"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

// A user fixes a warning with a commit or with an edit of the tool's objects, and either shows in one of those objects. Their stamps
// tell whether the tool and the templates of a cluster are worth reading again.

// Stamp changes when an object is edited, or applies another revision. Unlike a resourceVersion, it outlasts a periodic sync by Flux.
type Stamp [sha256.Size]byte

// StampedObject is an object of a management cluster in which the fix of a warning would show.
type StampedObject struct {
	capi.Ref

	Namespace string
}

func (o object) stampOf(u *unstructured.Unstructured) Stamp {
	return sha256.Sum256(fmt.Appendln(nil, u.GetGeneration(), u.GetLabels(), u.GetAnnotations(), o.Status.LastAppliedRevision, o.describe()))
}

// Stamps returns the objects of the tool as they were read. Without any, as with plain Helm, it returns a template that would be deleted.
func (t Tool) Stamps() map[StampedObject]Stamp {
	stamps := map[StampedObject]Stamp{}
	for _, o := range t.chain {
		stamps[StampedObject{capi.Ref{Group: groups[o.ref.Kind], Kind: o.ref.Kind, Name: o.ref.Name}, o.ref.Namespace}] = o.stamp
	}
	if u := t.prunedTemplate; u != nil && len(t.chain) == 0 {
		stamps[u.StampedObject] = u.stamp
	}
	return stamps
}

// stampedTemplate is a template as it was read.
type stampedTemplate struct {
	StampedObject

	stamp Stamp
}

// ReadStamp returns the current stamp of an object. It is zero if that does not exist.
func ReadStamp(ctx context.Context, get Getter, of StampedObject) (Stamp, error) {
	u, err := get(ctx, of.Namespace, of.Ref)
	if u == nil {
		return Stamp{}, err
	}
	o, err := decode(ToolRef{Kind: of.Kind}, u)
	return o.stamp, err
}
