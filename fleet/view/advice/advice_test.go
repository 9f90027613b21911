// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// selfClearing are the waits that never require action. A new wait must be added here or to the table.
const selfClearing = `Progressing CatchingUp WaitingForWave WaitingForTrial MaxConcurrency BudgetReserved ReleasingSlot HigherPriorityRollout MaxUnknown HubIsolated WindowClosed
NotEnoughTimeLeft VersionTooNew ArchitectureLate VersionNotConfirmed WaitingForStep Waiting Upgrading NotVerified Confirming Checking OnHold WindowEnded WaitingForMerge WaitingForSync RolledBack
ChannelMoved YieldsToExpedited WaitingForSoak`

func TestEveryWaitThatCanRequireActionHasARow(t *testing.T) {
	for _, r := range policy.Reasons() {
		clears := r.Ends == policy.NoWait || slices.Contains(strings.Fields(selfClearing), r.Name)
		defersCanary := policy.ReasonIs(r.Name, policy.ReleasesSlot)
		if (!clears || defersCanary || r.Ends == policy.ByAction || policy.Patience(r.Name) > 0) && len(table[r.Name]) == 0 {
			t.Errorf("%s has no row", r.Name)
		}
	}
}

func TestEveryProblemInAConditionHasARow(t *testing.T) {
	healthy := strings.Fields("Available Connecting Reachable Authorized Confined Installed AlsoRegistered Accepted")
	for _, dir := range []string{"../../remote/member", "../../controller/catalog", "../../controller/check"} {
		files, _ := filepath.Glob(dir + "/*.go")
		var source []byte
		for _, file := range files {
			content, _ := os.ReadFile(file)
			source = append(source, content...)
		}
		reasons := regexp.MustCompile(`fleetv1\.(\w+)Reason\b`).FindAllStringSubmatch(string(source), -1)
		if len(reasons) == 0 {
			t.Errorf("%s sets no reason", dir)
		}
		for _, r := range reasons {
			if !slices.Contains(healthy, r[1]) && len(table[r[1]]) == 0 {
				t.Errorf("%s of %s has no row", r[1], dir)
			}
		}
	}
}

func TestCommandRendersAStepForTheShell(t *testing.T) {
	for want, step := range map[string]Step{
		`windlass skip --context=hub ro a/b/c -n fleet --reason="…"`: {Verb: "skip", Args: []string{"ro"}, Clusters: []string{"a/b/c"}, Namespace: "fleet"},
		`windlass retry --context=hub ro --failed --reason="…"`:      {Verb: "retry", Args: []string{"ro"}, Clusters: make([]string, 11)},
		`echo '{}' | kubectl apply --context=hub -n fleet -f -`:      {Tool: Kubectl, Verb: "apply", Namespace: "fleet", Input: "{}"},
		`kubectl --context=… edit 'a'\''; b' -n shop`:                {Tool: MemberKubectl, Verb: "edit", Args: []string{"a'; b"}, Namespace: "shop"},
	} {
		if diff := cmp.Diff(want, step.Command("", "--context=hub")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestAnObjectThatIsNotReadyGetsItsFix(t *testing.T) {
	named := metav1.ObjectMeta{Namespace: "fleet", Name: "a"}
	notReady := func(reason string) []metav1.Condition {
		return []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: reason}}
	}
	s := &hubstate.State{
		ManagementClusters: []*fleetv1.ManagementCluster{{ObjectMeta: named, Status: fleetv1.ManagementClusterStatus{Conditions: notReady(fleetv1.UnauthorizedReason)}}},
		Catalogs:           []*fleetv1.VersionCatalog{{ObjectMeta: named, Status: fleetv1.VersionCatalogStatus{Conditions: notReady(fleetv1.SourceUnavailableReason)}}},
		Checks:             []*fleetv1.Check{{ObjectMeta: named, Status: fleetv1.CheckStatus{Conditions: notReady(fleetv1.InvalidReason)}}},
		Repositories:       []*fleetv1.ClusterRepository{{ObjectMeta: named, Spec: fleetv1.ClusterRepositorySpec{Unknown: []string{"spec: invalid duration"}}}},
		Freezes:            []*fleetv1.Freeze{{ObjectMeta: named, Status: fleetv1.FreezeStatus{Unreadable: "status.conditions"}}},
	}
	var got []string
	for _, item := range Required(s, time.Time{}) {
		for _, step := range item.Steps {
			got = append(got, step.Command("", ""))
		}
	}
	want := []string{
		"windlass register a -n fleet --member-context=…", "kubectl edit versioncatalog a -n fleet", "kubectl edit check a -n fleet",
		"kubectl get clusterrepository a -n fleet -o yaml", "kubectl get freeze a -n fleet -o yaml",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Any kind may report a reason, so no remedy can rely on a Rollout, a policy or a cluster.
func TestEveryRowHandlesMissingObjects(t *testing.T) {
	s := subject{State: &hubstate.State{}, kind: "Check", policyName: "absent", rollout: "absent", release: Step{When: "release it"}}
	for reason := range table {
		for _, step := range append(s.steps(reason), s.with(&fleetv1.ClusterUpgrade{}).steps(reason)...) {
			if actions[step.Verb] != "" {
				t.Errorf("%s offers %s for a rollout that does not exist", reason, step.Verb)
			}
		}
	}
}

func TestAProblemOfAManagementClusterIsListedOnce(t *testing.T) {
	now := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		reason string
		lasts  time.Duration
		want   []string
	}{
		"an expired token":             {fleetv1.UnauthorizedReason, 0, []string{"Unauthorized register"}},
		"a rotated CA":                 {fleetv1.UnreachableReason, 0, []string{"Unreachable register", "ExpiresSoon register"}},
		"a new connection":             {fleetv1.ConnectingReason, time.Minute, []string{"ExpiresSoon register"}},
		"a failed access review":       {fleetv1.NotObservedReason, time.Minute, []string{"ExpiresSoon register"}},
		"reviews that keep failing":    {fleetv1.NotObservedReason, 3 * time.Hour, []string{"NotObserved describe", "ExpiresSoon register"}},
		"a connection that takes long": {fleetv1.ConnectingReason, 3 * time.Hour, []string{"Connecting describe", "ExpiresSoon register"}},
	} {
		mc := &fleetv1.ManagementCluster{Status: fleetv1.ManagementClusterStatus{Conditions: []metav1.Condition{
			{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: c.reason, LastTransitionTime: metav1.NewTime(now.Add(-c.lasts))},
			{Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: fleetv1.ExpiresSoonReason},
		}}}
		var got []string
		for _, item := range Required(&hubstate.State{ManagementClusters: []*fleetv1.ManagementCluster{mc}}, now) {
			got = append(got, item.Reason+" "+item.Steps[len(item.Steps)-1].Verb)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: reasons and last steps (-want +got):\n%s", name, diff)
		}
	}
}
