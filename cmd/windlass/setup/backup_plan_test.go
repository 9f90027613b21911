// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
)

const (
	savedPolicy = "kind: RolloutPolicy, metadata: {name: prod, uid: p}, spec: {}, status: {rollout: prod-2, number: 2}"
	hasEnded    = "endedAt: '2027-01-10T00:00:00Z'"
)

func rolloutOf(number int, version, status string) string {
	return fmt.Sprintf("kind: Rollout, metadata: {name: prod-%d}, spec: {policy: {name: prod, uid: p}, number: %[1]d, target: {version: %s}}, status: {%s}",
		number, version, status)
}

func upgradeOf(number int, spec string) string {
	return fmt.Sprintf("kind: ClusterUpgrade, metadata: {name: a-%d}, "+
		"spec: {rollout: {name: prod-%[1]d}, managementCluster: eu, cluster: {namespace: shop, name: a}, %s}", number, spec)
}

func rejection(status string) string {
	return "kind: Approval, metadata: {name: r}, spec: {rollout: prod-2, wave: rest, decision: Rejected, by: joe}, status: {" + status + "}"
}

func cancelledRecord() string {
	return "kind: RolloutRecord, metadata: {name: prod-1-1, labels: {" + fleetv1.TargetLabel + ": '" + rollout.TargetHash(fleetv1.Target{Version: "v2"}) +
		"'}}, spec: {policy: prod, part: 1, phase: Cancelled}"
}

// planFor plans the restore of some objects on a hub that has others, an hour after the backup.
func planFor(t *testing.T, manifests []string, existing ...client.Object) *RestorePlan {
	t.Helper()
	a := archiveOf(t, manifests...)
	namespaces, err := a.namespaces()
	if err != nil {
		t.Fatal(err)
	}
	hub := hubState{user: "admin", objects: map[objectID]client.Object{}}
	for _, o := range existing {
		hub.objects[idOf(o)] = o
	}
	return planner{backup: a.id(), hub: hub, now: takenAt.Add(time.Hour)}.plan(takenAt, namespaces)
}

func TestEachStopIsKept(t *testing.T) {
	open := rolloutOf(2, "v2", "phase: Progressing")
	action := func(spec string) string {
		return "kind: RolloutAction, metadata: {name: x}, spec: {rollout: prod-2, " + spec + "}"
	}
	policyWith := func(uid types.UID) []client.Object {
		return []client.Object{&fleetv1.RolloutPolicy{Namespace: "fleet", Name: "prod", UID: uid}}
	}
	const undo = "kind: Rollout, metadata: {name: undo}, spec: {policy: {uid: p}, rollback: {rollout: prod-2}, action: '%s'}"
	for name, tt := range map[string]struct {
		saved    []string
		existing []client.Object
		want     string
	}{
		"none":                 {saved: []string{open, upgradeOf(2, "")}},
		"rejection":            {saved: []string{open, rejection("")}, want: "rejected [prod] by joe"},
		"withdrawn rejection":  {saved: []string{open, rejection("conditions: [{type: Valid, status: 'False'}]")}},
		"expired rejection":    {saved: []string{open, strings.Replace(rejection(""), "by: joe", "by: joe, expiresAt: '2027-01-11T08:30:00Z'", 1)}},
		"halt":                 {saved: []string{rolloutOf(2, "v2", "phase: Halted")}, want: "halted [prod] by admin"},
		"halt under a pause":   {saved: []string{rolloutOf(2, "v2", "phase: Paused, waves: [{phase: Halted}]")}, want: "halted [prod] by admin"},
		"skip":                 {saved: []string{open, upgradeOf(2, "skip: true")}, want: "skipped [eu/shop/a] by admin"},
		"requested skip":       {saved: []string{open, upgradeOf(2, ""), action("verb: Skip, clusters: [eu/shop/a]")}, want: "skipped [eu/shop/a] by admin"},
		"skip of last release": {saved: []string{rolloutOf(1, "v1", hasEnded), upgradeOf(1, "skip: true"), open}},
		"skip, then a restart": {saved: []string{rolloutOf(1, "v2", hasEnded), upgradeOf(1, "skip: true"), open, upgradeOf(2, "")}},
		"skip, then a catch-up": {
			saved: []string{rolloutOf(1, "v2", hasEnded), upgradeOf(1, "skip: true"), open, upgradeOf(2, "ineligible: {reason: FailedBefore}")},
			want:  "skipped [eu/shop/a] by admin",
		},
		"user's rollback":        {saved: []string{open, upgradeOf(2, "rolledBackBy: undo"), fmt.Sprintf(undo, "x")}, want: "rolled-back [eu/shop/a] by admin"},
		"automatic rollback":     {saved: []string{open, upgradeOf(2, "rolledBackBy: undo"), fmt.Sprintf(undo, "")}},
		"cancellation":           {saved: []string{rolloutOf(2, "v2", "phase: Cancelled, "+hasEnded), cancelledRecord()}, want: "cancelled by its record"},
		"restarted cancellation": {saved: []string{open, cancelledRecord()}, want: "cancelled by its record"},
		"unfinished cancel":      {saved: []string{rolloutOf(2, "v2", "phase: Cancelled")}, want: "cancelled [prod] by admin"},
		"requested cancel":       {saved: []string{open, action("verb: Cancel")}, want: "cancelled [prod] by admin"},
		"refused cancel":         {saved: []string{open, action("verb: Cancel") + ", status: {result: Refused}"}},
		"cancellation of a policy that Git has brought back": {
			saved: []string{rolloutOf(2, "v2", "phase: Cancelled, "+hasEnded), cancelledRecord()}, existing: policyWith("new"), want: "cancelled [prod] by admin",
		},
		"the hub of the backup": {saved: []string{open, rejection("")}, existing: policyWith("p")},
	} {
		t.Run(name, func(t *testing.T) {
			p := planFor(t, append(tt.saved, savedPolicy), tt.existing...)
			var got []string
			for _, s := range p.stops {
				if s.freeze == nil {
					got = append(got, string(s.kind)+" by its record")
					continue
				}
				if !slices.ContainsFunc(p.create, func(o client.Object) bool { return idOf(o) == idOf(s.freeze) }) {
					t.Errorf("%s is not created", idOf(s.freeze))
				}
				spec := s.freeze.Spec
				got = append(got, fmt.Sprint(s.kind, " ", slices.Concat(spec.Scope.Policies, spec.Scope.Clusters), " by ", spec.By))
			}
			if diff := cmp.Diff(tt.want, strings.Join(got, ", ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestARepeatedRestoreKeepsWhatUsersHaveDone(t *testing.T) {
	manifests := []string{
		savedPolicy, rolloutOf(2, "v2", "phase: Halted"), "kind: Secret, metadata: {name: s}", "kind: Check, metadata: {name: c, namespace: shop}",
		"kind: RolloutRecord, metadata: {name: r-1}, spec: {part: 1}", "kind: RolloutRecord, metadata: {name: r-2}, spec: {part: 2}",
	}
	const hubFreeze, secret, haltFreeze, policy, check = 0, 3, 4, 5, 6
	lift := func(o client.Object) { o.(*fleetv1.Freeze).Spec.Until = &metav1.Time{Time: takenAt} }
	finish := func(o client.Object) { delete(o.GetAnnotations(), fleetv1.RestoringAnnotation) }
	for name, tt := range map[string]struct {
		// hub returns what is left of the objects that a first run has created.
		hub  func(first []client.Object) []client.Object
		want string
	}{
		"first run": {
			func([]client.Object) []client.Object { return nil },
			"restore-20270111-080000 r-2 r-1 s halted prod c; finish 1, stops 1, frozen true",
		},
		"lifted before the end": {
			func(first []client.Object) []client.Object { lift(first[hubFreeze]); return first[:policy] },
			"restore-20270111-080000-2 prod c; finish 1, stops 1, frozen true",
		},
		"without its status": {func(first []client.Object) []client.Object { return first }, "; finish 1, stops 1, frozen true"},
		"finished and lifted": {
			func(first []client.Object) []client.Object {
				finish(first[policy])
				lift(first[hubFreeze])
				lift(first[haltFreeze])
				return first
			},
			"; finish 0, stops 0, frozen false",
		},
		"Freezes and a Secret were deleted": {
			func(first []client.Object) []client.Object {
				finish(first[policy])
				return slices.Concat(first[hubFreeze+1:secret], first[policy:])
			},
			"; finish 0, stops 0, frozen false",
		},
		"one namespace is lost again": {
			func(first []client.Object) []client.Object { return []client.Object{first[hubFreeze], first[check]} },
			"r-2 r-1 s halted prod; finish 1, stops 1, frozen true",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := planFor(t, manifests, tt.hub(planFor(t, manifests).create)...)
			var names []string
			for _, o := range p.create {
				name, _, _ := strings.Cut(o.GetName(), "-prod-")
				names = append(names, name)
			}
			got := fmt.Sprintf("%s; finish %d, stops %d, frozen %t", strings.Join(names, " "), len(p.finish), len(p.stops), p.freeze != nil)
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestExpiredCredentialsAreNamed(t *testing.T) {
	member := func(name, expiry string) string {
		return "kind: ManagementCluster, metadata: {name: " + name + "}, spec: {kubeconfigSecretRef: {name: old}}, status: {credentialExpiry: " + expiry + "}"
	}
	const past, future = "'2027-01-11T08:30:00Z'", "'2027-01-11T09:30:00Z'"
	again := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "again"}
	again.Spec.KubeconfigSecretRef.Name = "new"
	renewed := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "renewed"}
	renewed.Spec.KubeconfigSecretRef.Name = "old"
	renewed.Status.CredentialExpiry = &metav1.Time{Time: takenAt.Add(24 * time.Hour)}
	p := planFor(t, []string{member("expired", past), member("valid", future), member("lasting", "null"), member("again", past), member("renewed", past)},
		again, renewed)
	var got []string
	for line := range strings.Lines(RestorePrinter{HubFlags: "--context=new", Now: takenAt}.Text(p)) {
		if strings.Contains(line, "windlass register") {
			got = append(got, strings.TrimSpace(line))
		}
	}
	if diff := cmp.Diff([]string{"windlass register --context=new expired -n fleet --member-context=…"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAPolicyKeepsItsEvidenceAndNoRollout(t *testing.T) {
	suspensions := []fleetv1.Suspension{{Artifact: "v2 with image=b", State: "OnTrial"}}
	p := &fleetv1.RolloutPolicy{Status: fleetv1.RolloutPolicyStatus{
		Rollout: "prod-7", Number: 7, Steps: []fleetv1.PolicyStep{{Rollout: "prod-7"}}, Suspensions: suspensions,
		Verified: []fleetv1.VerifiedVersion{{Version: "v1"}, {Version: "v2"}}, Fixes: []fleetv1.ExpeditedFix{{}},
		Artifacts: []fleetv1.PolicyArtifact{{Version: "v1", Number: 6}}, Incidents: []fleetv1.Incident{{Cluster: "a", Number: 7}},
		Excluded: []fleetv1.ExcludedVersion{{CatalogUID: "old"}, {CatalogUID: "deleted"}},
	}}
	want := fleetv1.RolloutPolicyStatus{
		Suspensions: suspensions, Verified: []fleetv1.VerifiedVersion{{Version: "v1"}}, Fixes: []fleetv1.ExpeditedFix{{}},
		Artifacts: []fleetv1.PolicyArtifact{{Version: "v1"}}, Incidents: []fleetv1.Incident{{Cluster: "a"}},
		Excluded: []fleetv1.ExcludedVersion{{CatalogUID: "new"}, {CatalogUID: "deleted"}},
	}
	if diff := cmp.Diff(want, policyStatus(p, map[types.UID]types.UID{"old": "new"})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestARestoreRecordsTheReachedClusters(t *testing.T) {
	const key = fleetv1.ReachedClustersAnnotation
	registered := func(keys string) []client.Object {
		return []client.Object{&fleetv1.ManagementCluster{Namespace: "fleet", Name: "eu", Annotations: map[string]string{key: keys}}}
	}
	for name, tt := range map[string]struct {
		existing []client.Object
		want     []string
	}{
		"on a new hub":           {want: []string{"create a b"}},
		"after its registration": {existing: registered(""), want: []string{"annotate a b"}},
		"a second time":          {existing: registered("a b")},
	} {
		t.Run(name, func(t *testing.T) {
			p := planFor(t, []string{"kind: ManagementCluster, metadata: {name: eu, annotations: {" + key + ": a b}}"}, tt.existing...)
			var got []string
			for _, o := range p.create {
				if keys := o.GetAnnotations()[key]; keys != "" {
					got = append(got, "create "+keys)
				}
			}
			for _, mc := range p.unannotated {
				got = append(got, "annotate "+mc.Annotations[key])
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
