// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/test/build"
)

// HoldSnaps gives each existing node group a bootstrap configuration that holds the k8s snap. It can be called once.
func (m *Management) HoldSnaps(ctx context.Context) error {
	const hold = `{"postRunCommands": ["snap refresh k8s --hold"]}`
	crds, err := ReadCRDs(filepath.Join(m.world.root, "test", "env", "testdata"), "ck8sconfigtemplates.yaml")
	if err != nil {
		return err
	}
	controlPlanes, pools := capi.List(build.ControlPlaneGVK()), &clusterv1.MachineDeploymentList{}
	if err := errors.Join(m.install(ctx, crds), m.Client.List(ctx, controlPlanes), m.Client.List(ctx, pools)); err != nil {
		return err
	}
	var errs []error
	for i := range controlPlanes.Items {
		errs = append(errs, m.Client.Patch(ctx, &controlPlanes.Items[i], client.RawPatch(types.MergePatchType, []byte(`{"spec": {"spec": `+hold+`}}`))))
	}
	for _, pool := range pools.Items {
		ref := pool.Spec.Template.Spec.Bootstrap.ConfigRef
		manifest := fmt.Appendf(nil, `{"apiVersion": "%s/v1beta2", "kind": %q, "metadata": {"namespace": %q, "name": %q}, "spec": {"template": {"spec": %s}}}`,
			ref.APIGroup, ref.Kind, pool.Namespace, ref.Name, hold)
		template := &unstructured.Unstructured{}
		errs = append(errs, template.UnmarshalJSON(manifest), m.Client.Create(ctx, template))
	}
	return errors.Join(errs...)
}
