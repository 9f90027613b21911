// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func stopARelease(ctx SpecContext) {
	page := readPage("tasks/roll-back.md", "Stop the release")
	start := time.Now()
	applyPair(ctx, "v1.35.14", "1h", "  checkWorkloads: false\n")
	awaitStatus(ctx, soaking)
	page.next("windlass catalog block").run(ctx)
	page.next("windlass status").await(ctx)
	page.next("windlass cancel").run(ctx)
	_, err := output(ctx, "windlass rollback eu-3 --reason test")
	Expect(err).To(MatchError(MatchRegexp(`in-place upgrade.\s+Block\s+the\s+release`)))
	page.next("windlass catalog add").run(ctx)
	Eventually(ctx, fleet.Running).WithArguments("v1.35.15").Should(ConsistOf("eu-3"))
	Expect(refreshesSince(start)).NotTo(HaveKey("us-3"))
}
