// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheExcerptOfAPlanHasWholeSentences(t *testing.T) {
	const plan = `  Calendar ap applies to 3 clusters, in
    Asia/Tokyo.
  Checks: workloads at
    Soak.
early: 2 clusters, from Monday
    mgmt/shop/eu-1
`
	var out strings.Builder
	(&demo{out: &out}).printExcerpt(planExcerpt, plan)
	want := "  Calendar ap applies to 3 clusters, in Asia/Tokyo.\n  early: 2 clusters, from Monday\n"
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("excerpt (-want +got):\n%s", diff)
	}
}
