// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package security_test verifies that the shipped roles and manifests confine users who may write policies,
// tenants who may register a management cluster, and management clusters that report false data.
package security_test

import (
	"context"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/suite"
)

// bank is the management cluster that all specs share.
const bank = "bank"

// testEnv is a running hub with the shipped RBAC permissions and admission policies. It is set once.
var testEnv *fleet.Fleet

func TestSecurity(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Security")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(2 * time.Minute)
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	var err error
	testEnv, err = fleet.Start(ctx, GinkgoWriter, fleet.Member{
		Name: bank, Refresh: fleetv1.RefreshK8sd, Namespaces: []string{"shop"},
		Clusters: []build.ClusterSpec{build.Cluster("shop", "eu-1").ControlPlane(3).Pool("a", 1)},
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return testEnv.Close() })
	Expect(testEnv.StartHub()).To(Succeed())
})

// userClient returns a hub client for a user who has only the given shipped roles, in the fleet's namespace.
func userClient(ctx context.Context, name string, roles ...string) client.WithWatch {
	GinkgoHelper()
	return userClientIn(ctx, env.HubNamespace, name, roles...)
}

// userClientIn is like userClient, for another namespace.
func userClientIn(ctx context.Context, namespace, name string, roles ...string) client.WithWatch {
	GinkgoHelper()
	for _, role := range roles {
		binding := &rbacv1.RoleBinding{
			Namespace: namespace, GenerateName: "test-",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
		}
		Expect(testEnv.Hub.Create(ctx, binding)).To(Succeed())
	}
	cfg := rest.CopyConfig(testEnv.Server.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: name}
	c, err := client.NewWithWatch(cfg, client.Options{Scheme: testEnv.Hub.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	var readable client.ObjectList = &fleetv1.RolloutList{}
	if slices.Equal(roles, []string{"windlass-registrar"}) {
		readable = &fleetv1.ManagementClusterList{}
	}
	Eventually(func() error { return c.List(ctx, readable, client.InNamespace(namespace)) }).
		WithContext(ctx).Should(Succeed()) // until the authorizer has seen the binding
	return c
}

// cluster creates a workload cluster of the bank and waits until the hub reports it as healthy. An earlier plan
// might omit it.
func cluster(ctx context.Context, spec build.ClusterSpec) {
	GinkgoHelper()
	path, err := testEnv.AddCluster(ctx, bank, spec)
	Expect(err).NotTo(HaveOccurred())
	healthy(ctx, path)
}

// healthy waits until the hub has seen that a cluster is healthy.
func healthy(ctx context.Context, path string) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		var all fleetv1.WorkloadClusterList
		g.Expect(testEnv.Hub.List(ctx, &all)).To(Succeed())
		g.Expect(all.Items).To(ContainElement(Satisfy(func(wc fleetv1.WorkloadCluster) bool {
			return wc.Path() == path && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition)
		})))
	}).WithContext(ctx).Should(Succeed())
}
