// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"reflect"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (s *session) forbid(kind client.ObjectList) {
	s.hub = interceptor.NewClient(s.env.Operator(), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if reflect.TypeOf(list) == reflect.TypeOf(kind) {
				return apierrors.NewForbidden(schema.GroupResource{Group: fleetv1.GroupVersion.Group}, "", errors.New("no role"))
			}
			return c.List(ctx, list, opts...)
		},
	})
}

func TestPlanDoesNotCallAnUnreadCatalogMissing(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", followsReleases, canaryAndRest, "anyTime: true")
	v.forbid(&fleetv1.VersionCatalogList{})
	v.says("plan prod", "VersionCatalog k8s could not be read", "!does not exist", "[exit code 1]")
}

func TestADryRunRefusesNothingBecauseOfAnUnreadCatalog(t *testing.T) {
	v := emptyViews(t, virtual.ManagementCluster{})
	v.addImageFleet()
	v.create(&fleetv1.Freeze{}, "{metadata: {name: sale}, spec: {scope: {all: true}, reason: sale, by: kim}}")
	v.createImagePolicies("ami-2")
	v.await("staging", "staging", fleetv1.UpgradePending)
	v.silently("cancel staging --reason=later")
	v.env.Run(5 * time.Minute)
	v.forbid(&fleetv1.VersionCatalogList{})
	v.says("restart staging --reason=fixed --dry-run=server", "Nothing was changed", "[exit code 0]")
}

func TestPlanDoesNotCallAnUnreadCheckMissing(t *testing.T) {
	v := newViews(t, "a", "b")
	v.addPolicy("prod", replaceTarget, canaryAndRest, "anyTime: true", "checks: [{name: smoke, at: BeforeCluster}]")
	v.says("plan prod --fail-on refused", "Check smoke does not exist", "[exit code 2]")
	v.forbid(&fleetv1.CheckList{})
	v.says("plan prod --fail-on refused", "no role", "!does not exist", "[exit code 0]")
}
