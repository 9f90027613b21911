// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command demo shows the main job on real API servers: a hub upgrades workload clusters, a canary first, then the
// others in waves. In six clusters the machines are upgraded in place. With -clusterapi there are four, whose
// machines Cluster API replaces: with a good image, and then with one that is rolled back. It fails if an invariant is violated.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/term"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/live"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

func main() {
	ctrl.SetLogger(logr.Discard())
	clusterAPI := flag.Bool("clusterapi", false, "upgrade clusters whose machines Cluster API replaces")
	flag.Parse()
	demo := inPlace
	if *clusterAPI {
		demo = replacing
	}
	begin := time.Now()
	if err := demo(ctrl.SetupSignalHandler(), os.Stdout); err != nil {
		_, _ = fmt.Fprintln(format.Escaped{Writer: os.Stderr}, "\ndemo failed:", err)
		os.Exit(1)
	}
	printLine(os.Stdout, "The demo took %s.", time.Since(begin).Round(time.Second))
}

func printLine(out io.Writer, format string, args ...any) {
	_, _ = fmt.Fprintf(out, format+"\n", args...)
}

// apply waits until the hub knows its clusters, and applies a policy for them with the objects that it needs.
func apply(ctx context.Context, out io.Writer, f *fleet.Fleet, clusters int, text string) error {
	known := func(ctx context.Context) (bool, error) {
		r, err := status(ctx, f, "")
		return r.Fleet.Healthy == clusters, err
	}
	if err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, known); err != nil {
		return errors.Join(fmt.Errorf("waiting for the hub to find %d healthy clusters: %w", clusters, err), logs(out, f))
	}
	if err := openBoard(ctx, out, f); err != nil {
		return err
	}
	printLine(out, "The policy, as you would `kubectl apply` it:\n\n%s", text)
	for document := range strings.SplitSeq(text, "---\n") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
			return err
		}
		if err := client.WithFieldValidation(f.Hub, metav1.FieldValidationStrict).Create(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

// watch shows the hub's progress until all is done or the rollout halts.
func watch(ctx context.Context, out io.Writer, f *fleet.Fleet) error {
	printLine(out, "\n$ windlass watch --until-done")
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	return live.Watch(ctx, f.Hub, live.Options{Out: out, Namespace: env.HubNamespace, UntilDone: true, Terminal: isTerminal()})
}

// finish watches until all is done, and shows the hub's log if that fails.
func finish(ctx context.Context, out io.Writer, f *fleet.Fleet) error {
	if err := watch(ctx, out, f); err != nil {
		return errors.Join(err, logs(out, f))
	}
	return nil
}

// status returns the report that `windlass status` shows.
func status(ctx context.Context, f *fleet.Fleet, policy string) (report.Report, error) {
	in, err := hubstate.Read(ctx, f.Hub, hubstate.Scope{Namespace: env.HubNamespace, With: hubstate.Rollouts})
	if err != nil {
		return report.Report{}, err
	}
	return report.Of(in, policy, time.Now())
}

// expected describes the rollout that the watch events must show.
type expected struct {
	canary   string
	clusters int
	// retries is how often the canary starts again.
	retries int
	// limits is the maximum number of concurrent upgrades in each wave.
	limits map[string]int
}

// verify returns the violated invariants and the expected events that the witness did not observe.
func (e expected) verify(w *fleet.Witness) []error {
	var errs []error
	for _, rule := range w.Broken() {
		errs = append(errs, errors.New(rule))
	}
	if began := w.Began(); len(began) != e.clusters+e.retries || began[0] != e.canary || began[e.retries] != e.canary {
		errs = append(errs, fmt.Errorf("clusters started in the order %v, expected the canary %s to be first of %d", began, e.canary, e.clusters))
	}
	for wave, limit := range e.limits {
		if most := w.Most(wave); most != limit {
			errs = append(errs, fmt.Errorf("wave %s had at most %d clusters in progress, expected %d",
				wave, most, limit))
		}
	}
	return errs
}

// logs prints the end of the hub's log after a failure.
func logs(out io.Writer, f *fleet.Fleet) error {
	text, err := os.ReadFile(f.World.Dir() + "/windlass-hub.log")
	if err != nil {
		return err
	}
	const most = 6000
	_, err = fmt.Fprintf(format.Escaped{Writer: out}, "\nthe end of the hub's log:\n%s\n", text[max(0, len(text)-most):])
	return err
}

// isTerminal reports whether progress bars can be drawn.
func isTerminal() bool { return term.IsTerminal(int(os.Stdout.Fd())) }
