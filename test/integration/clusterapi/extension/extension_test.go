// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package extension_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	hooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// answer is what the extension does with the update of a worker. It always finishes that of a control plane machine.
type answer int32

const (
	finish answer = iota
	hang
	fail
	// claim reports the update as finished, and leaves the kubelet as it is.
	claim
)

// extension updates the version of any Machine in place.
type extension struct{ answer atomic.Int32 }

func (e *extension) set(a answer) { e.answer.Store(int32(a)) }

// startExtension returns once Cluster API has discovered the extension.
func startExtension(ctx context.Context) *extension {
	GinkgoHelper()
	e, mux := &extension{}, http.NewServeMux()
	serve(mux, "discovery", func(_ context.Context, _ *hooksv1.DiscoveryRequest) (r hooksv1.DiscoveryResponse) {
		r.Status = hooksv1.ResponseStatusSuccess
		for _, hook := range []string{"CanUpdateMachine", "CanUpdateMachineSet", "UpdateMachine"} {
			r.Handlers = append(r.Handlers, hooksv1.ExtensionHandler{
				Name: strings.ToLower(hook), RequestHook: hooksv1.GroupVersionHook{APIVersion: hooksv1.GroupVersion.String(), Hook: hook},
			})
		}
		return r
	})
	serve(mux, "canupdatemachine/", func(_ context.Context, req *hooksv1.CanUpdateMachineRequest) (r hooksv1.CanUpdateMachineResponse) {
		r.Status = hooksv1.ResponseStatusSuccess
		r.MachinePatch = versionPatch(`{"spec":{"version":%q}}`, req.Desired.Machine.Spec.Version)
		return r
	})
	serve(mux, "canupdatemachineset/", func(_ context.Context, req *hooksv1.CanUpdateMachineSetRequest) (r hooksv1.CanUpdateMachineSetResponse) {
		r.Status = hooksv1.ResponseStatusSuccess
		r.MachineSetPatch = versionPatch(`{"spec":{"template":{"spec":{"version":%q}}}}`, req.Desired.MachineSet.Spec.Template.Spec.Version)
		return r
	})
	serve(mux, "updatemachine/", e.update)
	server := httptest.NewTLSServer(mux)
	DeferCleanup(server.Close)

	ca := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	config := create(ctx, stack.Client, fmt.Sprintf(`{apiVersion: runtime.cluster.x-k8s.io/v1beta2, kind: ExtensionConfig, metadata: {name: update},
		spec: {clientConfig: {url: %q, caBundle: %q}}}`, server.URL, ca))
	Eventually(ctx, func(g Gomega) {
		g.Expect(stack.Client.Get(ctx, client.ObjectKeyFromObject(config), config)).To(Succeed())
		g.Expect(config.Object).To(HaveKeyWithValue("status", HaveKeyWithValue("handlers", HaveLen(3))))
	}).Should(Succeed())
	return e
}

func (e *extension) update(ctx context.Context, req *hooksv1.UpdateMachineRequest) (r hooksv1.UpdateMachineResponse) {
	m, a := &req.Desired.Machine, answer(e.answer.Load())
	if strings.Contains(m.Name, "-cp-") {
		a = finish
	}
	r.Status = hooksv1.ResponseStatusSuccess
	switch a {
	case finish:
		if stack.SetKubelet(ctx, m.Name, m.Spec.Version) != nil {
			r.RetryAfterSeconds = 1
		}
	case hang:
		r.RetryAfterSeconds = 1
		r.Message = "downloading packages"
	case fail:
		r.Status = hooksv1.ResponseStatusFailure
	case claim:
	}
	return r
}

func versionPatch(format, version string) hooksv1.Patch {
	return hooksv1.Patch{PatchType: hooksv1.JSONMergePatchType, Patch: fmt.Appendf(nil, format, version)}
}

func serve[Request, Response any](mux *http.ServeMux, hook string, handle func(context.Context, *Request) Response) {
	mux.HandleFunc("/"+hooksv1.GroupVersion.String()+"/"+hook, func(w http.ResponseWriter, r *http.Request) {
		var req Request
		if err := json.NewDecoder(r.Body).Decode(&req); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		_ = json.NewEncoder(w).Encode(handle(r.Context(), &req)) // Cluster API repeats a request without an answer.
	})
}
