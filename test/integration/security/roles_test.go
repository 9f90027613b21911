// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/env"
)

var _ = It("shows no Secret to fleet operators", func(ctx SpecContext) {
	err := userClient(ctx, "edith", "windlass-editor").List(ctx, &corev1.SecretList{}, client.InNamespace(env.HubNamespace))
	Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
})
