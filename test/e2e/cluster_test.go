// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

// cluster is a workload cluster, whose Nodes, /version and application are polled throughout the test.
type cluster struct {
	name, kubectl string
	client        *kubernetes.Clientset

	mu      sync.Mutex
	samples history
	outages []string
}

// connect waits until a sample of a cluster matches, deploys the application and starts to poll.
func connect(name string, ready OmegaMatcher) *cluster {
	GinkgoHelper()
	kubeconfig := filepath.Join(os.TempDir(), name+".kubeconfig")
	eventually(fmt.Sprintf("kubectl get -n shop secret %s-kubeconfig -o 'jsonpath={.data.value}' | base64 -d > %s", name, kubeconfig)).Should(BeEmpty())
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	Expect(err).NotTo(HaveOccurred())
	config.QPS, config.Timeout = -1, 10*time.Second
	c := &cluster{name: name, kubectl: "kubectl --kubeconfig " + kubeconfig + " ", client: kubernetes.NewForConfigOrDie(config)}
	Eventually(running, c.sample).WithTimeout(10*time.Minute).Should(ready, func() string { return fmt.Sprint(context.Cause(running)) })
	run(c.kubectl + "apply -f test/e2e/testdata/workloads.yaml")
	run(c.kubectl + "rollout status deployment/web")
	Eventually(c.callApplication).Should(Succeed())
	go wait.UntilWithContext(running, c.recordSample, 500*time.Millisecond)
	go wait.UntilWithContext(running, c.recordOutage, 250*time.Millisecond)
	return c
}

func (c *cluster) sample(ctx context.Context) (sample, error) {
	list, err := c.client.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return sample{}, err
	}
	server, err := c.client.ServerVersion()
	if err != nil {
		return sample{}, err
	}
	s := sample{Time: time.Now(), Server: server.GitVersion}
	for _, n := range list.Items {
		s.Nodes = append(s.Nodes, node{
			Name: n.Name, Version: n.Status.NodeInfo.KubeletVersion, Image: n.Status.NodeInfo.OSImage, Cordoned: n.Spec.Unschedulable,
			Worker: strings.Contains(n.Name, "-workers-"), // a control plane node gets its label only after it has joined
			Ready: slices.ContainsFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool {
				return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
			}),
		})
	}
	return s, nil
}

// recordSample ignores errors, because the only API server of a cluster restarts.
func (c *cluster) recordSample(ctx context.Context) {
	if s, err := c.sample(ctx); err == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.samples = append(c.samples, s)
	}
}

// takeHistory returns the samples since the last call.
func (c *cluster) takeHistory() history {
	c.recordSample(running)
	c.mu.Lock()
	defer c.mu.Unlock()
	taken := c.samples
	c.samples = nil
	return taken
}

// callApplication tries the NodePort of one node after another, as a load balancer does.
func (c *cluster) callApplication() error {
	client := http.Client{Timeout: 3 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	failures := errors.New("no node serves the application")
	for _, address := range nodes.Addresses(c.name) {
		response, err := client.Get("http://" + address + ":30080")
		if err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK {
			return nil
		}
		failures = errors.Join(failures, err)
	}
	return failures
}

func (c *cluster) recordOutage(context.Context) {
	if err := c.callApplication(); err != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.outages = append(c.outages, fmt.Sprintln(time.Now().Format(time.TimeOnly), err))
	}
}

func (c *cluster) failedCalls() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.outages)
}
