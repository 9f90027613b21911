// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// shortScenarios are the only scenarios of make test. Each shows one main job in a few seconds.
var shortScenarios = []string{
	// test/virtual
	"TestTheWaveAfterASoakIsForecastAndAnnounced",
	"TestOnlyMachinesWhoseMeasuredDurationFitsIntoTheWindowStart",
	"TestAFreezeHoldsOnlyWhenNoMachineCanStart",
	"TestARolloutFinishesAfterAHubCrashAtAnyWrite",
	"TestAnIdleHubReadsEachTemplateFourTimesAnHour",
	// engine
	"TestANodeThatAlwaysFailsIsRefreshedThreeTimesInAnHour",
	// cmd/windlass
	"TestTheGuideToNodeImagesWorks",
	"TestTheGitOpsGuideWorks",
	"TestCommandsFollowAnUpgradeByPullRequests",
	"TestCommandsReportAFailingCheck",
	"TestARequestForApprovalShowsTheImages",
	"TestTheCommandsShowARollback",
	"TestExplanationsMatchGoldenFiles",
}

// LeftToLong is the message with which Scenario skips a test.
const LeftToLong = "make test-long runs this test"

// Scenario leaves a test to make test-long, unless it is one of shortScenarios. virtual.New calls it, so a new test of a virtual
// fleet does not lengthen make test.
func Scenario(t testing.TB) {
	t.Helper()
	name, _, _ := strings.Cut(t.Name(), "/")
	if os.Getenv("WINDLASS_SAMPLE") == "short" && !slices.Contains(shortScenarios, name) {
		t.Skip(LeftToLong)
	}
}
