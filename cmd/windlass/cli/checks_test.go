// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// session records the commands of an operator with their output.
type session struct {
	t          *testing.T
	env        *virtual.Env
	dir        string
	transcript strings.Builder
	// hub replaces the client of the operator, and openBranch connects to Git servers, if they are set.
	hub        client.WithWatch
	openBranch func(url, branch string) git.Branch
}

func newSession(t *testing.T, e *virtual.Env) *session {
	t.Helper()
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	return &session{t: t, env: e, dir: t.TempDir()}
}

func (s *session) windlass(line string) string {
	var out bytes.Buffer
	code := Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) {
			if s.hub != nil {
				return s.hub, nil
			}
			return clitest.ConnectTo(s.env, cfg)
		},
		openBranch: s.openBranch,
		Now:        s.env.Clock.Now, Suffix: func() string { return fmt.Sprint(strings.Count(s.transcript.String(), "$ windlass")) },
	}.Run(s.t.Context(), strings.Fields("windlass "+strings.ReplaceAll(line, "./", s.dir+"/")), &out, &out)
	fmt.Fprintf(&s.transcript, "$ windlass %s\n%s[exit code %d]\n\n", line, out.String(), code)
	return out.String()
}

func (s *session) write(name, text string) {
	if err := os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
}

// The test drafts a policy with a check, simulates its failure, and follows a canary that breaks.
func TestCommandsReportAFailingCheck(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	e.Releases["channel=1.33-classic/stable"] = "v1.33.9"
	for _, name := range []string{"eu-1", "eu-2"} {
		e.AddCluster(mgmt, virtual.Cluster{Name: name, ControlPlane: 3})
		e.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	e.Settle()
	s := newSession(t, e)
	windlass, dir := s.windlass, s.dir
	s.write("policy.yaml", windlass("policy new"))
	s.write("events.yaml", "- {at: 2026-09-01T12:01:00Z, kind: CheckFails, cluster: mgmt/shop/eu-1, name: workloads}")
	windlass("plan -f ./policy.yaml")
	drafted, err := input.Read(nil, filepath.Join(dir, "policy.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	writeInventory(t, e, filepath.Join(dir, "fleet.yaml"))
	windlass("simulate -f ./policy.yaml -f ./fleet.yaml --events ./events.yaml --from 2026-09-01T12:00:00Z")

	p := drafted.Policies[0]
	p.Spec.Checks = append(p.Spec.Checks, fleetv1.PolicyCheck{Name: "ticket", At: fleetv1.BeforeWave, Waves: []string{"rest"}})
	e.Create(p)
	e.OnRefresh = func(_, _ string) { e.After(0, func() { e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsUnreachable) }) }
	e.Run(20 * time.Minute)
	windlass("status")
	e.OnRefresh = func(_, _ string) {}
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
	e.Run(time.Minute)
	windlass("status")
	e.Run(2*time.Hour + time.Minute) // The failure is final after that.
	windlass("status")
	e.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
	windlass("retry k8s-1-33 eu-1 --reason=repaired")
	e.Run(time.Hour)
	windlass("status")
	windlass("explain eu-2")
	e.Create(&fleetv1.Check{Name: "ticket", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}})
	e.Run(time.Hour)
	windlass("report " + virtual.List[*fleetv1.Rollout](e)[0].Name)
	for _, line := range []string{"check run workloads", "check run workloads --cluster eu-3", "preflight --to next", "preflight k8s-1-33 --member-context mgmt"} {
		windlass(line)
	}
	golden.Equal(t, "testdata/checks.txt", s.transcript.String())
}

func writeInventory(t *testing.T, e *virtual.Env, path string) {
	t.Helper()
	var out bytes.Buffer
	objects := &model.Snapshot{}
	for _, mc := range virtual.List[*fleetv1.ManagementCluster](e) {
		objects.ManagementClusters = append(objects.ManagementClusters, mc.DeepCopy())
		objects.ManagementClusters[0].SetGroupVersionKind(fleetv1.GroupVersion.WithKind("ManagementCluster"))
	}
	for i, wc := range virtual.List[*fleetv1.WorkloadCluster](e) {
		objects.WorkloadClusters = append(objects.WorkloadClusters, wc.DeepCopy())
		objects.WorkloadClusters[i].SetGroupVersionKind(fleetv1.GroupVersion.WithKind("WorkloadCluster"))
	}
	if err := errors.Join(show.PrintInventory(&out, "yaml", objects), os.WriteFile(path, out.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
}
