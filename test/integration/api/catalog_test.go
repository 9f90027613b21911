// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
)

var _ = It("blocks and accepts withdrawn releases with the printed commands, and keeps the rest of the catalog", func(ctx SpecContext) {
	own := fleetv1.ListedVersion{Version: "v1.32.1", Blocked: true}
	c := &fleetv1.VersionCatalog{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "withdrawn"},
		Spec:       fleetv1.VersionCatalogSpec{Source: fleetv1.SourceRKE2, Versions: []fleetv1.ListedVersion{own}},
	}
	Expect(hub.Create(ctx, c)).To(Succeed())
	p := &fleetv1.RolloutPolicy{ObjectMeta: c.ObjectMeta}
	p.Spec.Target.Follow, p.Status.Steps = &fleetv1.Follow{Catalog: c.Name}, []fleetv1.PolicyStep{{Withdrawn: "v1.33.5+rke2r1"}, {Withdrawn: "v1.34.2+rke2r1"}}
	needs := advice.Required(&hubstate.State{Objects: hubstate.Objects{Policies: []*fleetv1.RolloutPolicy{p}, Catalogs: []*fleetv1.VersionCatalog{c}}}, c.CreationTimestamp.Time)
	command := regexp.MustCompile(`^echo '(.*)' \| kubectl apply -n default --server-side --force-conflicts --field-manager=(\S+) -f -$`)
	for _, way := range append(needs[0].Steps, needs[1].Steps[0]) {
		parts := command.FindStringSubmatch(way.Command("", ""))
		Expect(parts).NotTo(BeEmpty(), way.Command("", ""))
		Expect(strict.Patch(ctx, c.DeepCopy(), client.RawPatch(types.ApplyPatchType, []byte(parts[1])), client.FieldOwner(parts[2]), client.ForceOwnership)).To(Succeed())
	}
	Expect(hub.Get(ctx, client.ObjectKeyFromObject(c), c)).To(Succeed())
	Expect(c.Spec.Source).To(Equal(fleetv1.SourceRKE2))
	Expect(c.Spec.Versions).To(ConsistOf(own, fleetv1.ListedVersion{Version: "v1.33.5+rke2r1", Accepted: true}, fleetv1.ListedVersion{Version: "v1.34.2+rke2r1", Blocked: true}))
})
