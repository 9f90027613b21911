// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

func numberedNamespaces(n int) (all []string) {
	for i := range n {
		all = append(all, fmt.Sprint("team-", i))
	}
	return all
}

func TestOnlyAMatchingRuleReplacesAnAccessReview(t *testing.T) {
	type rule = authorizationv1.ResourceRule
	all, list, group, machines := []string{"*"}, []string{"list"}, []string{"cluster.x-k8s.io"}, []string{"machines"}
	const permission = "list machines.cluster.x-k8s.io"
	const denied = "the hub's ServiceAccount may not " + permission + " in namespace %s; register the management cluster again"
	for name, tc := range map[string]struct {
		rule *rule
		// deniedIn is the namespace in which an access review denies the permission.
		deniedIn    string
		wantMissing bool
	}{
		"the same rule":              {&rule{Verbs: list, APIGroups: group, Resources: machines}, "team-2", false},
		"wildcards":                  {&rule{Verbs: all, APIGroups: all, Resources: all}, "team-2", false},
		"another verb":               {&rule{Verbs: []string{"get"}, APIGroups: group, Resources: machines}, "team-2", true},
		"another group":              {&rule{Verbs: list, APIGroups: []string{""}, Resources: machines}, "team-2", true},
		"a subresource":              {&rule{Verbs: list, APIGroups: group, Resources: []string{"machines/status"}}, "team-2", true},
		"some objects":               {&rule{Verbs: all, APIGroups: all, Resources: all, ResourceNames: []string{"a"}}, "team-2", true},
		"a webhook that denies it":   {&rule{Verbs: all, APIGroups: all, Resources: all}, "team-0", true},
		"a webhook that grants it":   {&rule{}, "another", false},
		"no rules, and it is denied": {nil, "team-2", true},
		"no rules, and it is given":  {nil, "another", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := serve(t, func(s *server) {
				if tc.rule != nil {
					s.rules = func(string) []rule { return []rule{*tc.rule} }
				}
			})
			s.deny(permission+" in ", permission+" in "+tc.deniedIn)
			h := newHub(t, kubeconfigFor(s))
			h.serves(numberedNamespaces(4))
			want := ""
			if tc.wantMissing {
				want = fmt.Sprintf(denied, tc.deniedIn)
			}
			if diff := cmp.Diff(want, message(h.reconcile(), fleetv1.ReadyCondition)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestMoreNamespacesNeedNoMoreAccessReviews(t *testing.T) {
	reviews := func(namespaces int) int32 {
		all := []string{"*"}
		s := serve(t, func(s *server) {
			s.rules = func(string) []authorizationv1.ResourceRule {
				return []authorizationv1.ResourceRule{{Verbs: all, APIGroups: all, Resources: all}}
			}
		})
		s.deny("list machines.cluster.x-k8s.io in ", "watch machines.cluster.x-k8s.io in ")
		h := newHub(t, kubeconfigFor(s))
		h.reconciler.Provider, _ = started(t, member.Options{QPS: -1})
		h.serves(numberedNamespaces(namespaces))
		if diff := cmp.Diff(allTrue, conditionSummary(h.reconcile())); diff != "" {
			t.Errorf("%d namespaces (-want +got):\n%s", namespaces, diff)
		}
		return s.reviews.Load()
	}
	if few, many := reviews(2), reviews(100); few != many {
		t.Errorf("%d access reviews for 2 namespaces, and %d for 100", few, many)
	}
}

func TestFailingReviewsAreNeitherAnOutageNorAGrant(t *testing.T) {
	s := serve(t, func(s *server) { s.secrets = []string{""} })
	h := newHub(t, kubeconfigFor(s))
	for _, step := range []struct {
		name    string
		stalled bool
		want    map[string]string
	}{
		{"at first", true, conditions("False NotObserved", "True Reachable", "Unknown NotObserved", "True Installed")},
		{"once they work", false, allTrue},
		{"while it is connected", true, conditions("True Available", "True Reachable", "Unknown NotObserved", "True Installed")},
		{"when they work again", false, allTrue},
	} {
		s.stalled.Store(step.stalled)
		h.clock.Step(time.Hour)
		got := h.reconcile()
		if diff := cmp.Diff(step.want, conditionSummary(got)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", step.name, diff)
		}
		if text := message(got, fleetv1.AuthorizedCondition); strings.Contains(text, "could not be checked: timed out") != step.stalled {
			t.Errorf("%s: Authorized has the message %q", step.name, text)
		}
		if got.Engine != nil && !got.Engine.Drain {
			t.Errorf("%s: status.engine.drain is false", step.name)
		}
	}
}

func TestAnOutageDuringTheReviewsIsUnreachable(t *testing.T) {
	s := serve(t, func(s *server) {
		s.tokens = func(_ http.ResponseWriter, r *http.Request) bool {
			if strings.HasSuffix(r.URL.Path, "reviews") {
				s.gone.Store(true)
			}
			return false
		}
	})
	want := conditions("False Unreachable", "False Unreachable", "Unknown Unreachable", "Unknown Unreachable")
	if diff := cmp.Diff(want, conditionSummary(newHub(t, kubeconfigFor(s)).reconcile())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
