// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func upgradeTheMinorVersion(ctx SpecContext) {
	page := readPage("tasks/minor-upgrade.md", "Add a temporary policy")
	start := time.Now()
	applyStages(ctx, "72h", "4h", "v1.35.10", "v1.36.2")
	awaitStatus(ctx, "v1.35.10")

	page.next("windlass policy new").run(ctx)
	page.next("cat minor.yaml").run(ctx)
	page.next("windlass preflight").run(ctx)
	Expect(run(ctx, "windlass plan -f minor.yaml")).NotTo(Or(ContainSubstring("both select"), ContainSubstring("selects it too")))
	run(ctx, "sed -i 's/soakDuration: 24h/soakDuration: 2s/' minor.yaml")
	page.next("kubectl apply").run(ctx)
	page.next("windlass status").await(ctx)
	Expect(fleet.Running("v1.36.2")).To(ConsistOf("eu-1"))

	page.next("windlass approve").run(ctx)
	page.next("windlass approve").run(ctx)
	awaitStatus(ctx, "No action required. No cluster is being upgraded")
	Expect(fleet.Running("v1.36.2")).To(ConsistOf(stagedFleet))
	expectOrder(start, "eu-1", "us-1", "us-2", "eu-2")
	page.next("kubectl delete").run(ctx)
}
