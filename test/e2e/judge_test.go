// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e_test

import (
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
)

// sample is all that the judge knows of a cluster: its Nodes and /version.
type sample struct {
	Time   time.Time
	Server string
	Nodes  []node
}

type node struct {
	Name, Version, Image    string
	Worker, Ready, Cordoned bool
}

type history []sample

// beAt matches the sample of a complete and healthy cluster at a version.
func beAt(version string) OmegaMatcher {
	return And(HaveField("Server", version), HaveField("Nodes", And(HaveLen(3),
		HaveEach(And(HaveField("Version", version), HaveField("Ready", true), HaveField("Cordoned", false))))))
}

// haveOlderWorkers matches the sample of a complete and healthy cluster whose workers have their first image and an earlier version.
func haveOlderWorkers(controlPlane, workers string) OmegaMatcher {
	healthy := And(HaveField("Ready", true), HaveField("Cordoned", false), HaveField("Image", "os-jan"))
	worker := And(healthy, HaveField("Worker", true), HaveField("Version", workers))
	return And(HaveField("Server", controlPlane), HaveField("Nodes", ConsistOf(And(healthy, HaveField("Version", controlPlane)), worker, worker)))
}

// expectUpgrade requires that the control plane went first, that workers were drained one at a time, and that no node went back.
func (h history) expectUpgrade(from, to string) {
	GinkgoHelper()
	Expect(h[0]).To(beAt(from))
	Expect(h[len(h)-1]).To(beAt(to))
	upgraded := sets.New[string]()
	for _, s := range h {
		Expect(s.names(func(n node) bool { return n.Version != to && upgraded.Has(n.Name) })).To(BeEmpty(), "a downgrade: %+v", s)
		upgraded.Insert(s.names(func(n node) bool { return n.Version == to })...)
		Expect(len(s.names(func(n node) bool { return n.Worker && n.Cordoned }))).To(BeNumerically("<=", 1), "parallel drains: %+v", s)
		if s.names(func(n node) bool { return n.Worker && n.Version == to }) != nil {
			Expect(s.Server).To(Equal(to), "a worker is ahead of the API server: %+v", s)
			Expect(s.names(func(n node) bool { return !n.Worker && n.Version != to })).To(BeEmpty(), "a worker is ahead of the control plane: %+v", s)
		}
	}
}

// expectImages requires that all nodes were replaced by nodes with these images and a version, and the control plane first.
func (h history) expectImages(from, to, controlPlane, workers string) {
	GinkgoHelper()
	h.expectUpgrade(from, to)
	if from != to {
		Expect(h.with(func(n node) bool { return (n.Version == to) != (n.Image == controlPlane || n.Image == workers) })).
			To(BeEmpty(), "the image and the version must change together")
	}
	Expect(h.survivors()).To(BeEmpty())
	worker := And(HaveField("Worker", true), HaveField("Image", workers))
	Expect(h[len(h)-1].Nodes).To(ConsistOf(HaveField("Image", controlPlane), worker, worker))
	for _, s := range h.with(func(n node) bool { return n.Worker && n.Image == workers }) {
		Expect(s.names(func(n node) bool { return !n.Worker && n.Image != controlPlane })).To(BeEmpty(), "a worker is ahead of the control plane: %+v", s)
	}
}

func (s sample) names(matches func(node) bool) (names []string) {
	for _, n := range s.Nodes {
		if matches(n) {
			names = append(names, n.Name)
		}
	}
	return names
}

// survivors returns the nodes that existed throughout.
func (h history) survivors() []string {
	return h[0].names(func(n node) bool {
		return slices.ContainsFunc(h[len(h)-1].Nodes, func(last node) bool { return last.Name == n.Name })
	})
}

// with returns the samples in which a node matches.
func (h history) with(matches func(node) bool) history {
	return slices.DeleteFunc(slices.Clone(h), func(s sample) bool { return s.names(matches) == nil })
}
