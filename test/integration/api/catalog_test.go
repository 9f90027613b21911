// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

var _ = It("blocks and accepts withdrawn releases with the printed commands, and keeps the rest of the catalog", func(ctx SpecContext) {
	const first, second = "v1.33.5+rke2r1", "v1.34.2+rke2r1"
	c := &fleetv1.VersionCatalog{
		Namespace: "default", Name: "withdrawn", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceRKE2},
	}
	Expect(hub.Create(ctx, c)).To(Succeed())
	p := &fleetv1.RolloutPolicy{ObjectMeta: c.ObjectMeta}
	p.Spec.Target.Follow = &fleetv1.Follow{Catalog: c.Name}
	command := regexp.MustCompile(`^kubectl patch versioncatalog withdrawn -n default --type=json -p '(.*)'$`)
	const block, accept = 0, 1
	printed := func(version string, step int) client.Patch {
		p.Status.Steps = []fleetv1.PolicyStep{{Withdrawn: version}}
		state := &hubstate.State{Policies: []*fleetv1.RolloutPolicy{p}, Catalogs: []*fleetv1.VersionCatalog{c}}
		line := advice.Required(state, c.CreationTimestamp.Time)[0].Steps[step].Command("", "")
		Expect(line).To(MatchRegexp(command.String()))
		return client.RawPatch(types.JSONPatchType, []byte(command.FindStringSubmatch(line)[1]))
	}
	outdated := printed(second, block)
	Expect(strict.Patch(ctx, c, printed(first, accept))).To(Succeed())
	Expect(strict.Patch(ctx, c.DeepCopy(), outdated)).NotTo(Succeed(), "it would replace the list")
	Expect(strict.Patch(ctx, c, printed(second, block))).To(Succeed())
	Expect(strict.Patch(ctx, c, printed(first, block))).To(Succeed())
	Expect(c.Spec.Source).To(Equal(fleetv1.SourceRKE2))
	Expect(c.Spec.Versions).To(ConsistOf(
		fleetv1.ListedVersion{Version: first, Accepted: true, Blocked: true}, fleetv1.ListedVersion{Version: second, Blocked: true}))
})
