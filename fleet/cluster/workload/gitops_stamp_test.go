// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestWithPlainHelmTheStampOfATemplateShowsItsAnnotation(t *testing.T) {
	annotations := map[string]string{"meta.helm.sh/release-name": "eu"}
	get := func(context.Context, string, capi.Ref) (*unstructured.Unstructured, error) {
		u := &unstructured.Unstructured{}
		u.SetName("eu-v1.33.4")
		u.SetAnnotations(annotations)
		return u, nil
	}
	pool := workload.PoolTemplate{Version: "v1.33.4", Kind: "AWSMachineTemplate", Name: "eu-v1.33.4"}
	tool, err := workload.Tool{}.WithTemplates(t.Context(), get, capi.Cluster{}, []workload.PoolTemplate{pool})
	if err != nil {
		t.Fatal(err)
	}
	hasChanged := func() bool {
		template := workload.StampedObject{Ref: pool.Ref}
		stamp, err := workload.ReadStamp(t.Context(), get, template)
		if err != nil {
			t.Fatal(err)
		}
		return stamp != tool.Stamps()[template]
	}
	before := hasChanged()
	annotations["helm.sh/resource-policy"] = "keep"
	if diff := cmp.Diff([]bool{false, true}, []bool{before, hasChanged()}); diff != "" {
		t.Errorf("changed before and after the annotation (-want +got):\n%s", diff)
	}
}
