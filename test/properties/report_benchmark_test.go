// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build linux

package properties_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// recordedHub answers the lists of the CLI with objects that are already encoded, by resource.
type recordedHub map[string][]recordedObject

type recordedObject struct {
	labels labels.Set
	text   []byte
}

var recordedKinds = strings.Fields("ManagementCluster WorkloadCluster RolloutPolicy Rollout ClusterUpgrade VersionCatalog ClusterRepository " +
	"Check CheckRun MaintenanceCalendar Freeze Approval RolloutAction RolloutRecord")

func (h recordedHub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	discovery := metav1.APIResourceList{GroupVersion: fleetv1.GroupVersion.String()}
	for _, kind := range recordedKinds {
		plural, _ := meta.UnsafeGuessKindToResource(fleetv1.GroupVersion.WithKind(kind))
		discovery.APIResources = append(discovery.APIResources, metav1.APIResource{Name: plural.Resource, Kind: kind, Namespaced: true})
		if path.Base(r.URL.Path) != plural.Resource {
			continue
		}
		selector, _ := labels.Parse(r.FormValue("labelSelector"))
		_, _ = fmt.Fprintf(w, `{"apiVersion":%q,"kind":"%sList","items":[`, fleetv1.GroupVersion, kind)
		separator := ""
		for _, o := range h[plural.Resource] {
			if selector.Matches(o.labels) {
				_, _ = fmt.Fprintf(w, "%s%s", separator, o.text)
				separator = ","
			}
		}
		_, _ = fmt.Fprint(w, "]}")
		return
	}
	switch path.Base(r.URL.Path) {
	case fleetv1.GroupVersion.Version:
		_ = json.NewEncoder(w).Encode(discovery)
	case "api", "apis":
		_, _ = fmt.Fprint(w, "{}")
	default:
		http.NotFound(w, r)
	}
}

// recordCopies adds the objects of a kind several times. Their managed fields are as large as they are, which exceeds real ones.
func recordCopies[P client.Object](f *stagedFleet, h recordedHub, resource string, copies int, edit func(o P, suffix string)) {
	for _, original := range virtual.List[P](f.Env) {
		for i := range copies {
			o := original.DeepCopyObject().(P)
			if edit != nil {
				edit(o, strings.TrimSuffix(fmt.Sprint("-", i), "-0"))
			}
			fields, _ := json.Marshal(original)
			o.SetManagedFields([]metav1.ManagedFieldsEntry{{FieldsV1: metav1.NewFieldsV1(string(fields))}})
			text, _ := json.Marshal(o)
			h[resource] = append(h[resource], recordedObject{o.GetLabels(), text})
		}
	}
}

// recordYear lets a hub install twelve patches in five clusters, while the next one waits, and multiplies those clusters.
func recordYear(b *testing.B, copies int) recordedHub {
	f := newStagedFleet(b, withImages, 2, 3)
	f.editBoth(atOnce)
	for patch := range 13 {
		if patch == 12 {
			f.edit("production", asUsual)
		}
		f.publish(fmt.Sprint("v1.33.", 5+patch))
		f.Run(time.Hour)
	}
	h := recordedHub{}
	recordCopies[*fleetv1.ManagementCluster](f, h, "managementclusters", 1, nil)
	recordCopies[*fleetv1.RolloutPolicy](f, h, "rolloutpolicies", 1, nil)
	recordCopies[*fleetv1.Rollout](f, h, "rollouts", 1, nil)
	recordCopies[*fleetv1.VersionCatalog](f, h, "versioncatalogs", 1, nil)
	recordCopies(f, h, "workloadclusters", copies, func(wc *fleetv1.WorkloadCluster, suffix string) {
		wc.Name += suffix
		wc.Spec.Cluster.Name += suffix
		wc.Spec.Cluster.UID += types.UID(suffix)
	})
	recordCopies(f, h, "clusterupgrades", copies, func(cu *fleetv1.ClusterUpgrade, suffix string) {
		cu.Name += suffix
		cu.Spec.WorkloadCluster.Name += suffix
		cu.Spec.Cluster.Name += suffix
		cu.Spec.Cluster.UID += types.UID(suffix)
		cu.Status.Machines = slices.Repeat(cu.Status.Machines, 5)
	})
	recordCopies(f, h, "rolloutrecords", 1, func(r *fleetv1.RolloutRecord, _ string) {
		for _, c := range r.Spec.Clusters {
			for i := 1; i < copies; i++ {
				other := c
				other.Name += fmt.Sprint("-", i)
				other.UID += types.UID(fmt.Sprint("-", i))
				r.Spec.Clusters = append(r.Spec.Clusters, other)
			}
		}
	})
	return h
}

// BenchmarkReport measures the CLI as a process, with 1,000 clusters.
func BenchmarkReport(b *testing.B) {
	program := filepath.Join(b.TempDir(), "windlass")
	if out, err := exec.Command("go", "build", "-o", program, "../../cmd/windlass").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	server := httptest.NewServer(recordYear(b, 200))
	defer server.Close()
	for b.Loop() {
		out := &peakMeter{cmd: exec.Command(program, "report", "--kubeconfig", os.DevNull, "--server", server.URL, "--since", "2020-01-01", "-o", "json")}
		out.cmd.Stdout = out
		out.cmd.Stderr = b.Output()
		if err := out.cmd.Run(); err != nil || !strings.Contains(out.text.String(), `"met": 12400`) {
			b.Fatalf("%v: %.1000s", err, out.text.String())
		}
		b.ReportMetric(out.megabytes, "MB")
		if out.megabytes == 0 || out.megabytes >= 300 {
			b.Errorf("it takes %.0f MB, want less than 300", out.megabytes)
		}
	}
	if took := b.Elapsed() / time.Duration(b.N); took >= 5*time.Second {
		b.Errorf("it takes %s, want less than 5s", took)
	}
}

// peakMeter reads the peak memory of a process while that writes its output. Its rusage would include the memory of its parent.
type peakMeter struct {
	cmd       *exec.Cmd
	text      strings.Builder
	megabytes float64
}

func (m *peakMeter) Write(p []byte) (int, error) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", m.cmd.Process.Pid)) // It may have exited.
	if match := regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(status); match != nil {
		kib, _ := strconv.ParseFloat(string(match[1]), 64)
		m.megabytes = kib * 1024 / 1e6
	}
	return m.text.Write(p)
}
