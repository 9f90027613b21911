// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package inventory creates the fleet of the tour: 500 clusters in 12 management clusters on four continents, in the
// form in which the hub stores them. The fleet is always the same.
package inventory

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Clusters is the number of workload clusters.
const Clusters = 500

const (
	namespace    = "fleet"
	target       = "channel=1.36-classic/stable"
	before       = "channel=1.36-classic/stable/2026-10"
	architecture = "amd64"
)

// At is when the inventory was taken.
func At() metav1.Time { return metav1.NewTime(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)) }

type region struct {
	name, zone string
	members    int
}

func regions() []region {
	return []region{
		{"eu", "Europe/Berlin", 4},
		{"us", "America/New_York", 3},
		{"in", "Asia/Kolkata", 2},
		{"au", "Australia/Perth", 2},
		{"br", "America/Sao_Paulo", 1},
	}
}

// Object is one object of the hub.
type Object interface {
	metav1.Object
	runtime.Object
}

// Fleet returns all objects of the inventory: management clusters, then workload clusters.
func Fleet() []Object { return Times(1) }

// Staged returns the fleet as kubeadm clusters at one version, with the first two of each management cluster in staging.
func Staged() []Object {
	const perMember = 2
	objects, seen := Fleet(), map[string]int{}
	for _, object := range objects {
		switch o := object.(type) {
		case *fleetv1.ManagementCluster:
			o.Spec.ClusterAPI = true
		case *fleetv1.WorkloadCluster:
			useKubeadm(&o.Status)
			seen[o.Spec.ManagementCluster]++
			if seen[o.Spec.ManagementCluster] <= perMember {
				o.Labels["tier"] = "staging"
				o.Spec.Cluster.Namespace = "staging"
				o.Status.Path = o.Path()
			}
		}
	}
	return objects
}

func useKubeadm(s *fleetv1.WorkloadClusterStatus) {
	const maxWorkers = 8 // Replacing more machines would not fit into one night.
	p := profile{kubelet: "v1.36.4"}
	s.Unsupported = ""
	s.ControlPlane = new(owner("KubeadmControlPlane", s.ControlPlane.Name, s.ControlPlane.Replicas, p))
	s.ControlPlane.ByRelease = nil
	s.Machines = s.ControlPlane.Replicas
	for i, pool := range s.Pools {
		s.Pools[i] = owner(pool.Kind, pool.Name, min(pool.Replicas, maxWorkers), p)
		s.Pools[i].ByRelease = nil
		s.Machines += s.Pools[i].Replicas
	}
}

// Times returns a multiple of the fleet. The additional clusters are in further management clusters of the same regions.
func Times(n int) []Object {
	var members, clusters []Object
	for round := range n {
		clustersLeft, membersLeft := Clusters, 12
		for _, r := range regions() {
			for m := range r.members {
				count := clustersLeft / membersLeft
				clustersLeft, membersLeft = clustersLeft-count, membersLeft-1
				name := fmt.Sprintf("%s-%d", r.name, round*r.members+m+1)
				members = append(members, managementCluster(name, r, int32(count)))
				for c := range count {
					clusters = append(clusters, workloadCluster(name, r, c+1, len(clusters)%Clusters))
				}
			}
		}
	}
	return append(members, clusters...)
}

// Write writes objects to a file, in the format of kubectl get -o yaml.
func Write(path string, objects []Object) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	var b bytes.Buffer
	for _, object := range objects {
		text, err := yaml.Marshal(object)
		if err != nil {
			return err
		}
		b.WriteString("---\n")
		b.Write(text)
	}
	return os.WriteFile(path, b.Bytes(), 0o600)
}

func uid(parts ...string) types.UID {
	sum := sha256.Sum256(fmt.Append(nil, parts))
	text := hex.EncodeToString(sum[:16])
	return types.UID(text[:8] + "-" + text[8:12] + "-" + text[12:16] + "-" + text[16:20] + "-" + text[20:])
}

func typeMeta(name string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: fleetv1.GroupVersion.String(), Kind: name}
}

func trueCondition(condition, reason string) metav1.Condition {
	return metav1.Condition{
		Type: condition, Status: metav1.ConditionTrue, Reason: reason, LastTransitionTime: At(), ObservedGeneration: 1,
	}
}

func managementCluster(name string, r region, count int32) *fleetv1.ManagementCluster {
	return &fleetv1.ManagementCluster{
		TypeMeta:  typeMeta("ManagementCluster"),
		Namespace: namespace, Name: "mgmt-" + name, UID: uid(name), Generation: 1,
		Labels:      map[string]string{"region": r.name},
		Annotations: map[string]string{fleetv1.TimeZoneAnnotation: r.zone},
		Spec: fleetv1.ManagementClusterSpec{
			KubeconfigSecretRef: fleetv1.SecretRef{Name: "mgmt-" + name}, Engine: fleetv1.EngineAgent,
			Refresh: fleetv1.RefreshK8sd, Access: fleetv1.AccessUpgrade, WorkloadAccess: fleetv1.WorkloadAccessNone, MaxConcurrentClusters: new(int32(8)),
		},
		Status: fleetv1.ManagementClusterStatus{
			ObservedGeneration: 1, Clusters: new(count),
			Conditions: []metav1.Condition{trueCondition(fleetv1.ReadyCondition, fleetv1.AvailableReason)},
		},
	}
}

// workloadCluster returns the n-th cluster of a management cluster and the i-th of the fleet. Its profile depends
// on i.
func workloadCluster(member string, r region, n, i int) *fleetv1.WorkloadCluster {
	p := profileOf(i)
	cluster := fleetv1.ObjectRef{Namespace: "prod", Name: fmt.Sprintf("%s-%02d-%s", member, n, p.business)}
	cluster.UID = uid(member, cluster.Name)
	labels := map[string]string{"tier": "prod", "region": r.name, "business": p.business}
	if p.business == "edge" {
		const clustersPerSite = 4
		labels["example.com/site"] = fmt.Sprintf("%s-site-%d", member, n/clustersPerSite)
	} else {
		labels["example.com/site"] = fmt.Sprintf("%s-%02d", member, n) // the only cluster of its site
	}
	wc := &fleetv1.WorkloadCluster{
		TypeMeta:  typeMeta("WorkloadCluster"),
		Namespace: namespace, Name: fmt.Sprintf("mgmt-%s-%s-%s", member, cluster.Name, string(cluster.UID)[:8]),
		UID: uid("wc", cluster.Name), Labels: labels,
		Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt-" + member, Cluster: cluster},
	}
	at := At()
	wc.Status = fleetv1.WorkloadClusterStatus{
		Path: wc.Path(), ObservedTime: &at,
		Conditions: []metav1.Condition{trueCondition(fleetv1.HealthyCondition, fleetv1.HealthyReason)},
		TimeZone:   r.zone, Machines: p.controlPlane + p.workers, Unsupported: p.unsupported,
		ControlPlane: new(owner("CK8sControlPlane", cluster.Name+"-cp", p.controlPlane, p)),
		Durations: []fleetv1.RoleDuration{
			duration(fleetv1.RoleControlPlane, p.minutes+2), duration(fleetv1.RoleWorkers, p.minutes),
		},
	}
	if p.workers > 0 {
		wc.Status.Pools = []fleetv1.OwnerStatus{owner("MachineDeployment", cluster.Name+"-md", p.workers, p)}
	}
	return wc
}

type profile struct {
	business              string
	controlPlane, workers int32
	minutes               int
	kubelet, release      string
	unsupported           string
}

// profileOf mixes shops, banks, small edge sites and a few special cases, as in a real fleet.
func profileOf(i int) profile {
	p := profile{business: "shop", controlPlane: 3, workers: int32(4 + i%5), minutes: 5 + i%4}
	p.kubelet, p.release = "v1.36.4", before
	switch i % 10 {
	case 3, 6:
		p.business, p.workers = "bank", int32(6+i%7)
	case 8, 9:
		p.business, p.workers, p.minutes = "edge", int32(i%3), 9+i%5
	}
	if i%25 == 12 { // too big for one night
		p.workers, p.minutes = 40, 18
	}
	switch i {
	case 77, 205, 333:
		p.kubelet, p.release = "v1.35.8", "channel=1.35-classic/stable"
	case 121:
		p.kubelet, p.release = "v1.34.2", "channel=1.34-classic/stable"
	case 150, 402:
		p.controlPlane = 1
	case 266:
		p.unsupported = "machine pool spot-mp: its machines belong to no MachineDeployment"
	case 40, 41, 42, 180, 181, 290, 377, 450, 451:
		p.kubelet, p.release = "v1.36.9", target
	}
	return p
}

func owner(kind, name string, replicas int32, p profile) fleetv1.OwnerStatus {
	count := func(text string) []fleetv1.VersionCount { return []fleetv1.VersionCount{{Name: text, Count: replicas}} }
	return fleetv1.OwnerStatus{
		Kind: kind, Name: name, Replicas: replicas, Ready: replicas, Version: p.kubelet, ByRelease: count(p.release),
		ByKubelet: count(p.kubelet), ByArchitecture: count(architecture),
	}
}

func duration(role fleetv1.OwnerRole, minutes int) fleetv1.RoleDuration {
	const samples = 6
	return fleetv1.RoleDuration{
		Role: role, P90: metav1.Duration{Duration: time.Duration(minutes) * time.Minute}, Samples: samples,
	}
}
