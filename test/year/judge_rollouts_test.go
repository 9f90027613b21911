// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/test/virtual"
)

// judgeRollouts compares each view of each rollout that has ended with its record, whatever has happened to its clusters since.
func (j *viewJudge) judgeRollouts() {
	var report struct{ Rollouts []status.Rollout }
	j.decode(&report, "status")
	list := oneLine(j.dashboard.Text(j.t, "/rollouts"))
	records := map[string]fleetv1.RolloutRecordSpec{}
	for _, record := range virtual.List[*fleetv1.RolloutRecord](j.Env) {
		if record.Spec.Part == 1 && record.Spec.Plan != nil {
			records[record.Spec.Rollout.Name] = record.Spec
		}
	}
	for _, ro := range report.Rollouts {
		record, found := records[ro.Name]
		if got := resultOf(ro.Upgrades.Done, ro.Upgrades.Total, ro.Upgrades.Failed); found && (got != recordedResult(record) || ro.Phase != string(record.Phase)) {
			j.object("windlass status has %s and %s for rollout %s, but its record has %s and %s", ro.Phase, got, ro.Name, record.Phase, recordedResult(record))
		}
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](j.Env) {
		record, found := records[ro.Name]
		if !found {
			continue
		}
		j.seenFailedRollouts += min(1, int(record.Failed))
		want := recordedResult(record)
		if page := oneLine(j.dashboard.Text(j.t, "/rollout/"+ro.Namespace+"/"+ro.Name)); !strings.Contains(page, "Upgraded "+want) {
			j.object("the page of rollout %s lacks %q from its record:\n%s", ro.Name, want, page)
		}
		_, row, _ := strings.Cut(list, ro.Name+" ")
		if before, _, _ := strings.Cut(row, " of "); !strings.HasPrefix(row[strings.LastIndex(before, " ")+1:], want) {
			j.object("the list of rollouts lacks %q from the record of %s:\n%s", want, ro.Name, list)
		}
	}
}

func oneLine(page string) string {
	return strings.ReplaceAll(strings.Join(strings.Fields(strings.ReplaceAll(page, "|", "")), " "), " ,", ",")
}

func recordedResult(record fleetv1.RolloutRecordSpec) string {
	return resultOf(int(record.Done), int(record.Plan.Total), int(record.Failed))
}

func resultOf(done, total, failed int) string {
	if failed == 0 {
		return fmt.Sprintf("%d of %d", done, total)
	}
	return fmt.Sprintf("%d of %d, %d failed", done, total, failed)
}
