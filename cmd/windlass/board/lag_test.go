// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func wantTexts(t *testing.T, b *board, pathsAndTexts ...[2]string) {
	t.Helper()
	for _, c := range pathsAndTexts {
		text, absent := strings.CutPrefix(c[1], "!")
		if got := visit(t, b, c[0]).texts("body")[0]; strings.Contains(got, text) == absent {
			t.Errorf("%s: want %q in %s", c[0], c[1], got)
		}
	}
}

func TestAClusterWaitsForItsNextImageAndHasALag(t *testing.T) {
	in, others := sample()
	day := func(n int) metav1.Time { return metav1.NewTime(noon.AddDate(0, 0, n)) }
	catalog := &fleetv1.VersionCatalog{ObjectMeta: named("images")}
	catalog.Spec.Versions = []fleetv1.ListedVersion{
		{Version: "v1.33.22", Values: []fleetv1.ReleaseValue{{Name: "image", Value: "ami-2"}}}, {Version: "v1.33.20", Blocked: true},
	}
	catalog.Status.Versions = []fleetv1.SeenVersion{
		{Version: "v1.33.22", FirstSeen: day(-1)}, {Version: "v1.33.21", FirstSeen: day(-5)}, {Version: "v1.33.20", FirstSeen: day(-9)}, {Version: "v1.33.9", FirstSeen: day(-20)},
	}
	p := &fleetv1.RolloutPolicy{ObjectMeta: named("next")}
	p.Spec.Clusters.All = new(true)
	p.Spec.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "images"}, ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: "${values.image}"}}
	p.Status.Steps = []fleetv1.PolicyStep{{Minor: "v1.33", Next: "v1.33.22", NotBefore: new(day(3))}}
	p.Status.Suspensions = []fleetv1.Suspension{{Artifact: "v1.33.22", Cluster: in.WorkloadClusters[0].Path(), State: "Suspended", Message: "<b>check</b> fails"}}
	in.Policies = append(in.Policies, *p)
	b, _ := newTest(t, in, append(others, catalog)...)
	const byLag = "/clusters?label=region%3Deu&sort=lag"
	visit(t, b, byLag).expect(t, map[string][]string{"[aria-sort]@aria-sort": {"descending"}, "[data-label=Lag]": {"20d", "20d", "5d"}})
	visit(t, b, byLag+"&order=ascending").expect(t, map[string][]string{"[aria-sort]@aria-sort": {"ascending"}, "[data-label=Lag]": {"5d", "20d", "20d"}})
	wantTexts(t, b, [][2]string{
		{clusterPath("done"), "Patch lag 5d"},
		{clusterPath("done"), "v1.33.22 ami-2 starts in 3d"},
		{clusterPath("done"), "!not planned"},
		{"/clusters?sort=lag", "20d"},
		{"/clusters?state=Waiting", "shop/done"},
		{"/clusters?patch=behind", "shop/waiting"},
		{"/clusters?patch=overdue", "shop/failed"},
		{"/clusters?patch=overdue", "!shop/waiting"},
		{"/policies", "next Catalog images 9"},
		{"/policy/fleet/next", "Catalog Published just now Canaries and waves Not started"},
		{"/policy/fleet/prod", "canaries Succeeded 1 of 1 upgraded rest In progress 0 of 4 upgraded, 1 failed, 1 upgrading"},
		{"/report", "20d, overdue"},
		{"/", "Longest patch lag 20d Clusters that lack a patch 7 Overdue 2"},
		{"/", "v1.33.22 ami-2"},
		{"/versions", "v1.33.22 ami-2"},
		{"/versions", "v1.33.22 next Halted 0 of"},
		{"/versions", "<b>check</b> fails"},
	}...)
}

func TestACommitThatIsNotAppliedIsAWait(t *testing.T) {
	in, others := sample()
	s := &in.ClusterUpgrades[0].Status
	s.Phase, s.Reason, s.Until, s.EndedAt = fleetv1.UpgradeProgressing, policy.ReasonWaitingForSync, noon.Add(2*time.Minute).Format(time.RFC3339), nil
	b, _ := newTest(t, in, others...)
	wantTexts(t, b, [][2]string{{"/clusters?progress=waiting", "Waits for Flux or Argo CD to sync"}, {clusterPath("done"), "times out in 2m"}}...)
}

func TestATenantIsToldOfUnreadFreezesOnlyWhereTheyAreListed(t *testing.T) {
	in, others := sample()
	b, _ := newTest(t, in)
	b.show(hubViewOf(t, in, forbidding{readerOf(in, others), func(_ client.ObjectList, namespace string) bool { return namespace != "fleet" }}))
	wantTexts(t, b, [][2]string{{"/", "!may not list"}, {rolloutPath, "!may not list"}, {clusterPath("waiting"), "!may not list"}}...)
}

func TestARolloutShowsThatItWasExpedited(t *testing.T) {
	in, others := sample()
	in.Rollouts[0].Status.Actions = []fleetv1.RecordedAction{{Verb: fleetv1.VerbExpedite, Message: "v1.33.9 is expedited by on-call"}}
	b, _ := newTest(t, in, others...)
	wantTexts(t, b, [2]string{rolloutPath, "is expedited by on-call"})
}
