// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package api_test checks that a real API server accepts the objects that the hub supports, and rejects others with
// helpful messages. There is no webhook, so the CRDs and their admission policies are the only validation.
package api_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/suite"
)

// The suite uses one API server. The lenient client disables field validation.
var (
	world   *env.World
	server  *env.Server
	hub     client.Client
	strict  client.Client
	lenient client.Client
	config  *rest.Config
	// minor is the minor version of the API server.
	minor uint
)

func TestAPI(t *testing.T) {
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(time.Minute) // The authorizer needs time to observe a new role.
	suite.Run(t, "API")
}

var _ = BeforeSuite(func() {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // The binaries may have to be built.
	defer cancel()
	var err error
	world, err = env.Start(ctx, env.Options{Log: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return world.Close() })
	server, err = world.Hub(ctx, fleetv1.AddToScheme)
	Expect(err).NotTo(HaveOccurred())
	hub, config = server.Client, server.Config
	served, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerVersion()
	Expect(err).NotTo(HaveOccurred())
	minor = version.MustParseGeneric(served.GitVersion).Minor()
	strict = client.WithFieldValidation(hub, metav1.FieldValidationStrict)
	lenient = client.WithFieldValidation(hub, metav1.FieldValidationIgnore)
})
