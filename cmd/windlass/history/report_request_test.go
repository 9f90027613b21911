// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestAPeriodIsAMonthAQuarterOrTwoTimes(t *testing.T) {
	now := time.Date(2027, 1, 20, 0, 0, 0, 0, time.UTC)
	for request, want := range map[Request]string{
		{Period: "2026-12"}:                        "2026-12-01 2027-01-01",
		{Period: "2026-Q3"}:                        "2026-07-01 2026-10-01",
		{Period: "2027q1"}:                         "2027-01-01 2027-01-20",
		{Since: "10d", Until: "2026-12-11"}:        "2026-12-01 2026-12-11",
		{Since: "2027-01-02", Until: "2027-06-01"}: "2027-01-02 2027-01-20",
		{Period: "2027-02"}:                        `period "2027-02"`,
		{Period: "2026-Q5"}:                        `period "2026-Q5"`,
		{Since: "2027-01-02", Until: "2026-06-01"}: `until "2026-06-01"`,
	} {
		request.Objective = DefaultObjective
		o, err := request.Parse(now)
		got := o.from.Format(time.DateOnly) + " " + o.to.Format(time.DateOnly)
		if err != nil {
			got, _, _ = strings.Cut(err.Error(), " must be")
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%+v (-want +got):\n%s", request, diff)
		}
	}
}
