// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"maps"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// TestNoReaderCrashesOnMissingObjects deletes objects from real hub states and breaks their references. The hub reacts to some of that,
// and is stopped before the rest.
func TestNoReaderCrashesOnMissingObjects(t *testing.T) {
	t.Parallel()
	checkProperty(t, "readers", 4)
}

func checkReaders(t *testCase) {
	original := newRandomFleet(t)
	for range oneOf(original, "events", 1, 2, 3) {
		original.wait()
		original.disturb()
	}
	f := &randomFleet{Env: original.Fork(t), t: t}
	f.StartHub()
	f.Run(oneOf(f, "age", time.Minute, time.Hour))
	f.damage()
	f.Run(2 * time.Minute)
	f.StopHub()
	for range 3 {
		f.runReaders()
		f.damage()
	}
	f.readLive()
}

// damage changes some objects of two kinds.
func (f *randomFleet) damage() {
	absent := fleetv1.LocalRef{Name: "absent", UID: "absent"}
	policies := damaging(f, map[string]func(*fleetv1.RolloutPolicy){
		"calendars": func(p *fleetv1.RolloutPolicy) { p.Spec.AnyTime, p.Spec.Calendars = nil, []string{"absent"} },
		"checks": func(p *fleetv1.RolloutPolicy) {
			p.Spec.Checks = []fleetv1.PolicyCheck{{Name: "absent", At: fleetv1.BeforeWave}}
		},
		"after":   func(p *fleetv1.RolloutPolicy) { cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{}).After = "absent" },
		"rollout": func(p *fleetv1.RolloutPolicy) { p.Status.Rollout = "absent" },
		"status":  func(p *fleetv1.RolloutPolicy) { p.Status = fleetv1.RolloutPolicyStatus{} },
	})
	for range 2 {
		oneOf(f, "damaged kind", policies, policies, policies,
			damaging(f, map[string]func(*fleetv1.Rollout){
				"policy": func(ro *fleetv1.Rollout) { ro.Spec.Policy = absent },
				"status": func(ro *fleetv1.Rollout) { ro.Status = fleetv1.RolloutStatus{} },
			}),
			damaging(f, map[string]func(*fleetv1.ClusterUpgrade){
				"rollout":           func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Rollout = absent },
				"workloadCluster":   func(cu *fleetv1.ClusterUpgrade) { cu.Spec.WorkloadCluster = absent },
				"managementCluster": func(cu *fleetv1.ClusterUpgrade) { cu.Spec.ManagementCluster = "absent" },
				"wave":              func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Wave = "absent" },
				"status":            func(cu *fleetv1.ClusterUpgrade) { cu.Status = fleetv1.ClusterUpgradeStatus{} },
			}),
			damaging(f, map[string]func(*fleetv1.WorkloadCluster){"status": func(wc *fleetv1.WorkloadCluster) { wc.Status = fleetv1.WorkloadClusterStatus{} }}),
			damaging(f, map[string]func(*fleetv1.VersionCatalog){"status": func(c *fleetv1.VersionCatalog) { c.Status = fleetv1.VersionCatalogStatus{} }}),
			damaging(f, map[string]func(*fleetv1.CheckRun){"clusterUpgrade": func(run *fleetv1.CheckRun) { run.Spec.ClusterUpgrade = "absent" }}),
			fleetEvent{name: "ManagementCluster", do: f.damageRegistration},
			damaging[*fleetv1.MaintenanceCalendar](f, nil), damaging[*fleetv1.Check](f, nil), damaging[*fleetv1.Freeze](f, nil),
			damaging[*fleetv1.ClusterRepository](f, nil), damaging[*fleetv1.RolloutRecord](f, nil), damaging[*fleetv1.RolloutAction](f, nil),
		).do()
	}
}

// damageRegistration needs a stopped hub, since the simulated connections cannot be removed.
func (f *randomFleet) damageRegistration() {
	if f.Hub == nil {
		damaging(f, map[string]func(*fleetv1.ManagementCluster){
			"status": func(mc *fleetv1.ManagementCluster) { mc.Status = fleetv1.ManagementClusterStatus{} },
		}).do()
	}
}

// damaging returns an event that deletes or edits most objects of a kind.
func damaging[P client.Object](f *randomFleet, edits map[string]func(P)) fleetEvent {
	return fleetEvent{name: reflect.TypeFor[P]().Elem().Name(), do: func() {
		for _, o := range virtual.List[P](f.Env) {
			switch edit := oneOf(f, "damage", slices.Concat([]string{"delete"}, slices.Sorted(maps.Keys(edits)))...); {
			case f.oneIn(4, "spared"), o.GetDeletionTimestamp() != nil:
			case edit == "delete":
				f.note("delete %T %s", o, o.GetName())
				virtual.Edit(f.Env, o.GetName(), func(o P) { o.SetFinalizers(nil) })
				f.Delete(o)
			default:
				f.note("edit %T %s", o, o.GetName())
				virtual.Edit(f.Env, o.GetName(), edits[edit])
			}
		}
	}}
}

// runReaders runs the commands, which may fail but not panic, and collects the metrics.
func (f *randomFleet) runReaders() {
	lines := []string{"status --all", "status -o json", "status k8s", "versions", "inventory", "plan k8s", "report k8s", "explain eu-1", "explain eu-2"}
	for _, line := range lines {
		f.windlass(strings.Fields(line)...)
	}
	f.diagnose()
	if counted := clitest.RequiredByMetrics(f.Env); counted[clitest.RecoveredPanics] > 0 {
		f.t.Fatal("the collector has recovered from a panic")
	}
}

// firstOutput passes on what a command that keeps running prints first.
type firstOutput chan string

func (o firstOutput) Write(p []byte) (int, error) {
	select {
	case o <- string(p):
	default:
	}
	return len(p), nil
}

// listing makes informers list, because the watches of the virtual hub send no events.
type listing struct{ client.WithWatch }

func (c listing) Watch(ctx context.Context, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
	if raw := (&client.ListOptions{}).ApplyOptions(opts).Raw; raw != nil && raw.SendInitialEvents != nil {
		return nil, apierrors.NewBadRequest("no initial events")
	}
	return c.WithWatch.Watch(ctx, list, opts...)
}

// during runs a command until a function has handled its first output.
func (f *randomFleet) during(line string, do func(first string)) {
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	out, hub := make(firstOutput, 1), listing{f.Operator()}
	running.Go(func() {
		cli.Dependencies{Connect: func(*rest.Config) (client.WithWatch, error) { return hub, nil }, Now: f.Clock.Now}.Run(ctx, strings.Fields(line), out, out)
	})
	do(<-out)
}

var pageLink = regexp.MustCompile(`href="(/(?:actions|rollouts?|clusters?|versions|fleet|record)\b[^"?#]*)"`)

// readLive runs windlass watch, and visits each page of the dashboard.
func (f *randomFleet) readLive() {
	f.during("windlass watch", func(string) {})
	f.during("windlass board --port=0", func(first string) {
		address, token, _ := strings.Cut(strings.Fields(first)[1], "/?")
		for paths, i := []string{"/", "/actions"}, 0; i < len(paths); i++ {
			response, err := http.Get(address + paths[i] + "?" + token)
			if err != nil {
				f.t.Fatal(first, err)
			}
			page, err := io.ReadAll(response.Body)
			damagedRecord := strings.HasPrefix(paths[i], "/record/") && !bytes.Contains(page, []byte("internal error"))
			failed := response.StatusCode >= http.StatusInternalServerError && !damagedRecord
			if err := cmp.Or(err, response.Body.Close()); err != nil || failed {
				f.t.Fatalf("%s responds with %s, %v:\n%s", paths[i], response.Status, err, page)
			}
			for _, link := range pageLink.FindAllStringSubmatch(string(page), -1) {
				if !slices.Contains(paths, link[1]) {
					paths = append(paths, link[1])
				}
			}
		}
	})
}
