// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

func TestPeopleGetPlainWords(t *testing.T) {
	ro := &fleetv1.Rollout{Namespace: "fleet", Name: "k8s-1", Status: fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutCompletedWithFailures, Total: 6, Done: 4, Failed: 1,
		Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Message: "4 of 6 upgraded; mgmt/shop/eu-3 was frozen"}},
	}}
	ro.Spec.Policy.Name = "k8s"
	ro.Spec.Target.Version = "v1.35.9"
	const title = "Policy fleet/k8s, v1.35.9: "
	for name, tc := range map[string]struct{ reason, subject, note, want string }{
		"an end": {
			"Ended", "", "CompletedWithFailures: …",
			title + "finished: 4 of 6 upgraded; mgmt/shop/eu-3 was frozen",
		},
		"a required action": {
			"Stalled", outcome.ActionRequired, "MachineDeployment: no answer",
			"Action required. " + title + "MachineDeployment: no answer",
		},
		"an approval": {"ApprovalWanted", "v1.35.9", "wave rest needs 1 approval", "Approval required. " + title + "wave rest needs 1 approval"},
		"times, but not those in a command": {
			"WindowMissed", "", "from 2026-12-01T14:45:00Z to Thu 2026-12-03 02:00 JST: until='2026-12-04T02:00:00Z; REASON'",
			title + "from 14:45 UTC to Thu 3 Dec 2026 02:00 JST: until='2026-12-04T02:00:00Z; REASON'",
		},
	} {
		e := outcome.Event{Subject: tc.subject, Message: tc.note}
		if diff := cmp.Diff(tc.want, newMessage(ro, rolloutObject(ro), "Warning", tc.reason, e.String(), noon, e).plain); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestALateMessageHasItsTime(t *testing.T) {
	got := slack.line(message{at: noon, plain: "a"}, "", noon.Add(time.Hour))
	if diff := cmp.Diff("Tue 1 Dec 2026 12:00 UTC: a", got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAContactIsOnlyTextAndTheDashboardIsALink(t *testing.T) {
	m := message{
		at: noon, text: "a", plain: "a", dashboard: "https://board.invalid", page: "/actions",
		contacts: []advice.Contact{{Name: "shop @all <!here> #oncall ~town https://shop.invalid www.shop.invalid"}},
	}
	for _, f := range []format{generic, markdown, slack, teams} {
		all := []message{m, m}
		if f == generic {
			all = all[:1]
		}
		body := f.body(all, noon)
		if !json.Valid([]byte(body)) || !strings.Contains(body, "Contact: shop") || strings.Count(body, "https://board.invalid/actions") != 1 {
			t.Errorf("%s: want JSON with the contact and one link, got %s", f, body)
		}
		for _, active := range []string{"@all", `\u003c!here`, "#oncall", "~town", "https://shop", "www.shop"} {
			if strings.Contains(body, active) {
				t.Errorf("%s: %q is not escaped in %s", f, active, body)
			}
		}
	}
}
