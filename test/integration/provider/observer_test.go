// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"maps"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// machineObserver watches the Machines of a namespace.
type machineObserver struct {
	mu sync.Mutex
	// busy holds the control plane machines with a request or a refresh in progress. most is the highest number at
	// once.
	busy map[string]bool
	most int
	// requested counts the requests for each machine. back lists the requests for anything but the next target.
	requested map[string]int
	marks     map[string]bool
	back      []string
}

// watch starts an observer that stops with the spec.
func watch(ctx context.Context, member, namespace string) *machineObserver {
	GinkgoHelper()
	scheme := runtime.NewScheme()
	Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
	Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	c, err := client.NewWithWatch(testEnv.Members[member].Config, client.Options{Scheme: scheme})
	Expect(err).NotTo(HaveOccurred())
	events, err := c.Watch(ctx, &clusterv1.MachineList{}, client.InNamespace(namespace))
	Expect(err).NotTo(HaveOccurred())
	w := &machineObserver{busy: map[string]bool{}, requested: map[string]int{}, marks: map[string]bool{}}
	go func() {
		for e := range events.ResultChan() {
			if m, ok := e.Object.(*clusterv1.Machine); ok {
				w.see(m)
			}
		}
	}()
	DeferCleanup(events.Stop)
	return w
}

func (w *machineObserver) see(m *clusterv1.Machine) {
	w.mu.Lock()
	defer w.mu.Unlock()
	marks := keys.Read(m.Annotations)
	own := ownKeys.Read(m.Annotations)
	requested := marks.HasTo && marks.To != protocol.PollOnly // PollOnly starts no refresh.
	if requested && !w.marks[m.Name] {
		w.requested[m.Name]++
	}
	w.marks[m.Name] = requested
	if requested && marks.To != nextTarget {
		w.back = append(w.back, m.Name+" is asked for "+marks.To)
	}
	if controlPlane(m) {
		delete(w.busy, m.Name)
		if marks.HasTo || own.HasTo || marks.HasChangeID && marks.Status == "in-progress" {
			w.busy[m.Name] = true
		}
		w.most = max(w.most, len(w.busy))
	}
}

// times returns the number of requests for each machine.
func (w *machineObserver) times() map[string]int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return maps.Clone(w.requested)
}

// expectNoViolations asserts that at most one control plane machine was in progress at any time, and that every
// request was for the next target.
func (w *machineObserver) expectNoViolations(g Gomega) {
	GinkgoHelper()
	w.mu.Lock()
	defer w.mu.Unlock()
	g.Expect(w.most).To(BeNumerically("<=", 1), "control plane machines at work at once")
	g.Expect(w.back).To(BeEmpty())
}
