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
	member "github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/sample"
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

func hubWithTokens(t *testing.T, renew bool) (*hub, *server, *issuer) {
	t.Helper()
	h := newHub(t, "not yet one")
	tokens := &issuer{clock: h.clock}
	s := serve(t, func(s *server) { s.tls, s.tokens = true, tokens.handle })
	h.register(kubeconfig("insecure-skip-tls-verify: true, server: '"+s.URL+"'", "token: "+tokenFrom(now)))
	h.edit(func(s *fleetv1.ManagementClusterSpec) { s.RenewToken = renew })
	return h, s, tokens
}

func (h *hub) restart() {
	h.reconciler.Provider.Disconnect(member.Name("fleet", "a"))
	p, _ := started(h.t, member.Options{})
	h.reconciler = &member.Reconciler{Hub: h.client, Live: h.client, Provider: p, Outbound: h.reconciler.Outbound, Clock: h.clock}
}

func TestTokenRenewal(t *testing.T) {
	type state struct {
		Ready, Expires string
		// Expiry is counted from the registration.
		Expiry time.Duration
		Issued int32
	}
	type step struct {
		at                  time.Duration
		deny, gone, restart bool
		want                state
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
		"at once, then after an eighth of the lifetime, also after a restart": {renew: true, steps: []step{
			{at: time.Hour, want: state{ready, "", 25 * time.Hour, 1}},
			{at: 3 * time.Hour, want: state{ready, "", 25 * time.Hour, 1}},
			{at: 4 * time.Hour, want: state{ready, "", 28 * time.Hour, 2}},
			{at: 27 * time.Hour, restart: true, want: state{ready, "", 51 * time.Hour, 3}},
			{at: 29 * time.Hour, want: state{ready, "", 51 * time.Hour, 3}},
		}},
		"a permission that was never granted is reported at once": {renew: true, steps: []step{
			{deny: true, want: state{ready, failed, day, 0}},
		}},
		"a failure shortly before the expiry is reported at once": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 21 * time.Hour, deny: true, restart: true, want: state{ready, failed, day, 1}},
		}},
		"an outage reports the token only shortly before its expiry": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 20 * time.Hour, gone: true, want: state{"False Unreachable", "", day, 1}},
			{at: 21 * time.Hour, gone: true, want: state{"False Unreachable", "True ExpiresSoon", day, 1}},
			{at: 23 * time.Hour, want: state{ready, "", 47 * time.Hour, 2}},
		}},
		"a failure is reported after an hour, until a renewal succeeds": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 3 * time.Hour, deny: true, want: state{ready, "", day, 1}},
			{at: 4*time.Hour - time.Second, deny: true, want: state{ready, "", day, 1}},
			{at: 4 * time.Hour, deny: true, want: state{ready, failed, day, 1}},
			{at: 12 * time.Hour, deny: true, restart: true, want: state{ready, failed, day, 1}},
			{at: 13 * time.Hour, want: state{ready, "", 37 * time.Hour, 2}},
		}},
		"a hub that was down for too long": {renew: true, steps: []step{
			{want: state{ready, "", day, 1}},
			{at: 2 * day, restart: true, want: state{"False Unauthorized", "True ExpiresSoon", day, 1}},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			h, s, tokens := hubWithTokens(t, c.renew)
			for _, step := range c.steps {
				h.clock.SetTime(now.Add(step.at))
				tokens.denies.Store(step.deny)
				s.gone.Store(step.gone)
				if step.restart {
					h.restart()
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

// The alert WindlassCredentialExpires does not fire while the condition CredentialExpires is absent.
func TestDailyTokensRequireNoActionAtAnyPointInSixMonthsWithOutages(t *testing.T) {
	h, s, tokens := hubWithTokens(t, true)
	after := func(d time.Duration) {
		t.Helper()
		h.clock.Step(d)
		mc := registered("a", now)
		mc.Spec.RenewToken = true
		mc.Status = h.reconcile()
		if c := conditionSummary(mc.Status)[fleetv1.CredentialExpiresCondition]; c != "" {
			t.Fatalf("after %s, CredentialExpires is %s", h.clock.Since(now), c)
		}
		state := &hubstate.State{ManagementClusters: []*fleetv1.ManagementCluster{mc}}
		if required := advice.Required(state, h.clock.Now()); len(required) > 0 && !s.gone.Load() {
			t.Fatalf("after %s, action is required: %+v", h.clock.Since(now), required)
		}
	}
	during := func(fault *atomic.Bool, d time.Duration) {
		t.Helper()
		fault.Store(true)
		after(time.Minute)
		after(d)
		fault.Store(false)
		after(time.Minute)
	}
	const untilAlmostDue = 3*time.Hour - time.Minute // the worst time for an outage to start
	length := 7 * day
	if sample.Runs(t, false) {
		length = 183 * day
	}
	after(0)
	for h.clock.Since(now) < length {
		after(untilAlmostDue)
		during(&tokens.denies, 50*time.Minute)

		after(untilAlmostDue)
		during(&s.gone, 17*time.Hour)

		after(untilAlmostDue)
		h.restart()
		after(21 * time.Hour)

		h.clock.Step(20 * time.Hour)
		h.restart()
		during(&tokens.denies, time.Minute)
	}
}
