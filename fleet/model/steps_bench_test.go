// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// BenchmarkNextSteps5k decides about 5,000 clusters whose catalog has published an image for each of two regions on 31 days.
func BenchmarkNextSteps5k(b *testing.B) {
	for name, minAge := range map[string]time.Duration{"waits": 40 * 24 * time.Hour, "starts": 72 * time.Hour} {
		b.Run(name, func(b *testing.B) {
			s := nightlySeries(5000, minAge)
			if d := model.Decide(s, now).Next; (d.Start != nil) != (name == "starts") {
				b.Fatalf("%+v", d.Steps)
			}
			for b.Loop() {
				model.Decide(s, now)
			}
		})
	}
}

func nightlySeries(clusters int, minAge time.Duration) model.Series {
	const v, day = "v1.33.4", 24 * time.Hour
	s := declaredSeries("base", "", fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{osVariable("", "${values.image}")}})
	first, target := s.WorkloadClusters[0], &s.Policy.Spec.Target
	s.WorkloadClusters, s.Repositories = nil, nil
	for i := range clusters {
		wc := first.DeepCopy()
		wc.Name, wc.Spec.Cluster.Name, wc.Labels["region"] = fmt.Sprint("c-", i), fmt.Sprint("c", i), []string{"eu", "us"}[i%2]
		s.WorkloadClusters = append(s.WorkloadClusters, wc)
	}
	*target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream", MinAge: &metav1.Duration{Duration: minAge}}, ClusterAPI: target.ClusterAPI}
	s.Catalog.Spec.KeepValuesFor = &metav1.Duration{Duration: 60 * day}
	for n := range 31 {
		s.Catalog.Spec.Versions[0].Values = []fleetv1.ReleaseValue{
			{Name: "image", Value: fmt.Sprint("ami-eu", n), Clusters: selector("region", "eu")},
			{Name: "image", Value: fmt.Sprint("ami-us", n), Clusters: selector("region", "us")},
		}
		s.Catalog.Status.Versions = model.WithListed(s.Catalog, nil, now.Add(time.Duration(n-30)*day))
		if n == 0 {
			s.Rollouts = []*fleetv1.Rollout{{
				Name:   "first",
				Spec:   fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{UID: s.Policy.UID}, Target: s.Target(v), Number: 1, Step: true},
				Status: fleetv1.RolloutStatus{Phase: fleetv1.RolloutSucceeded, Plan: &fleetv1.RolloutPlan{}, EndedAt: &metav1.Time{Time: now.Add(-day)}},
			}}
		}
	}
	for _, wc := range s.WorkloadClusters {
		wc.Status.Variables = []fleetv1.ClusterVariable{osVariable("", "ami-"+wc.Labels["region"]+"0")}
	}
	return s.Series(s.Policy)
}
