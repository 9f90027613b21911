// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// backedUp is a session whose hub has a Deployment and namespaces. The hub reacts after each write of a command.
type backedUp struct {
	*session
	hubID, missingNamespace string
	// writesLeft is how many writes succeed, unless it is negative.
	writesLeft int
}

func newBackedUp(t *testing.T, clusters ...string) *backedUp {
	t.Helper()
	e := virtual.NewFleet(t, time.Date(2027, 1, 11, 8, 0, 0, 0, time.UTC), mgmt, virtual.ManagementCluster{})
	e.SkipIdlePolls = true
	b := &backedUp{session: newSession(t, e), hubID: virtual.HubID, writesLeft: -1}
	b.hub = interceptor.NewClient(e.Operator(), interceptor.Funcs{
		Get: b.get,
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			if _, isReview := o.(*authenticationv1.SelfSubjectReview); isReview || len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0 {
				return c.Create(ctx, o, opts...)
			}
			return b.intercept(func() error { return c.Create(ctx, o, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return b.intercept(func() error { return c.Patch(ctx, o, p, opts...) })
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return b.intercept(func() error { return c.Status().Update(ctx, o, opts...) })
		},
	})
	for _, name := range clusters {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
		e.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	e.Create(&corev1.Secret{Name: mgmt, Data: map[string][]byte{"value": []byte("kubeconfig")}})
	b.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.9}]}}")
	return b
}

func (b *backedUp) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	switch o := o.(type) {
	case *appsv1.Deployment:
		if b.hubID == "" {
			return apierrors.NewNotFound(appsv1.Resource("deployments"), key.Name)
		}
		o.Spec.Template.Spec.Containers = []corev1.Container{{Args: []string{"--hub-id=" + b.hubID}}}
	case *corev1.Namespace:
		if key.Name == b.missingNamespace {
			return apierrors.NewNotFound(corev1.Resource("namespaces"), key.Name)
		}
	default:
		return c.Get(ctx, key, o, opts...)
	}
	return nil
}

func (b *backedUp) intercept(write func() error) error {
	if b.writesLeft == 0 {
		return errors.New("connection lost")
	}
	b.writesLeft--
	defer b.env.Settle()
	return write()
}

// quietly runs a command outside the transcript.
func (b *backedUp) quietly(line string) string {
	return (&session{t: b.t, env: b.env, dir: b.dir, hub: b.hub}).windlass(line)
}

func (b *backedUp) addPolicyFor(name, target, wave string, clusters ...string) {
	b.addPolicy(name, target, "clusters: {names: [mgmt/shop/"+strings.Join(clusters, ", mgmt/shop/")+"]}", "change: {requestedBy: rita@example.com}",
		"canaries: {none: true}, waves: [{name: rest, rest: true, maxConcurrency: 1"+wave+"}], anyTime: true, catchUp: {behind: Upgrade}")
}

// loseHub leaves an empty hub after an hour.
func (b *backedUp) loseHub() {
	b.env.StopHub()
	for _, kind := range []func(*virtual.Env){
		lose[*fleetv1.RolloutPolicy], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord], lose[*fleetv1.CheckRun],
		lose[*fleetv1.VersionCatalog], lose[*fleetv1.WorkloadCluster], lose[*fleetv1.Approval], lose[*fleetv1.RolloutAction], lose[*fleetv1.Check],
		lose[*corev1.Secret],
	} {
		kind(b.env)
	}
	for _, f := range virtual.List[*fleetv1.Freeze](b.env) {
		b.env.Delete(f)
	}
	b.env.Run(time.Hour)
	b.env.StartHub()
}

func (b *backedUp) wantUpgraded(want ...string) {
	b.t.Helper()
	b.env.Run(3 * time.Hour)
	var got []string
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](b.env) {
		if wc.Status.Kubelets != virtual.InitialVersion {
			got = append(got, strings.TrimSuffix(wc.Spec.Cluster.Name+" "+wc.Status.Kubelets, " v1.33.9"))
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Fatalf("the upgraded clusters (-want +got):\n%s\n%s%s", diff, &b.transcript, b.quietly("status"))
	}
}

// stoppedFleet has a backup with a skip, a rejection and a cancellation, while the cluster a is being upgraded.
func stoppedFleet(t *testing.T, target string) *backedUp {
	t.Helper()
	b := newBackedUp(t, "a", "b", "cancelled", "pinned", "rejected")
	b.addPolicyFor("edge", target, ", approval: {count: 1}", "cancelled")
	b.addPolicyFor("bank", target, ", approval: {count: 1}", "rejected")
	b.addPolicyFor("shop", target, "", "a", "b", "pinned")
	b.env.Run(time.Minute)
	for _, line := range []string{"cancel edge", "reject bank rest", "skip shop pinned"} {
		b.wantExit(line+" --reason=audit", exitOK)
	}
	for _, name := range []string{"edge", "bank"} { // Only the stops keep these from starting.
		virtual.Edit(b.env, name, func(p *fleetv1.RolloutPolicy) { p.Spec.Waves[0].Approval = nil })
	}
	b.env.Run(time.Minute)
	b.wantText(b.quietly("backup ./hub.json"), "Saved")
	return b
}

func TestARestoreUndoesNoStop(t *testing.T) {
	for name, target := range map[string]string{"following": followsReleases, "one-version": replaceTarget} {
		t.Run(name, func(t *testing.T) {
			b := stoppedFleet(t, target)
			b.windlass("backup ./hub.json --overwrite")
			b.windlass("restore ./hub.json")
			b.loseHub()
			b.wantText(b.quietly("restore ./hub.json --dry-run"), "Would restore")
			out := b.windlass("restore ./hub.json")
			b.env.Run(time.Minute)
			b.windlass("status")
			b.paste(out, "thaw restore-\\S+")
			b.wantUpgraded("a", "b")
			b.windlass("status")
			b.windlass("restore ./hub.json")
			b.paste(out, "thaw skipped-\\S+")
			b.wantUpgraded("a", "b", "pinned")
			b.paste(out, "thaw rejected-\\S+")
			b.wantUpgraded("a", "b", "pinned", "rejected")
			b.paste(out, "restart")
			b.wantUpgraded("a", "b", "cancelled", "pinned", "rejected")
			b.wantText(b.windlass("restore ./hub.json"), "Nothing is left")
			// The length of the folder's name changes where lines break.
			transcript := regexp.MustCompile(`(?s)Saved the hub.*?The backup holds`).ReplaceAllString(b.transcript.String(), "Saved …\nThe backup holds")
			golden.Equal(t, "testdata/restore-"+name+".txt", transcript)
		})
	}
}

func TestARestoreContinuesAfterEachWrite(t *testing.T) {
	b := stoppedFleet(t, followsReleases)
	firstSeen := virtual.List[*fleetv1.VersionCatalog](b.env)[0].Status.Versions[0].FirstSeen
	b.loseHub()
	for len(virtual.List[*fleetv1.RolloutPolicy](b.env)) < 3 {
		b.writesLeft = 1
		if out := b.windlass("restore ./hub.json"); b.writesLeft != 0 || !strings.Contains(out, "Run the same command again") {
			t.Fatalf("want one write and an interruption:\n%s", out)
		}
	}
	if b.env.Run(time.Minute); len(virtual.List[*fleetv1.Rollout](b.env)) > 0 {
		t.Fatal("a Rollout was created before its policy had the saved status")
	}
	b.wantText(b.quietly("backup ./half.json"), "has not finished")
	virtual.Edit(b.env, "shop", func(p *fleetv1.RolloutPolicy) { p.Spec.Priority = new(int32(7)) })
	var out string
	for writes := 0; !strings.Contains(out, "Then lift"); writes++ {
		if b.writesLeft = writes; writes > 30 {
			t.Fatal(out)
		}
		out = b.windlass("restore ./hub.json")
	}
	b.writesLeft = -1
	b.paste(out, "thaw restore-\\S+")
	b.wantUpgraded("a", "b")
	isEdited := func(p *fleetv1.RolloutPolicy) bool { return p.Spec.Priority != nil && *p.Spec.Priority == 7 }
	got := fmt.Sprint(len(virtual.List[*fleetv1.Freeze](b.env)), slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](b.env), isEdited),
		virtual.List[*fleetv1.VersionCatalog](b.env)[0].Status.Versions[0].FirstSeen.UTC())
	if diff := cmp.Diff(fmt.Sprint(3, true, firstSeen.UTC()), got); diff != "" {
		t.Errorf("the Freezes, the edit and the age of the release (-want +got):\n%s", diff)
	}
}

func TestARestoreKeepsWhatStagingHasShown(t *testing.T) {
	for name, tt := range map[string]struct {
		staging virtual.Workloads
		since   time.Duration
		want    []string
	}{
		"verified":    {virtual.WorkloadsAvailable, time.Hour, []string{"production", "staging"}},
		"just broken": {virtual.WorkloadsBroken, 20 * time.Minute, []string{"staging"}},
		"suspended":   {virtual.WorkloadsBroken, time.Hour, []string{"staging"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackedUp(t, "staging", "production")
			b.create(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
			b.addPolicy("staging", followsReleases, "clusters: {names: [mgmt/shop/staging]}", oneWave, "checks: [{name: workloads, at: AfterCluster}]", "recovery: Automatic")
			b.addPolicyFor("production", "target: {follow: {catalog: k8s, after: staging, minAge: 4h}, clusterAPI: {}}", "", "production")
			virtual.Edit(b.env, "production", func(p *fleetv1.RolloutPolicy) { p.Spec.Recovery = fleetv1.RecoveryAutomatic })
			b.env.Run(time.Hour)
			b.env.SetWorkloads(mgmt, "staging", tt.staging)
			b.env.Run(tt.since)
			b.windlass("status")
			b.write("hub.json", regexp.MustCompile(`(?s)\n}\n.*`).ReplaceAllString(b.quietly("backup -"), "\n}\n")) // without standard error
			b.loseHub()
			b.paste(b.windlass("restore ./hub.json"), "thaw restore-\\S+")
			b.wantUpgraded(tt.want...)
		})
	}
}

func TestARestoreOnTheWrongHubChangesNothing(t *testing.T) {
	b := newBackedUp(t)
	b.wantText(b.quietly("backup ./hub.json"), "Saved")
	b.loseHub()
	b.windlass("backup ./a.json ./b.json")
	b.windlass("restore ./hub.json -n fleet")
	b.hubID = "us"
	b.windlass("restore ./hub.json")
	b.windlass("restore ./hub.json --hub-id=hub-1")
	b.hubID = ""
	b.windlass("restore ./hub.json")
	b.missingNamespace = "fleet"
	b.windlass("restore ./hub.json --hub-id=hub-1")
	b.missingNamespace = ""
	b.windlass("restore ./hub.json --hub-id=hub-1 --dry-run")
	b.wantText(b.quietly("backup ./new.json --hub-id=hub-1"), "Secret fleet/mgmt of ManagementCluster mgmt does not exist")
	if b.writesLeft != -1 {
		t.Error("the hub was changed")
	}
	golden.Equal(t, "testdata/restore-refused.txt", b.transcript.String())
}

func TestANewImageIsNoPossibleRollback(t *testing.T) {
	b := newBackedUp(t)
	b.addImageFleet()
	b.createImagePolicies("june")
	b.env.Run(2 * time.Hour)
	b.restoreHub("june") // The policies have installed nothing since.
	b.env.Run(time.Minute)
	b.wantExit("catalog add upstream v1.33.9 --value image=july", exitOK)
	b.env.Run(time.Minute)
	if out := b.quietly("status"); strings.Contains(out, "backup") || !strings.Contains(out, "july") {
		t.Errorf("want the image july, and no warning of a rollback:\n%s", out)
	}
}
