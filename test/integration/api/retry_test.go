// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

var _ = It("lets only a retry change the repository of a ClusterUpgrade", func(ctx SpecContext) {
	cu := upgrade("adopted", "ro", "early")
	create(ctx, cu)
	cu.Spec.Repository = &fleetv1.UpgradeRepository{Name: "clusters", SyncTimeout: metav1.Duration{Duration: time.Minute}, SinceRetry: 1}
	Expect(strict.Update(ctx, cu.DeepCopy())).To(MatchError(ContainSubstring("is immutable")))
	cu.Spec.Retries++
	cu.Spec.ClusterAPI = &fleetv1.ClusterAPITarget{}
	Expect(strict.Update(ctx, cu)).To(Succeed())
})
