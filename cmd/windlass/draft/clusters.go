// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// canary returns the YAML that selects one planned cluster as the canary. It prefers a label that marks exactly one cluster as
// non-production, and otherwise names a cluster.
func (d draft) canary(planned []*fleetv1.WorkloadCluster, objects *model.Snapshot, labels []valueCount) string {
	if planned = withoutHosts(planned, objects); len(planned) == 0 {
		return fallbackCanaries(objects)
	}
	planned = d.preferSelected(d.preferStartable(planned), objects)
	for _, label := range labels {
		_, value, _ := strings.Cut(label.name, ": ")
		if label.count == 1 && slices.Contains([]string{"canary", "test", "staging", "dev"}, value) &&
			slices.ContainsFunc(planned, func(wc *fleetv1.WorkloadCluster) bool { return labelsOf(wc)[label.name] > 0 }) {
			return "{" + byLabel(label) + "}"
		}
	}
	return "{" + byName(leastCritical(planned)) + "}"
}

const (
	noCanaries = "{none: true}"
	onlyHosts  = noCanaries + " # each cluster runs Cluster API or the hub"
	// futureCanaries need not match a cluster: the first one to start has the checks and the soak of a canary.
	futureCanaries = `{selector: {matchLabels: {canary: "true"}}} # or else the first one`
)

// fallbackCanaries returns the canaries of a draft that can upgrade only clusters that run Cluster API or the hub. Other clusters may
// become eligible, so they keep canaries enabled. Naming one of them would block the plan until then.
func fallbackCanaries(objects *model.Snapshot) string {
	if len(withoutHosts(objects.WorkloadClusters, objects)) > 0 {
		return futureCanaries
	}
	return onlyHosts
}

// hasCanaries reports whether the chosen canaries are enabled.
func (d draft) hasCanaries() bool { return d.Canaries != onlyHosts }

func withoutHosts(clusters []*fleetv1.WorkloadCluster, objects *model.Snapshot) []*fleetv1.WorkloadCluster {
	hosts := model.NewHosts(model.ByName(objects.ManagementClusters))
	return slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool { return hosts.Role(wc) != "" })
}

// leastCritical prefers a cluster that the draft can upgrade, then a healthy one, then the least important one, and then one whose
// workers run the most images. A canary shows nothing about an image that none of its machines has.
func leastCritical(clusters []*fleetv1.WorkloadCluster) *fleetv1.WorkloadCluster {
	healthy := func(wc *fleetv1.WorkloadCluster) bool {
		return meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
	}
	return slices.MaxFunc(clusters, func(a, b *fleetv1.WorkloadCluster) int {
		return cmp.Or(policy.CompareBools(hasFixedKubelet(b), hasFixedKubelet(a)), policy.CompareBools(healthy(a), healthy(b)),
			cmp.Compare(importance(b), importance(a)), cmp.Compare(workerImages(a), workerImages(b)))
	})
}

// workerImages counts the distinct node images of the pools that have machines. Those whose image is not known count as one.
func workerImages(wc *fleetv1.WorkloadCluster) int {
	var images []string
	for _, pool := range wc.Status.Pools {
		if pool.Replicas > 0 {
			images = append(images, cmp.Or(pool.KubeletSource, &fleetv1.KubeletSource{}).Image())
		}
	}
	return len(policy.Distinct(images))
}

func byLabel(label valueCount) string { return "selector: {matchLabels: {" + label.name + "}}" }

func byName(clusters ...*fleetv1.WorkloadCluster) string {
	paths := make([]string, len(clusters))
	for i, wc := range clusters {
		paths[i] = wc.Path()
	}
	return "names: [" + strings.Join(paths, ", ") + "]"
}

// kubeletsOf counts the machines of a cluster by version.
func kubeletsOf(wc *fleetv1.WorkloadCluster) map[string]int {
	machines := map[string]int{}
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		for _, v := range o.ByKubelet {
			machines[v.Name] += int(v.Count)
		}
	}
	return machines
}

// labelsOf returns the labels of a cluster as YAML, without those that the hub adds.
func labelsOf(wc *fleetv1.WorkloadCluster) map[string]int {
	all := map[string]int{}
	for key, value := range wc.Labels {
		text, err := yaml.Marshal(map[string]string{key: value})
		if err == nil && !strings.HasPrefix(key, fleetv1.GroupVersion.Group+"/") {
			all[strings.TrimSpace(string(text))] = 1
		}
	}
	return all
}

// valueCount is a value, such as a label or a version, with its number of occurrences.
type valueCount struct {
	name  string
	count int
}

// count sums the values of all clusters, and returns them with the most frequent first.
func count(clusters []*fleetv1.WorkloadCluster, of func(*fleetv1.WorkloadCluster) map[string]int) []valueCount {
	sum := map[string]int{}
	for _, wc := range clusters {
		for name, n := range of(wc) {
			sum[name] += n
		}
	}
	var all []valueCount
	for _, name := range slices.Sorted(maps.Keys(sum)) {
		all = append(all, valueCount{name, sum[name]})
	}
	slices.SortStableFunc(all, func(a, b valueCount) int { return cmp.Compare(b.count, a.count) })
	return all
}
