// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fleet"
)

// application is a Deployment in the canary. The demo writes its status, since no Pods run.
type application struct {
	cluster client.Client
	object  *appsv1.Deployment
}

func deployApplication(ctx context.Context, f *fleet.Fleet) (application, error) {
	server, err := f.Workload(canary)
	if err != nil {
		return application{}, err
	}
	labels := map[string]string{"app": "checkout"}
	a := application{server.Client, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "checkout"},
		Spec: appsv1.DeploymentSpec{Replicas: new(int32(2)), Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "checkout", Image: "checkout"}}},
		}},
	}}
	if err := a.cluster.Create(ctx, a.object); err != nil {
		return a, err
	}
	return a, a.setAvailable(ctx, 2)
}

func (a application) setAvailable(ctx context.Context, pods int) error {
	status := fmt.Appendf(nil, `{"status": {"replicas": 2, "readyReplicas": %d, "availableReplicas": %[1]d}}`, pods)
	return a.cluster.Status().Patch(ctx, a.object, client.RawPatch(types.MergePatchType, status))
}

// breakUntilHalt makes the application unavailable with the first refresh, and returns when the rollout has halted because of it.
func (a application) breakUntilHalt(ctx context.Context, f *fleet.Fleet) error {
	const poll, limit = 100 * time.Millisecond, 3 * time.Minute
	refreshing := func(context.Context) (bool, error) { return len(f.World.Sim().Log()) > 0, nil }
	if err := errors.Join(wait.PollUntilContextTimeout(ctx, poll, limit, true, refreshing), a.setAvailable(ctx, 0)); err != nil {
		return err
	}
	var why string
	err := wait.PollUntilContextTimeout(ctx, 5*poll, limit, true, func(ctx context.Context) (bool, error) {
		r, err := status(ctx, f, policyName)
		if err != nil || len(r.Rollouts) == 0 || r.Rollouts[0].Phase != string(fleetv1.RolloutHalted) {
			return false, err
		}
		why = r.Rollouts[0].Why.Message
		return true, nil
	})
	switch refreshes := len(f.World.Sim().Log()); {
	case err != nil:
		return fmt.Errorf("waiting for the rollout to halt: %w", err)
	case !strings.Contains(why, "Deployment default/checkout"):
		return fmt.Errorf("the halt does not name the Deployment: %s", why)
	case refreshes != machines/clusterCount:
		return fmt.Errorf("%d machines were refreshed before the halt, and the canary has %d", refreshes, machines/clusterCount)
	}
	return nil
}

// repair acts as the operator of a halted rollout.
func (a application) repair(ctx context.Context, out io.Writer, f *fleet.Fleet) error {
	printLine(out, "\nThe nodes of the canary were upgraded, but its application broke. No other cluster was changed. Repairing it …")
	if err := a.setAvailable(ctx, 2); err != nil {
		return err
	}
	return runWindlass(ctx, out, f, "retry", policyName, "a-1", "--reason=repaired")
}

// runWindlass prints a command and its output.
func runWindlass(ctx context.Context, out io.Writer, f *fleet.Fleet, args ...string) error {
	program, err := f.World.Build(ctx, "windlass")
	if err != nil {
		return err
	}
	kubeconfig := filepath.Join(f.World.Dir(), "operator.kubeconfig")
	if err := os.WriteFile(kubeconfig, f.Server.Kubeconfig(), 0o600); err != nil {
		return err
	}
	printLine(out, "\n$ windlass %s", strings.Join(args, " "))
	command := exec.CommandContext(ctx, program, append(args, "--kubeconfig="+kubeconfig)...)
	command.Stdout, command.Stderr = out, out
	return command.Run()
}
