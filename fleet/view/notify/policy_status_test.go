// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	kstatus "github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// policyFleet has the canary eu and the cluster us, which run v1.33.4 with the image old, and the policy prod.
type policyFleet struct {
	*virtual.Env

	t       *testing.T
	actions *notify.RequiredActions
}

const following = `target: {follow: {catalog: k8s, minAge: 1h}, clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}}`

func newPolicyFleet(t *testing.T, spec string) policyFleet {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, "mgmt", virtual.ManagementCluster{Variables: []string{"amiID"}})
	e.SkipIdlePolls = true
	for _, name := range []string{"eu", "us"} {
		e.AddCluster("mgmt", virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, ImageVariable: "amiID"})
		e.Owner("mgmt", name).SetVariable("", "amiID", "old")
		e.SetWorkloads("mgmt", name, virtual.WorkloadsAvailable)
	}
	e.Run(time.Hour)
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4, values: [{name: image, value: old}]}]}}")
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {anyTime: true, clusters: {all: true}, recovery: Manual,
		canaries: {names: [mgmt/shop/eu], soakDuration: 10m}, `+spec+`}}`)
	e.Run(2 * time.Hour)
	return policyFleet{e, t, &notify.RequiredActions{Hub: e.Operator(), Writer: e.Operator(), Events: &events.FakeRecorder{}, Clock: e.Clock}}
}

func (f policyFleet) publish(version, image string) {
	f.AddImage("mgmt", image, virtual.Image{NeverBoots: image == "bad"})
	virtual.Edit(f.Env, "k8s", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = []fleetv1.ListedVersion{{Version: version, Values: []fleetv1.ReleaseValue{{Name: "image", Value: image}}}}
	})
}

// poll lets some minutes pass, each with a poll of the required actions.
func (f policyFleet) poll(minutes int) {
	for range minutes {
		f.Run(time.Minute)
		if err := f.actions.Poll(f.t.Context()); err != nil {
			f.t.Fatal(err)
		}
	}
	f.Settle()
}

func (f policyFleet) policy() *fleetv1.RolloutPolicy {
	return virtual.List[*fleetv1.RolloutPolicy](f.Env)[0]
}

// reading is what Flux and kubectl see of a policy.
type reading struct {
	Flux                     kstatus.Status
	UpToDate, Oldest, Action string
}

func (f policyFleet) read() reading {
	f.t.Helper()
	p := f.policy()
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(p)
	if err != nil {
		f.t.Fatal(err)
	}
	result, err := kstatus.Compute(&unstructured.Unstructured{Object: object})
	if err != nil {
		f.t.Fatal(err)
	}
	c := meta.FindStatusCondition(p.Status.Conditions, fleetv1.UpToDateCondition)
	got := reading{result.Status, fmt.Sprint(c.Status, " ", c.Reason), p.Status.OldestVersion, ptr.Deref(p.Status.ActionRequired, fleetv1.RequiredAction{}).Reason}
	if c.ObservedGeneration != p.Generation { // kubectl wait ignores it then.
		got.UpToDate = "stale"
	}
	return got
}

func TestTheConditionsOfAPolicy(t *testing.T) {
	const isCurrent, isBehind = "True UpToDate", "False ClustersBehind"
	install := func(image string) func(policyFleet) {
		return func(f policyFleet) {
			f.publish("v1.33.5", image)
			f.Run(5 * time.Hour)
		}
	}
	for name, tc := range map[string]struct {
		spec    string
		arrange func(policyFleet)
		want    reading
	}{
		"a release waits for minAge": {
			arrange: func(f policyFleet) { f.publish("v1.33.5", "new") },
			want:    reading{kstatus.CurrentStatus, isBehind, "v1.33.4", ""},
		},
		"a version has a new image": {
			arrange: func(f policyFleet) { f.publish("v1.33.4", "new") },
			want:    reading{kstatus.CurrentStatus, isBehind, "v1.33.4", ""},
		},
		"it is installed": {arrange: install("new"), want: reading{kstatus.CurrentStatus, isCurrent, "v1.33.5", ""}},
		"a wave awaits its approval": {
			spec: ", change: {requestedBy: kim}, waves: [{name: rest, rest: true, approval: {count: 1}}]", arrange: install("new"),
			want: reading{kstatus.CurrentStatus, isBehind, "v1.33.4", "AwaitingApproval"},
		},
		"the canary has failed": {arrange: install("bad"), want: reading{kstatus.FailedStatus, "False Halted", "v1.33.4", "CanaryFailed"}},
		"a cluster breaks after the rollout": {
			arrange: func(f policyFleet) {
				install("new")(f)
				f.SetWorkloads("mgmt", "eu", virtual.WorkloadsBroken)
				f.Run(3 * time.Hour)
			},
			want: reading{kstatus.FailedStatus, "True ClusterBroken", "v1.33.5", "ClusterBroken"},
		},
		"the installed image is blocked": {
			arrange: func(f policyFleet) {
				install("new")(f)
				virtual.Edit(f.Env, "k8s", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[0].BlockedValues = []string{"image=new"} })
			},
			want: reading{kstatus.CurrentStatus, "False VersionBlocked", "v1.33.5", ""},
		},
		"the clusters are unreachable": {
			arrange: func(f policyFleet) { f.SetUnreachable("mgmt", "timeout") },
			want:    reading{kstatus.CurrentStatus, "Unknown NotObserved", "v1.33.4", ""},
		},
		"the catalog has no release of their minor version": {
			arrange: func(f policyFleet) {
				f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: other}, spec: {versions: [{version: v1.35.1}]}}")
				virtual.Edit(f.Env, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Target.Follow.Catalog = "other" })
			},
			want: reading{kstatus.InProgressStatus, "Unknown NoClusters", "v1.33.4", "NoClusters"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newPolicyFleet(t, following+tc.spec)
			if diff := cmp.Diff(reading{kstatus.CurrentStatus, isCurrent, "v1.33.4", ""}, f.read()); diff != "" {
				t.Errorf("at first (-want +got):\n%s", diff)
			}
			tc.arrange(f)
			f.poll(3)
			if diff := cmp.Diff(tc.want, f.read()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAPolicyIsNotUpToDateFromAChangeUntilItsClustersRunIt(t *testing.T) {
	editTarget := func(edit func(*fleetv1.RolloutPolicy)) func(policyFleet) {
		return func(f policyFleet) { virtual.Edit(f.Env, "prod", edit) }
	}
	for name, tc := range map[string]struct {
		spec   string
		change func(policyFleet)
	}{
		"a publication": {following, func(f policyFleet) { f.publish("v1.33.5", "new") }},
		"a new version": {"target: {version: v1.33.4, clusterAPI: {}}", editTarget(func(p *fleetv1.RolloutPolicy) { p.Spec.Target.Version = "v1.33.5" })},
		"new versions":  {"target: {versions: [v1.33.4], clusterAPI: {}}", editTarget(func(p *fleetv1.RolloutPolicy) { p.Spec.Target.Versions[0] = "v1.33.5" })},
	} {
		t.Run(name, func(t *testing.T) {
			f := newPolicyFleet(t, tc.spec)
			tc.change(f)
			var early []string
			f.OnChange = func(_, after client.Object) {
				p, isPolicy := after.(*fleetv1.RolloutPolicy)
				if !isPolicy {
					return
				}
				c := meta.FindStatusCondition(p.Status.Conditions, fleetv1.UpToDateCondition)
				if c.Status == "True" && c.ObservedGeneration == p.Generation && p.Status.OldestVersion != "v1.33.5" {
					early = append(early, f.Clock.Now().String())
				}
			}
			f.Run(5 * time.Hour)
			if diff := cmp.Diff(reading{kstatus.CurrentStatus, "True UpToDate", "v1.33.5", ""}, f.read()); diff != "" || early != nil {
				t.Errorf("it was True too early at %v; in the end (-want +got):\n%s", early, diff)
			}
		})
	}
}

func TestUpToDateNamesAHaltedRollout(t *testing.T) {
	f := newPolicyFleet(t, following)
	f.publish("v1.33.5", "bad")
	f.Run(5 * time.Hour)
	halted := f.policy().Status.Steps[0].Rollout
	want := "Rollout " + halted + " is halted: the canary has failed; a release is missing in 2 clusters"
	if diff := cmp.Diff(want, meta.FindStatusCondition(f.policy().Status.Conditions, fleetv1.UpToDateCondition).Message); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAnEditLiftsStalledForAMinute(t *testing.T) {
	f := newPolicyFleet(t, following)
	f.publish("v1.33.5", "bad")
	f.Run(5 * time.Hour)
	var got []kstatus.Status
	after := func(minutes int) {
		f.poll(minutes)
		got = append(got, f.read().Flux)
	}
	after(2)
	action := f.policy().Status.ActionRequired
	hasRetry := strings.Contains(fmt.Sprint(action.Steps), "windlass retry")
	if !strings.Contains(action.Message, "mgmt/shop/eu") || action.Since == nil || !hasRetry {
		t.Errorf("the action lacks the cluster, the time or the retry: %+v", action)
	}
	virtual.Edit(f.Env, "prod", func(p *fleetv1.RolloutPolicy) { p.Spec.Priority = new(int32(1)) })
	after(0)
	after(1)
	after(1)
	after(10)
	want := []kstatus.Status{kstatus.FailedStatus, kstatus.CurrentStatus, kstatus.CurrentStatus, kstatus.FailedStatus, kstatus.FailedStatus}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
