// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func annotateAControlPlane(ctx SpecContext) {
	page := readPage("platforms/engine-alone.md", "Request an upgrade")
	start := time.Now()
	run(ctx, "windlass catalog add snap v1.36.2")
	Eventually(ctx, output).WithArguments("kubectl get versioncatalog snap -o jsonpath={.status.versions}").Should(ContainSubstring("v1.36.2"))
	page.next("kubectl annotate").run(ctx)
	page.next("kubectl describe").await(ctx)
	Expect(refreshesSince(start)).To(Equal(map[string]int{"ap-3": 3}))
}
