// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/build"
)

func TestTheTemplateOfAControlPlaneOverwritesTheRelease(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(1) })
	controlPlanes, machines := capi.List(controlPlane), capi.List(machineGVK)
	w.must(w.stored.List(t.Context(), controlPlanes))
	w.must(w.stored.List(t.Context(), machines))
	body := fmt.Appendf(nil, `{"spec":{"machineTemplate":{"metadata":{"annotations":{%q:%q}}}}}`, keys.Release, oldTarget)
	w.must(w.stored.Patch(t.Context(), &controlPlanes.Items[0], client.RawPatch(types.MergePatchType, body)))
	w.settle()
	w.annotate(machineGVK, machines.Items[0].GetName(), map[string]any{keys.Release: target})
	w.settle()
	w.must(w.stored.List(t.Context(), machines))
	w.same("release", oldTarget, machines.Items[0].GetAnnotations()[keys.Release])
}
