// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/virtual"
)

// kubelets lists the nodes with their versions.
func (f *fixture) kubelets() (all []string) {
	for _, name := range f.Nodes() {
		all = append(all, name+" "+f.NodeState(name).Kubelet)
	}
	return all
}

func TestOwnerChangesACluster(t *testing.T) {
	t.Parallel()
	const md, mp = "MachineDeployment", "MachinePool"
	for name, tt := range map[string]struct {
		change    func(virtual.Owner) error
		want      []string
		wantPools int
	}{
		"upgrades": {
			change: func(o virtual.Owner) error { return o.Upgrade("v1.34.2") },
			want:   []string{"eu-cp-2 v1.34.2", "eu-md-2 v1.34.2", "eu-mp-2 v1.34.2"}, wantPools: 2,
		},
		"adds pools during an upgrade": {
			change: func(o virtual.Owner) error {
				err := o.Upgrade("v1.34.2")
				o.AddPool(md, "eu-a", 1)
				o.AddPool(mp, "eu-b", 1)
				return err
			},
			want: []string{"eu-a-1 v1.34.2", "eu-b-1 v1.34.2", "eu-cp-2 v1.34.2", "eu-md-2 v1.34.2", "eu-mp-2 v1.34.2"}, wantPools: 4,
		},
		"scales": {
			change: func(o virtual.Owner) error { o.ScalePool(md, "eu-md", 2); o.ScalePool(mp, "eu-mp", 0); return nil },
			want:   []string{"eu-cp-1 v1.33.4", "eu-md-1 v1.33.4", "eu-md-2 v1.33.4"}, wantPools: 2,
		},
		"deletes": {
			change: func(o virtual.Owner) error { o.DeletePool(md, "eu-md"); o.DeletePool(mp, "eu-mp"); return nil },
			want:   []string{"eu-cp-1 v1.33.4"},
		},
		"deletes while the Cluster is paused": {
			change: func(o virtual.Owner) error { o.SetPaused(true); o.DeletePool(md, "eu-md"); return nil },
			want:   []string{"eu-cp-1 v1.33.4", "eu-md-1 v1.33.4", "eu-mp-1 v1.33.4"}, wantPools: 2,
		},
	} {
		for _, class := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", class ", class), func(t *testing.T) {
				t.Parallel()
				f := newFixture(t, virtual.ManagementCluster{},
					virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{1}, Class: class})
				if err := tt.change(f.Owner(mgmt, "eu")); err != nil {
					t.Fatal(err)
				}
				f = crashPoint{state: *f}.fork(t)
				f.StartHub()
				f.Run(time.Hour)
				if diff := cmp.Diff(tt.want, f.kubelets()); diff != "" {
					t.Errorf("nodes (-want +got):\n%s", diff)
				}
				if pools := len(f.Objects(mgmt, md)) + len(f.Objects(mgmt, mp)); pools != tt.wantPools {
					t.Errorf("%d pools, want %d", pools, tt.wantPools)
				}
			})
		}
	}
}

func TestMoveRecreatesEachObjectAndKeepsTheNodes(t *testing.T) {
	t.Parallel()
	for _, to := range []string{mgmt, "other"} {
		f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
		f.AddManagementCluster("other", virtual.ManagementCluster{})
		nodes, uid := f.kubelets(), f.Object(mgmt, "Cluster", "eu").GetUID()
		var arrived []string
		f.OnChange = func(before, after client.Object) {
			if o, is := after.(*unstructured.Unstructured); is && before == nil && o.Object["status"] == nil {
				arrived = append(arrived, o.GetName())
			}
		}
		takes, err := f.Owner(mgmt, "eu").Move(to, time.Second)
		if err != nil {
			t.Fatal(err)
		}
		f.Run(takes + time.Hour)
		if diff := cmp.Diff(slices.Concat([]string{"eu", "eu-cp", "eu-md", "eu-cp-1", "eu-md-1"}, nodes), append(arrived, f.kubelets()...)); diff != "" {
			t.Errorf("to %s: arrivals and nodes (-want +got):\n%s", to, diff)
		}
		if f.Object(to, "Cluster", "eu").GetUID() == uid || f.Object(to, "Machine", "eu-md-1").Object["status"] == nil {
			t.Errorf("to %s: the Cluster has its old UID, or Cluster API does not reconcile it", to)
		}
		if to != mgmt && len(f.Objects(mgmt, "Cluster"))+len(f.Objects(mgmt, "Machine")) > 0 {
			t.Error("the originals still exist")
		}
	}
}

func TestWriteTimeoutTakesEffectAtOnceLaterOrNever(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		timeout virtual.WriteTimeout
		want    []bool
	}{
		"at once": {want: []bool{true, true}},
		"later":   {timeout: virtual.WriteTimeout{Delay: time.Second}, want: []bool{false, true}},
		"never":   {timeout: virtual.WriteTimeout{Dropped: true}, want: []bool{false, false}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1})
			tt.timeout.Matches = func(w virtual.Write) bool { return strings.Contains(w.Patch, newVersion) }
			f.TimeOutWrite(mgmt, tt.timeout)
			f.apply(replaceWith("good"))
			f.AtPoint = func(p virtual.Point) {
				if p.Text == "after it patches KubeadmControlPlane eu-cp" {
					f.Hub.Stuck = []string{"ClusterUpgrade"}
				}
			}
			f.RunUntil(time.Minute, func() bool { return f.Hub.Stuck != nil })
			written := func() bool { return f.Object(mgmt, virtual.Kubeadm, "eu-cp").GetGeneration() > 1 }
			first := written()
			f.Run(time.Minute)
			if diff := cmp.Diff(tt.want, []bool{first, written()}); diff != "" || f.ClearWriteTimeouts(mgmt) > 0 {
				t.Errorf("written at once and later (-want +got):\n%s", diff)
			}
		})
	}
}
