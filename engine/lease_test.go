// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// leased is a management cluster in memory with a real Lease.
type leased struct {
	*memory

	url string

	mu      sync.Mutex
	lease   []byte
	refuses bool
}

func newLeased(t *testing.T) *leased {
	t.Helper()
	l := &leased{memory: newMemory(t, 1)}
	s := httptest.NewServer(l)
	t.Cleanup(s.Close)
	l.url = s.URL
	return l
}

func (l *leased) GetConfig() *rest.Config { return &rest.Config{Host: l.url} }

func (l *leased) GetRESTMapper() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, gvk := range fakeapi.Kinds.All() {
		mapper.Add(gvk, meta.RESTScopeNamespace)
	}
	return mapper
}

// ServeHTTP keeps the Lease.
func (l *leased) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.refuses:
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	case r.Method != http.MethodGet:
		l.lease, _ = io.ReadAll(r.Body)
	case l.lease == nil:
		w.Header().Set("Content-Type", runtime.ContentTypeJSON)
		w.WriteHeader(http.StatusNotFound)
		_, _ = io.WriteString(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"NotFound","code":404}`)
		return
	}
	w.Header().Set("Content-Type", runtime.ContentTypeProtobuf) // as it came
	_, _ = w.Write(l.lease)
}

func (l *leased) refuse() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refuses = true
}

func (l *leased) holder(t *testing.T) string {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	var lease coordinationv1.Lease
	if _, _, err := scheme.Codecs.UniversalDeserializer().Decode(l.lease, nil, &lease); err != nil {
		t.Fatal(err)
	}
	return *lease.Spec.HolderIdentity
}

func TestAnAgentWorksWhileItHoldsItsLease(t *testing.T) {
	g := NewWithT(t)
	l := newLeased(t)
	stop := hosted(t, l, inMemory(quick()))
	l.requestUpgrade(t)
	g.Eventually(func() bool { return l.done(t) }, eventuallyTimeout, often).Should(BeTrue())
	g.Expect(l.holder(t)).NotTo(BeEmpty())
	g.Expect(stop()).To(Succeed())
	g.Expect(l.holder(t)).To(BeEmpty(), "it is given back")
	g.Expect(l.watched()).To(BeZero())
}

func TestAnAgentEndsWhenItsLeaseIsLost(t *testing.T) {
	l := newLeased(t)
	o := inMemory(engine.Options{
		LeaseDuration: time.Second, RenewDeadline: 500 * time.Millisecond, RetryPeriod: 100 * time.Millisecond,
	})
	ended := make(chan error, 1)
	go func() { ended <- engine.Host(t.Context(), l, o) }()
	NewWithT(t).Eventually(l.watched, eventuallyTimeout, often).ShouldNot(BeZero())
	l.refuse()
	NewWithT(t).Expect(<-ended).To(MatchError(engine.ErrLeaseLost))
}
