// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// teamNotice is about one cluster of the team shop.
type teamNotice struct{}

func (teamNotice) String() string { return "all clusters" }

func (teamNotice) Page(labels.Selector) string { return "/cluster/fleet/mgmt/shop/eu" }

func (teamNotice) For(s labels.Selector) string {
	if s.Matches(labels.Set{"team": "shop"}) {
		return "your clusters"
	}
	return ""
}

func TestATeamGetsOnlyTheAnnouncementsOfItsClusters(t *testing.T) {
	told := make(chan string, 10)
	r, _ := start(t, func(_ http.ResponseWriter, req *http.Request, body string) { told <- req.URL.Path + " " + body }, "")
	secret := &corev1.Secret{}
	if err := r.secrets.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: SecretName}, secret); err != nil {
		t.Fatal(err)
	}
	lines := "URL team=bank\r\n\nURL not a selector\n  URL  team in (shop, web)\n"
	secret.Data = map[string][]byte{announcementsKey: []byte(strings.ReplaceAll(lines, "URL", string(secret.Data["urls"])+"/team"))}
	if err := r.secrets.(client.Client).Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	halted(r, "fleet", "not for teams")
	r.Eventf(&fleetv1.RolloutPolicy{ObjectMeta: secret.ObjectMeta}, nil, "Normal", "UpgradeAnnounced", "Announcing", "%s", teamNotice{})
	if diff := cmp.Diff(`/team {"text":"your clusters (2026-12-01T12:00:00Z)"}`, <-told); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	var got []string
	for _, c := range teamChats("fleet", lines+"URL") {
		own, err := c.partOf(message{announcement: teamNotice{}})
		got = append(got, fmt.Sprint(own.text, " ", err != nil))
	}
	if diff := cmp.Diff([]string{" false", " true", "your clusters false", "your clusters false"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAnAnnouncementLinksToTheDashboard(t *testing.T) {
	told := make(chan string, 10)
	r, _ := start(t, func(_ http.ResponseWriter, req *http.Request, body string) { told <- req.URL.Path + " " + body }, "")
	secret := &corev1.Secret{}
	if err := r.secrets.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: SecretName}, secret); err != nil {
		t.Fatal(err)
	}
	secret.Data[announcementsKey] = []byte(string(secret.Data["urls"]) + "/team team=shop")
	secret.Data[dashboardKey] = []byte("https://windlass.example.com/\n")
	if err := r.secrets.(client.Client).Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	r.TellTeams("fleet", teamNotice{})
	want := `/team {"text":"your clusters. See https://windlass.example.com/cluster/fleet/mgmt/shop/eu (2026-12-01T12:00:00Z)"}`
	if diff := cmp.Diff(want, <-told); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if halted(r, "fleet", "for operators"); !strings.Contains(<-told, "for operators") {
		t.Error("the operators have got the message of a team")
	}
}
