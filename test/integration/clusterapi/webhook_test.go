// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The hub has these names in its own cluster and in the management cluster.
const (
	hubUser    = "system:serviceaccount:windlass-system:windlass-hub"
	memberUser = "system:serviceaccount:windlass-system:windlass-member"
)

func requests(operation registrationv1.OperationType, group string, resources ...string) registrationv1.RuleWithOperations {
	return registrationv1.RuleWithOperations{
		Operations: []registrationv1.OperationType{operation},
		APIGroups:  []string{group}, APIVersions: []string{"*"}, Resources: resources,
	}
}

// decision returns the error of a request, or nil to admit it.
type decision func(context.Context, *admissionv1.AdmissionRequest) *apierrors.StatusError

// intercept decides on the requests that match a rule and a CEL condition, except dry runs, until the spec ends.
func intercept(ctx context.Context, c client.Client, rule registrationv1.RuleWithOperations, condition string, decide decision) {
	GinkgoHelper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer GinkgoRecover()
		var review admissionv1.AdmissionReview
		if json.NewDecoder(r.Body).Decode(&review) != nil {
			return // The client has crashed.
		}
		review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
		if err := decide(r.Context(), review.Request); err != nil {
			review.Response.Allowed = false
			review.Response.Result = &err.ErrStatus
		}
		_ = json.NewEncoder(w).Encode(review) // as above
	}))
	DeferCleanup(server.Close)
	config := &registrationv1.ValidatingWebhookConfiguration{GenerateName: "test-"}
	config.Webhooks = []registrationv1.ValidatingWebhook{{
		Name: "test.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(registrationv1.SideEffectClassNone),
		ClientConfig: registrationv1.WebhookClientConfig{
			URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
		},
		Rules:           []registrationv1.RuleWithOperations{rule},
		MatchConditions: []registrationv1.MatchCondition{{Name: "test", Expression: "!request.dryRun && " + condition}},
	}}
	Expect(c.Create(ctx, config)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { return c.Delete(ctx, config) }, NodeTimeout(time.Minute))
}

// crashes gives each process of the hub one write: it kills the process when that sends its next one, which is lost.
type crashes struct {
	mu      sync.Mutex
	writes  []string
	isFatal bool
}

// crashAfterEachWrite applies to all writes in the namespaces of some clusters, and to those of their policies, Rollouts and
// ClusterUpgrades.
func crashAfterEachWrite(ctx context.Context, first, second canary) *crashes {
	GinkgoHelper()
	c := &crashes{}
	from := func(user, field string) string {
		return fmt.Sprintf("request.userInfo.username == %q && %s in [%q, %q]", user, field, first, second)
	}
	intercept(ctx, stack.Client, requests(registrationv1.OperationAll, "*", "*/*"), from(memberUser, "request.?namespace.orValue('')"), c.decide)
	intercept(ctx, hub.Hub, requests(registrationv1.OperationAll, fleetv1.GroupVersion.Group, "*/*"),
		"object != null && "+from(hubUser, "object.metadata.?labels[?'"+policyLabel+"'].orValue(request.?name.orValue(''))"), c.decide)
	return c
}

func (c *crashes) decide(ctx context.Context, r *admissionv1.AdmissionRequest) *apierrors.StatusError {
	c.mu.Lock()
	defer c.mu.Unlock()
	crashed := apierrors.NewServiceUnavailable("the hub has crashed")
	if ctx.Err() != nil {
		return crashed
	}
	if c.isFatal {
		c.isFatal = false
		hub.KillHub()
		Expect(hub.StartHub()).To(Succeed())
		return crashed
	}
	// A write that each new process repeats counts once, or the hub would never get to the next one.
	if write := describeWrite(r); !slices.Contains(c.writes, write) {
		GinkgoWriter.Println(time.Now().Format(time.TimeOnly), "the hub crashes after", write)
		c.writes = append(c.writes, write)
		c.isFatal = true
	}
	return nil
}

func (c *crashes) after() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.writes)
}

// describeWrite omits what changes without a decision of the hub, such as times and messages.
func describeWrite(r *admissionv1.AdmissionRequest) string {
	var o struct {
		Metadata metav1.ObjectMeta
		Status   struct {
			Phase, Reason string
			Incidents     []struct{ State, Result string }
		}
	}
	_ = json.Unmarshal(r.Object.Raw, &o) // A deletion has no object.
	m := o.Metadata
	return fmt.Sprint(r.Operation, " ", r.Kind.Kind, " ", r.Name, " ", r.SubResource, " ", m.Generation, m.Finalizers, m.Annotations, o.Status)
}
