// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// unapprovedBoard is the sample while its second wave lacks an approval, and its canary has been promoted after a failed check.
func unapprovedBoard(t *testing.T) *board {
	t.Helper()
	in, others := sample()
	s := &in.Rollouts[0].Status
	s.Digest = "0123456789abcdef"
	s.Waves[1].Approvals.Needed = 2
	s.Actions = []fleetv1.RecordedAction{{Verb: fleetv1.VerbPromote, By: "omar", Reason: "<b>looks fine</b>"}}
	s.CheckHistory.Failures = []fleetv1.CheckFailure{{
		Name: "errors", At: fleetv1.Soak, Result: fleetv1.CheckFailed, Message: "3% of requests",
		Cluster: "mgmt-a/shop/done", PassedLater: true,
	}}
	b, _ := newTest(t, in, others...)
	return b
}

var canaryFindings = []string{
	"1 of 1 cluster upgraded and healthy now", "Check budgets before the upgrade: 1 passed r2", "Soak of 2h is complete",
	"Promote by omar: <b>looks fine</b>", "mgmt-a/shop/done: check errors failed during the soak: 3% of requests; it passed later",
}

func TestThePageOfAnApprovalHasTheFindingsAndTheStarts(t *testing.T) {
	b := unapprovedBoard(t)
	visit(t, b, "/agenda").expect(t, map[string][]string{"[aria-labelledby=approvals] a@href": {"/approval/fleet/prod-1?wave=rest"}})
	want := map[string][]string{
		"h1": {"Approval of wave rest"}, ".findings li": canaryFindings, ".names a": {"waiting", "held"}, "[data-dialog]": {"Thaw", "Approve", "Reject"},
		".next li:first-child code": {`windlass approve prod-1 rest --digest=0123456789ab -n fleet --reason="…"`},
	}
	visit(t, b, "/approval/fleet/prod-1").expect(t, want)

	b.sharing = &Sharing{}
	want["[data-dialog]"] = nil
	visit(t, b, "/approval/fleet/prod-1?wave=rest").expect(t, want)
}

func TestOnlyTheConfirmationOfAReviewHasFindings(t *testing.T) {
	b := unapprovedBoard(t)
	for query, want := range map[string][]string{
		"w=approve&w=prod-1&w=rest&w=-n&w=fleet": canaryFindings,
		"w=reject&w=-n&w=fleet&w=prod-1":         canaryFindings,
		"w=approve&w=prod-1&w=unknown":           nil,
		"w=approve":                              nil,
		"w=cancel&w=prod-1":                      nil,
	} {
		t.Run(query, func(t *testing.T) { visit(t, b, "/act?"+query).expect(t, map[string][]string{".findings li": want}) })
	}
}

func TestAnApprovalThatDoesNotExist(t *testing.T) {
	b := unapprovedBoard(t)
	b.sharing = &Sharing{}
	for path, want := range map[string]int{
		"/approval/fleet/absent": http.StatusNotFound, "/approval/bank/prod-1": http.StatusNotFound, "/approval/fleet/prod-1?wave=x": http.StatusBadRequest,
	} {
		if got := sendRequest(b, http.MethodGet, path, nil); got.Code != want {
			t.Errorf("%s: status %d, want %d", path, got.Code, want)
		}
	}
}
