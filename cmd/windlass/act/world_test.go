// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var now = time.Date(2026, 12, 1, 3, 12, 0, 0, time.UTC)

const digest = "5f0c1d9e27b34a68c1d2e96b7a0f4d3385ce12b9047fa6d81c3be5f2096a7d41"

// world is a hub with one policy. Its rollout waits for the approval of wave early, and two of its clusters have failed.
type world struct {
	client.WithWatch
	// denies is the error of the API server for what is created.
	denies error
	// answers plays the hub: it writes the status of what was created. Nil: the hub does not run.
	answers func(client.Object)
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{answers: answer}
	meta := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: "fleet", Name: name, UID: types.UID("uid-" + name)}
	}
	ro := &fleetv1.Rollout{ObjectMeta: meta("k8s-1-33-7c2f1")}
	ro.Spec = fleetv1.RolloutSpec{
		Policy: fleetv1.LocalRef{Name: "k8s-1-33", UID: "uid-k8s-1-33"}, Number: 1,
		Target: fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33.9"},
	}
	ro.Status = fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutAwaitingApproval, Wave: "early", Digest: digest,
		Waves: []fleetv1.WaveStatus{
			{Name: "canaries", Canary: true, MaxConcurrency: 1},
			{Name: "early", MaxConcurrency: 2, MaxFailures: 1, Approvals: &fleetv1.WaveApprovals{Needed: 2, Given: 1, By: []string{"jane@example.com"}}},
		},
		Settings: plan.Settings{
			Waves:     []plan.WaveSettings{{Name: "early", MaxConcurrency: 2, MaxFailures: 1, Approvals: 2, Soak: 24 * time.Hour}},
			Calendars: []plan.CalendarSettings{{Name: "weeknights", Hash: "1"}},
		}.Text(),
	}
	all := []client.Object{
		ro,
		&fleetv1.RolloutPolicy{ObjectMeta: meta("k8s-1-33"), Status: fleetv1.RolloutPolicyStatus{Rollout: ro.Name}},
		&fleetv1.RolloutPolicy{ObjectMeta: meta("k8s-1-34")},
		&fleetv1.ManagementCluster{ObjectMeta: meta("mgmt-a")},
		&fleetv1.Freeze{ObjectMeta: meta("holidays"), Spec: fleetv1.FreezeSpec{
			From: new(metav1.NewTime(now.AddDate(0, 0, 17))), Reason: "Christmas holidays", By: "jane@example.com",
		}},
		&fleetv1.Freeze{ObjectMeta: meta("freeze-all-4d2kq"), Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "nodes lose their disks", By: "jane@example.com",
		}},
		&fleetv1.Approval{
			ObjectMeta: meta("approve-1"), Spec: fleetv1.ApprovalSpec{Rollout: ro.Name, Wave: "early", By: "omar@example.com"},
			Status: fleetv1.ApprovalStatus{Conditions: []metav1.Condition{{
				Type: fleetv1.ValidCondition, Status: metav1.ConditionFalse, Reason: fleetv1.DigestChangedReason,
				Message: "the plan is " + policy.ShortDigest(digest) + " now: wave early: maxConcurrency 2, was 1",
			}}},
		},
	}
	for i, c := range []struct{ path, wave, phase string }{
		{"mgmt-a/shop/eu-1", "canaries", "Failed"},
		{"mgmt-a/shop/eu-2", "early", "Failed"},
		{"mgmt-a/shop/eu-3", "early", ""},
		{"mgmt-b/shop/eu-3", "early", ""},
	} {
		parts := strings.Split(c.path, "/")
		name := strings.ReplaceAll(c.path, "/", "-")
		cluster := fleetv1.ObjectRef{Namespace: parts[1], Name: parts[2], UID: types.UID(name)}
		all = append(all, &fleetv1.WorkloadCluster{
			ObjectMeta: meta(name), Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: parts[0], Cluster: cluster},
		}, &fleetv1.ClusterUpgrade{
			ObjectMeta: meta(ro.Name + "-" + name),
			Spec: fleetv1.ClusterUpgradeSpec{
				Rollout: fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}, ManagementCluster: parts[0], Cluster: cluster, Wave: c.wave,
				Position: int32(i), Predicted: &fleetv1.Prediction{Window: "Sat 2026-12-05 02:00 CET – 06:00 CET"},
			},
			Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradePhase(c.phase)},
		})
	}
	w.WithWatch = interceptor.NewClient(fakeapi.Hub(t, all...).Build(), interceptor.Funcs{Create: w.create, Watch: w.watch})
	return w
}

// create plays the API server, which knows who calls.
func (w *world) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	if review, is := o.(*authenticationv1.SelfSubjectReview); is {
		review.Status.UserInfo.Username = "oncall@example.com"
		return nil
	}
	if w.denies != nil {
		return w.denies
	}
	return c.Create(ctx, o, opts...)
}

// watch has the hub answer after the person has begun to wait.
func (w *world) watch(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
	changes, err := c.Watch(ctx, list, opts...)
	if err != nil || w.answers == nil {
		return changes, err
	}
	if err := c.List(ctx, list, client.InNamespace("fleet")); err != nil {
		return nil, err
	}
	go w.answerAll(ctx, c, list)
	return changes, nil
}

func (w *world) answerAll(ctx context.Context, c client.Client, list client.ObjectList) {
	var all []client.Object
	switch l := list.(type) {
	case *fleetv1.RolloutActionList:
		for i := range l.Items {
			all = append(all, &l.Items[i])
		}
	case *fleetv1.ApprovalList:
		for i := range l.Items {
			all = append(all, &l.Items[i])
		}
	case *fleetv1.FreezeList:
		for i := range l.Items {
			all = append(all, &l.Items[i])
		}
	}
	for _, o := range all {
		w.answers(o)
		_ = c.Status().Update(ctx, o) // the person may be gone
	}
}

// answer is what the hub says to each act.
func answer(o client.Object) {
	condition := func(kind, reason, message string) []metav1.Condition {
		return []metav1.Condition{{Type: kind, Status: metav1.ConditionTrue, Reason: reason, Message: message}}
	}
	switch o := o.(type) {
	case *fleetv1.RolloutAction:
		f := policy.Fleet{Committed: true, Stopped: policy.PhaseHalted, Waves: []policy.Wave{{Name: "early"}}}
		for _, path := range o.Spec.Clusters {
			f.Clusters = append(f.Clusters, policy.Cluster{ID: path, Path: path, Phase: policy.Failed})
		}
		outcome := policy.Act(f, policy.Action{Name: o.Name, Verb: policy.Verb(o.Spec.Verb), Clusters: o.Spec.Clusters}, now)
		o.Status = fleetv1.RolloutActionStatus{Result: fleetv1.ActionDone, Message: outcome.Message}
		if o.Spec.Verb == fleetv1.VerbResume {
			o.Status = fleetv1.RolloutActionStatus{Result: fleetv1.ActionRefused, Message: "the rollout is not halted: it awaits approval"}
		}
	case *fleetv1.Approval:
		o.Status.Conditions = condition(fleetv1.ValidCondition, fleetv1.CountedReason, "")
	case *fleetv1.Freeze:
		o.Status.Clusters = new(int32(4))
		o.Status.Conditions = condition(fleetv1.ActiveCondition, fleetv1.InForceReason,
			"no machine starts until further notice: "+o.Spec.Reason+" ("+o.Spec.By+")")
	}
}

// person acts in the world, and returns what is printed.
func (w *world) person(o act.Options) (*act.Person, *bytes.Buffer) {
	if o.Reason == "" {
		o.Reason = "disk replaced"
	}
	if o.Timeout == 0 {
		o.Timeout = time.Minute
	}
	out := &bytes.Buffer{}
	return &act.Person{
		Options: o, Hub: w, Namespace: "fleet", Out: out, Now: now, Suffix: "x7k2p", Program: "windlass",
	}, out
}
