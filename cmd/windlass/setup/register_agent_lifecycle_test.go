// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func withAgent(s setup.Settings) setup.Options {
	s.Access, s.Engine, s.EngineImage = "Upgrade", "Agent", new("engine:2")
	return setup.Options{Settings: s}
}

// agentFixture has two available replicas of the agent, of which some are updated.
func agentFixture(t *testing.T, updated int32) *fixture {
	t.Helper()
	w := newFixture(t)
	w.finds.Engine.AgentPresent = true
	w.member = interceptor.NewClient(w.member, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			err := c.Get(ctx, key, o, opts...)
			if d, is := o.(*appsv1.Deployment); is {
				d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 2, AvailableReplicas: 2, UpdatedReplicas: updated}
			}
			return err
		},
	})
	return w
}

func TestRegisterWaitsForTheAgent(t *testing.T) {
	for _, c := range []struct {
		updated int32
		present bool
		want    string
	}{
		{2, true, "windlass-engine is running there"},
		{2, false, "the hub has not seen a replica hold the Lease"},
		{1, true, "Pod windlass-system/new with image engine:2 is not ready: Pending"},
	} {
		w := agentFixture(t, c.updated)
		w.finds.Engine.AgentPresent = c.present
		if err := w.member.Create(t.Context(), &corev1.Pod{
			Namespace: "windlass-system", Name: "new", Labels: map[string]string{"app.kubernetes.io/name": "windlass-engine"},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "engine", Image: "engine:2"}}},
		}); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(w.register(withAgent(setup.Settings{}))); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestAgentFlagsAreKeptUntilTheyAreEmptied(t *testing.T) {
	const set = "[--control-plane-kinds=A.example.com --snap-folders=/a,/b] high"
	w := agentFixture(t, 2)
	for _, c := range []struct {
		settings setup.Settings
		want     string
	}{
		{setup.Settings{
			EngineControlPlaneKinds: []string{"A.example.com"}, EngineSnapFolders: []string{"/a", "/b"}, EngineValues: &setup.AgentValues{PriorityClassName: "high"},
		}, set},
		{setup.Settings{}, set},
		{setup.Settings{EngineControlPlaneKinds: []string{}, EngineSnapFolders: []string{}, EngineValues: &setup.AgentValues{}}, "[] "},
	} {
		var d appsv1.Deployment
		_, err := w.register(withAgent(c.settings))
		if err := errors.Join(err, w.member.Get(t.Context(), client.ObjectKey{Namespace: "windlass-system", Name: "windlass-engine"}, &d)); err != nil {
			t.Fatal(err)
		}
		pod := d.Spec.Template.Spec
		if diff := cmp.Diff(c.want, fmt.Sprint(pod.Containers[0].Args, " ", pod.PriorityClassName)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestUnregisterDeletesOnlyTheLeaseOfItsOwnAgent(t *testing.T) {
	for engine, want := range map[string][]string{"Agent": nil, "Hub": {"kube-system/windlass-engine"}} {
		w := newFixture(t)
		lease := &coordinationv1.Lease{Namespace: "kube-system", Name: "windlass-engine"}
		_, err := w.register(setup.Options{Access: "Upgrade", Engine: engine, Namespaces: []string{"shop"}})
		p, mc, _ := w.person()
		if err := errors.Join(err, w.member.Create(t.Context(), lease), p.Unregister(t.Context(), mc, false)); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, w.names(w.member, &coordinationv1.LeaseList{})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", engine, diff)
		}
	}
}

func TestAgentValuesAreValidated(t *testing.T) {
	for text, want := range map[string]string{
		"toleration: []":                         `unknown field "toleration"`,
		"podLabels: {app.kubernetes.io/name: x}": "selects its Pods by this label",
		"extraEnv: [{name: HTTPS_PROXY, value: 'http://u:private@proxy.invalid'}]":     "use valueFrom.secretKeyRef",
		"extraEnv: [{name: HTTPS_PROXY, value: 'http://u:$(PASSWORD)@proxy.invalid'}]": "<nil>",
	} {
		file := filepath.Join(t.TempDir(), "values.yaml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		values, err := setup.ReadAgentValues(file)
		if err == nil {
			_, err = agentFixture(t, 2).register(withAgent(setup.Settings{EngineValues: values}))
		}
		if got := fmt.Sprint(err); !strings.Contains(got, want) || strings.Contains(got, "u:private") {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}
