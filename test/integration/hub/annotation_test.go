// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"fmt"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
)

// canonicalAnnotation needs no policy. It shows that the agent's own permissions are enough to answer it.
func canonicalAnnotation(ctx context.Context, g Gomega) {
	const name, path = "annotated", "south/annotated/us-1"
	_, err := world.AddCluster(ctx, south, build.Cluster(name, "us-1").Label(specLabel, name).ControlPlane(3).At(oldVersion).Release(oldTarget))
	g.Expect(err).NotTo(HaveOccurred())
	objects, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	controlPlane, member := objects.Groups[0], world.Members[south].Server.Client
	request := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, protocol.Provider.To, nextTarget)
	g.Expect(member.Patch(ctx, controlPlane, client.RawPatch(types.MergePatchType, request))).To(Succeed())
	g.Eventually(ctx, func() (map[string]string, error) {
		err := member.Get(ctx, client.ObjectKeyFromObject(controlPlane), controlPlane)
		return controlPlane.GetAnnotations(), err
	}).Should(HaveKeyWithValue(protocol.Provider.Release, nextTarget))
	g.Expect(refreshes(ctx, g, path)).To(HaveEach(1))
}
