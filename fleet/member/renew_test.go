// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clocktesting "k8s.io/utils/clock/testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/member"
)

const day = 24 * time.Hour

// issuer issues tokens for one day, as EKS does, and rejects expired ones.
type issuer struct {
	clock  *clocktesting.FakeClock
	denies atomic.Bool
	issued atomic.Int32
}

func tokenFrom(t time.Time) string {
	claims := fmt.Appendf(nil, `{"sub":"system:serviceaccount:windlass-system:windlass-member","iat":%d,"exp":%d}`, t.Unix(), t.Add(day).Unix())
	return "e30." + base64.RawURLEncoding.EncodeToString(claims) + ".c2ln"
}

func (i *issuer) handle(w http.ResponseWriter, r *http.Request) bool {
	var claims struct{ Exp int64 }
	text, _ := base64.RawURLEncoding.DecodeString(strings.Split(r.Header.Get("Authorization")+"..", ".")[1])
	switch {
	case json.Unmarshal(text, &claims) != nil || claims.Exp <= i.clock.Now().Unix():
		reply(w, http.StatusUnauthorized, object{"kind": "Status", "status": "Failure", "code": 401, "reason": "Unauthorized"})
	case r.URL.Path != "/api/v1/namespaces/windlass-system/serviceaccounts/windlass-member/token":
		return false
	case i.denies.Load():
		reply(w, http.StatusForbidden, object{"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden"})
	default:
		i.issued.Add(1)
		reply(w, http.StatusCreated, object{
			"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "status": object{"token": tokenFrom(i.clock.Now())},
		})
	}
	return true
}

func TestTokenRenewal(t *testing.T) {
	type state struct {
		Ready, Expires string
		// Expiry is counted from the registration.
		Expiry time.Duration
		Issued int32
	}
	type step struct {
		at            time.Duration
		deny, restart bool
		want          state
	}
	const ready, failed = "True Available", "True RenewalFailed"
	for name, c := range map[string]struct {
		renew bool
		steps []step
	}{
		"off by default": {steps: []step{
			{want: state{ready, "True ExpiresSoon", day, 0}},
			{at: day, want: state{"False Unauthorized", "True ExpiresSoon", day, 0}},
		}},
		"at once, then at half of the lifetime, also after a restart": {renew: true, steps: []step{
			{at: time.Hour, want: state{ready, "", 25 * time.Hour, 1}},
			{at: 12 * time.Hour, want: state{ready, "", 25 * time.Hour, 1}},
			{at: 13 * time.Hour, want: state{ready, "", 37 * time.Hour, 2}},
			{at: 30 * time.Hour, restart: true, want: state{ready, "", 54 * time.Hour, 3}},
			{at: 40 * time.Hour, want: state{ready, "", 54 * time.Hour, 3}},
		}},
		"a failure is reported while the token still works": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 12 * time.Hour, deny: true, want: state{ready, failed, day, 1}},
			{at: 13 * time.Hour, want: state{ready, "", 37 * time.Hour, 2}},
		}},
		"a hub that was down for too long": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 2 * day, restart: true, want: state{"False Unauthorized", "True ExpiresSoon", day, 1}},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, "not yet one")
			tokens := &issuer{clock: h.clock}
			s := serve(t, func(s *server) { s.tls, s.tokens = true, tokens.handle })
			h.register(kubeconfig("insecure-skip-tls-verify: true, server: '"+s.URL+"'", "token: "+tokenFrom(now)))
			h.edit(func(s *fleetv1.ManagementClusterSpec) { s.RenewToken = c.renew })
			for _, step := range c.steps {
				h.clock.SetTime(now.Add(step.at))
				tokens.denies.Store(step.deny)
				if step.restart {
					p, _ := started(t, member.Options{})
					h.reconciler = &member.Reconciler{Hub: h.client, Live: h.client, Provider: p, Outbound: h.reconciler.Outbound, Clock: h.clock}
				}
				status := h.reconcile()
				got := state{
					conditionSummary(status)[fleetv1.ReadyCondition], conditionSummary(status)[fleetv1.CredentialExpiresCondition],
					status.CredentialExpiry.Sub(now), tokens.issued.Load(),
				}
				if diff := cmp.Diff(step.want, got); diff != "" {
					t.Fatalf("after %s (-want +got):\n%s", step.at, diff)
				}
			}
		})
	}
}
