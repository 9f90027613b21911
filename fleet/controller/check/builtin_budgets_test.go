// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestDisruptionBudgets(t *testing.T) {
	parse := func(o client.Object, text string) client.Object {
		if err := yaml.UnmarshalStrict([]byte(text), o); err != nil {
			t.Fatal(text, err)
		}
		o.SetNamespace("shop")
		o.SetGeneration(1)
		return o
	}
	running := func(name, labels, ready string) client.Object {
		return parse(&corev1.Pod{}, fmt.Sprintf(`{metadata: {name: %s, labels: {%s}}, status: {phase: Running, conditions: [{type: Ready, status: %q}]}}`, name, labels, ready))
	}
	budget := func(name, labels, limit, status string) client.Object {
		return parse(&policyv1.PodDisruptionBudget{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {selector: {matchLabels: {%s}}, %s}, status: {%s}}`, name, labels, limit, status))
	}
	const (
		one, tight     = "minAvailable: 1", "observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1"
		syncFailed     = "conditions: [{type: DisruptionAllowed, status: 'False', reason: SyncFailed, message: no scale}]"
		role, longhorn = "cnpg.io/cluster: pg, cnpg.io/instanceRole: ", "longhorn.io/component: instance-manager"
	)
	web, strict, primary := running("web", "app: web", "True"), budget("web", "app: web", one, tight), running("pg-1", role+"primary", "True")
	postgres := budget("pg-primary, ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]", role+"primary", one, tight)
	type all = []client.Object
	for name, c := range map[string]struct {
		objects      all
		exempt, want string
	}{
		"CloudNativePG":                   {all{postgres, primary, running("pg-2", role+"replica", "True")}, "", "^Passed.*1 warning.*switched to a standby"},
		"a broken standby":                {all{postgres, primary, running("pg-2", role+"replica", "False")}, "", "^Failed.*no ready standby.*spec.instances"},
		"a standby of another database":   {all{postgres, primary, running("x", "cnpg.io/cluster: x, role: replica", "True")}, "", "^Failed.*no ready standby"},
		"Longhorn":                        {all{budget("instance-manager-1", longhorn, one, tight), running("im", longhorn, "True")}, "", "^Passed.*1 warning.*Longhorn"},
		"another operator":                {all{web, budget("web, ownerReferences: [{kind: Kafka, name: k, controller: true}]", "app: web", one, tight)}, "", "^Failed.*Kafka k.*add shop/web to exemptBudgets"},
		"exempt":                          {all{web, strict}, "a/b */w*", "^Passed.*1 warning.*exempts it"},
		"others are exempt":               {all{web, strict}, "bank/web shop/we", "^Failed.*add a replica"},
		"a replica would not help":        {all{web, budget("web", "app: web", "maxUnavailable: 0", tight)}, "", "^Failed[^,]*set maxUnavailable: 1"},
		"SyncFailed":                      {all{web, budget("web", "app: web", "maxUnavailable: 1", syncFailed)}, "", "^Failed.*SyncFailed.: no scale.*whole number in minAvailable"},
		"SyncFailed without evicted Pods": {all{budget("web", "app: web", "maxUnavailable: 1", syncFailed)}, "", "^Passed"},
		"Pods without an owner":           {all{web, budget("web", "app: web", "maxUnavailable: 1", "observedGeneration: 1, currentHealthy: 1")}, "", "^Failed.*whole number in minAvailable"},
		"stale":                           {all{web, budget("web", "app: web", one, "")}, "", "^Unknown.*shop/web is not up to date"},
		"stale and exempt":                {all{web, budget("web", "app: web", one, "")}, "shop/web", "^Passed"},
		"stale beside a warning":          {all{web, budget("web", "app: web", one, ""), postgres, primary}, "shop/pg-*", "^Unknown"},
		"stale beside a failure":          {all{web, budget("web", "app: web", one, ""), postgres, primary}, "", "^Failed.*shop/web has a status that is not up to date"},
	} {
		cluster := &Cluster{Client: fakeapi.NewBuilder().WithObjects(c.objects...).Build()}
		result, err := disruptionBudgets(t.Context(), cluster, BuiltinRequest{ExemptBudgets: strings.Fields(c.exempt)})
		if err != nil {
			result = UnknownResult(err)
		}
		if got := fmt.Sprint(result.Result, ": ", result.Message, result.Findings); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestATimeoutKeepsItsServerAndRoute(t *testing.T) {
	err := &url.Error{Op: "Get", URL: "https://eu-1.example.com", Err: fmt.Errorf("%w; the proxy was used", context.DeadlineExceeded)}
	if got := UnknownResult(err).Message; got != err.Error() {
		t.Errorf("%s, want %s", got, err)
	}
}
