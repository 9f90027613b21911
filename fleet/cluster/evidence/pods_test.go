// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
)

func TestOnlyPodsThatAreWorseThanBeforeAreEvidence(t *testing.T) {
	started := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	type pod struct {
		app, hash, node string
		ready           bool
		age             time.Duration
	}
	const old, recreated = time.Hour, -time.Minute
	read := func(all []pod) (pods evidence.Pods) {
		for _, p := range all {
			o := &corev1.Pod{
				Spec:      corev1.PodSpec{NodeName: p.node},
				Namespace: "shop", Name: p.app, CreationTimestamp: metav1.NewTime(started.Add(-p.age)), Labels: map[string]string{"pod-template-hash": p.hash},
				OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Name: p.app + "-" + p.hash, Controller: new(true)}},
			}
			if p.ready {
				o.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			}
			pods.Add(o)
		}
		return pods
	}
	working, broken := pod{"web", "a", "old", true, old}, pod{"web", "a", "old", false, old}
	moved, pending := pod{"web", "a", "new", false, recreated}, pod{"web", "a", "", false, recreated}
	const notReady = "Pod shop/web is not ready on the upgraded node new"
	for name, c := range map[string]struct {
		before, after []pod
		want          string
	}{
		"ready before":                    {[]pod{working}, []pod{moved}, notReady},
		"ready before, and not scheduled": {[]pod{working}, []pod{pending}, "Pod shop/web is not scheduled"},
		"unready on an old node":          {[]pod{working}, []pod{broken}, ""},
		"unready before, and recreated":   {[]pod{working, broken}, []pod{working, moved}, ""},
		"unready before, and pending":     {[]pod{broken}, []pod{pending}, ""},
		"unready before, and redeployed":  {[]pod{broken}, []pod{{"web", "b", "new", false, recreated}}, ""},
		"more are unready than before":    {[]pod{working, broken}, []pod{broken, moved}, notReady},
		"none was ready":                  {[]pod{broken}, []pod{broken, moved}, ""},
		"another workload was unready":    {[]pod{working, {"db", "a", "old", false, old}}, []pod{moved}, notReady},
		"it was only starting":            {[]pod{{"web", "a", "old", false, time.Minute}}, []pod{moved}, notReady},
	} {
		before, after := read(c.before), read(c.after)
		if diff := cmp.Diff(c.want, after.Regression(map[string]bool{"new": true}, started, before.Unready(started))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
