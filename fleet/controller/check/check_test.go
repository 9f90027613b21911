// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/common/model"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func describe(result Result, err error) string {
	if err != nil {
		result = UnknownResult(err)
	}
	return fmt.Sprintf("%s: %s", result.Result, result.Message)
}

func TestAdvance(t *testing.T) {
	// Each letter is the result of one minute, and a dot a minute without an evaluation. The timeout is three minutes.
	for _, c := range []struct {
		at            fleetv1.CheckPoint
		results, want string
	}{
		{fleetv1.BeforeCluster, "FFFFFF", "overdue, since 0"},
		{fleetv1.BeforeWave, "FUUUUP", "done, since 5"},
		{fleetv1.AfterCluster, "FFF", "since 0"},
		{fleetv1.AfterCluster, "FFFF", "done, overdue, since 0"},
		{fleetv1.AfterCluster, "FFFUUU", "overdue, since 3"},
		{fleetv1.AfterCluster, "FF.......F", "since 9"},
		{fleetv1.Soak, "PPPPPP", "since 0"},
		{fleetv1.Soak, "PP.......P", "since 9"},
		{fleetv1.Soak, "PPPPPFF", "since 5"},
		{fleetv1.Soak, "PFFFF", "done, overdue, since 1"},
		{fleetv1.Soak, "PFUFUF", "overdue, since 5"},
		{fleetv1.Finally, "UUUU", "done, overdue, since 0"},
		{fleetv1.Manual, "U", "done, since 0"},
	} {
		run, start := &fleetv1.CheckRun{Spec: fleetv1.CheckRunSpec{At: c.at}}, time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)
		for i, letter := range c.results {
			if result := map[rune]fleetv1.CheckResult{'P': fleetv1.CheckPassed, 'F': fleetv1.CheckFailed, 'U': fleetv1.CheckUnknown}[letter]; result != "" {
				run.Status = advance(run, Result{Result: result}, 3*time.Minute, start.Add(time.Duration(i)*time.Minute))
			}
		}
		s := run.Status
		got := fmt.Sprint(map[bool]string{true: "done, "}[s.Done], map[bool]string{true: "overdue, "}[s.Overdue], "since ", s.Since.Sub(start).Minutes())
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s %s (-want +got):\n%s", c.at, c.results, diff)
		}
	}
}

func TestQueryPlaceholdersAreSubstituted(t *testing.T) {
	s := subject{
		run:     &fleetv1.CheckRun{Spec: fleetv1.CheckRunSpec{Wave: "a\"'`\\"}},
		cluster: &fleetv1.WorkloadCluster{Labels: map[string]string{"example.com/site": "eu.1"}},
	}
	for query, want := range map[string]string{
		`up{a="${cluster.labels.example.com/site}"}`:            `up{a="eu.1"}`,
		"up{a=~ # note\n '${cluster.labels.example.com/site}'}": "up{a=~ # note\n 'eu\\\\.1'}",
		"up{a!~`${cluster.labels.example.com/site}`}":           "up{a!~`eu\\.1`}",
		`up{a="\"", b='${wave}'} # "${x}"`:                      "up{a=\"\\\"\", b='a\\x22\\x27`\\\\'} # \"${x}\"",
		`label_replace(up, "a", "${1}", "b", "(.*)")`:           `label_replace(up, "a", "${1}", "b", "(.*)")`,
		"up{a=`${wave}`}":                "the value of ${wave} needs a string in double quotes",
		`up{a=${wave}}`:                  `a placeholder must be inside a string, for example {cluster="${cluster.name}"}`,
		`up{a="${cluster.labels.tier}"}`: "${cluster.labels.tier} has no value in this run",
		`up{a="${cluster}"}`:             "${cluster} must be one of ${cluster.name}, ${cluster.namespace}, ${cluster.labels.KEY}, ${managementCluster}, ${wave} and ${version}",
	} {
		got, err := substitute(query, s.variable)
		if err != nil {
			got = err.Error()
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", query, diff)
		}
	}
}

func TestEndpointResponsesAreEvaluated(t *testing.T) {
	const private = "private text"
	const vector = `{"status": "success", %s "data": {"resultType": "vector", "result": [{"metric": {"a": "1"}, "value": [1, "0.5"]}, {"metric": {"a": "2"}, "value": [1, "%s"]}]}}`
	const neither = `Unknown: the webhook returned neither {"result": "Passed"} nor {"result": "Failed"}`
	for _, c := range []struct {
		prometheus bool
		status     int
		body, want string
	}{
		{false, 200, `{"result": "Passed"}`, "Passed: "},
		{false, 200, `{"result": "Failed", "message": "two\nlines"}`, "Failed: two lines"},
		{false, 200, `{"result": "Failed", "message": "` + strings.Repeat("x", 999) + `"}`, "Failed: " + strings.Repeat("x", 199) + "…"},
		{false, 200, "<html>" + private, neither},
		{false, 200, `{"result": "passed"}`, neither},
		{false, 204, "", "Unknown: the webhook returned status 204"},
		{false, 302, private, "Unknown: the webhook returned status 302"},
		{false, 500, `{"result": "Failed"}`, "Unknown: the webhook returned status 500"},
		{false, 200, strings.Repeat(" ", maxResponse) + `{"result": "Passed"}`, "Unknown: the response exceeds 1 MiB"},
		{true, 200, fmt.Sprintf(vector, "", "0.7"), "Passed: 2 series are from 0.5 to 0.7"},
		{true, 200, fmt.Sprintf(vector, "", "0.1"), `Failed: {a="2"} is 0.1, below the minimum of 0.5`},
		{true, 200, fmt.Sprintf(vector, "", "NaN"), "Unknown: the query returns a value that is not a number"},
		{true, 200, fmt.Sprintf(vector, `"warnings": ["`+private+`"],`, "0.7"), "Unknown: the response has warnings, so it may be incomplete"},
		{true, 200, `{"status": "success", "data": {"resultType": "vector", "result": [null]}}`, "Unknown: " + errNotPrometheus.Error()},
		{true, 200, `{"status": "success", "data": {"resultType": "vector", "result": [{"metric": {}}]}}`, "Unknown: " + errNotPrometheus.Error()},
		{true, 200, fmt.Sprintf(vector, `"warnings": ["PromQL info: no counter"], "isPartial": false,`, "0.7"), "Passed: 2 series are from 0.5 to 0.7"},
		{true, 200, fmt.Sprintf(vector, `"warnings": ["PromQL info: a", "PromQL warning: b"],`, "0.7"), "Unknown: the response has warnings, so it may be incomplete"},
		{true, 200, fmt.Sprintf(vector, `"isPartial": true,`, "0.7"), "Unknown: the response is marked as partial, so it may be incomplete"},
		{true, 400, `{"status": "error", "errorType": "bad_data", "error": "parse error"}`, "Unknown: the query was rejected with the error type bad_data: parse error"},
		{true, 422, `{"status": "error", "errorType": "422", "error": "cannot parse"}`, "Unknown: the query was rejected with the error type 422: cannot parse"},
		{true, 500, `{"status": "error", "error": "` + private + `"}`, "Unknown: the server returned status 500"},
		{true, 401, private, "Unknown: the server returned status 401; check the keys token and headers of the Secret: Mimir requires the header X-Scope-OrgID"},
		{true, 403, `{"errorType": "` + private + `"}`, "Unknown: the server returned status 403"},
	} {
		server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "Bearer secret" || r.Header.Get("X-Scope-OrgID") != "shop" {
				t.Errorf("the request has the headers %v", r.Header)
			}
			w.Header().Set("Location", "/elsewhere")
			w.WriteHeader(c.status)
			_, _ = io.WriteString(w, c.body)
		}))
		e, err := newEndpoint(&corev1.Secret{Data: map[string][]byte{
			"headers": []byte("X-Scope-OrgID: shop"),
			"url":     []byte(server.URL + "\n"), "token": []byte("secret\n"), "ca.crt": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
		}}, outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}})
		if err != nil {
			t.Fatal(err)
		}
		s := subject{run: &fleetv1.CheckRun{}}
		got := describe(checkWebhook(t.Context(), e, s))
		if c.prometheus {
			got = describe(checkPrometheus(t.Context(), e, &fleetv1.PrometheusCheck{Query: "up", Min: "0.5"}, s))
		}
		server.Close()
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%d %.80s (-want +got):\n%s", c.status, c.body, diff)
		}
	}
}

func TestEndpointsThatAreRefused(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the request was sent") }))
	defer server.Close()
	byName := strings.Replace(server.URL, "127.0.0.1", "localhost", 1)
	for _, c := range []struct{ url, token, want string }{
		{server.URL, "", "it resolves to 127.0.0.1, which is a loopback"},
		{byName + "/private", "", "the URL is not allowed: it resolves to"},
		{byName, "secret", "an http URL would send the credential in clear text"},
		{"private", "", "the key url must hold an http or https URL"},
	} {
		e, err := newEndpoint(&corev1.Secret{Data: map[string][]byte{"url": []byte(c.url), "token": []byte(c.token)}}, outbound.Rules{})
		if err == nil {
			_, _, err = e.post(t.Context(), e.url, "text/plain", "")
		}
		if err == nil || !strings.HasPrefix(err.Error(), c.want) || strings.Contains(err.Error(), "private") {
			t.Errorf("%s: %v, want %s", c.url, err, c.want)
		}
	}
}

func TestObjectsCheckEvaluatesItsExpression(t *testing.T) {
	config := func(name string, data map[string]string) *corev1.ConfigMap {
		return &corev1.ConfigMap{Namespace: "shop", Name: name, Data: data}
	}
	cluster := fakeapi.NewBuilder().WithRESTMapper(testrestmapper.TestOnlyStaticRESTMapper(scheme.Scheme)).
		WithObjects(config("a", map[string]string{"key": "private"}), config("b", map[string]string{"other": "x"})).Build()
	expensive := "true"
	for range 7 {
		expensive = "[0,1,2,3,4,5,6,7,8,9].all(i, " + expensive + ")"
	}
	const confined = "Unknown: objects: in the management cluster, only objects in namespace bank can be read"
	for _, c := range []struct{ kind, namespace, confinedTo, expression, want string }{
		{"ConfigMap", "", "", "has(object.data)", "Passed: the expression holds for 2 objects"},
		{"ConfigMap", "", "", "object.data.key == ''", "Failed: ConfigMap shop/a does not satisfy the expression"},
		{"ConfigMap", "", "", "object.data.key != ''", "Unknown: ConfigMap shop/b: it has no field key; write .?key.orValue(...) for a field that may be absent"},
		{"ConfigMap", "", "", "object.data[object.data.key] == ''", "Unknown: ConfigMap shop/a: the expression cannot be evaluated; check the types and keys that it uses"},
		{"ConfigMap", "", "", "object.data", "Unknown: ConfigMap shop/a: the expression must be true or false, for example object.status.phase == 'Ready'"},
		{"ConfigMap", "", "", expensive, "Unknown: ConfigMap shop/a: the expression exceeds its cost limit"},
		{"ConfigMap", "", "", "self.data", "Unknown: objects.expression: column 1: undeclared reference to 'self' (in container '')"},
		{"ConfigMap", "", "bank", "true", "Unknown: no ConfigMap matches"},
		{"ConfigMap", "shop", "bank", "true", confined},
		{"Node", "", "bank", "true", confined},
		{"Secret", "", "", "true", "Unknown: objects.kind: must not be Secret"},
	} {
		spec := &fleetv1.ObjectsCheck{APIVersion: "v1", Kind: c.kind, Namespace: c.namespace, Expression: c.expression}
		if diff := cmp.Diff(c.want, describe(checkObjects(context.Background(), cluster, spec, c.confinedTo))); diff != "" {
			t.Errorf("%+v (-want +got):\n%s", c, diff)
		}
	}
}

func TestSecretHeadersAreValidated(t *testing.T) {
	for name, c := range map[string]struct{ scheme, headers, token, want string }{
		"a tenant over http": {"http", "x-scope-orgid: a|b\r\n\n", "", "map[X-Scope-Orgid:[a|b]]"},
		"a key over http":    {"http", "X-Key: private", "", "an http URL would send the credential in clear text"},
		"a key and a token":  {"https", "X-Key: a:b", "t", "map[Authorization:[Bearer t] X-Key:[a:b]]"},
		"no name":            {"https", "A: b\nprivate", "", "line 2 of the key headers must be <name>: <value>"},
		"a reserved name":    {"https", "host: private", "", "line 1 of the key headers must not set host"},
		"two authorizations": {"https", "Authorization: private", "t", "the key token and the header Authorization are mutually exclusive"},
	} {
		e, err := newEndpoint(&corev1.Secret{Data: map[string][]byte{
			"url": []byte(c.scheme + "://mimir.example.com"), "headers": []byte(c.headers), "token": []byte(c.token),
		}}, outbound.Rules{})
		got := fmt.Sprint(e.headers)
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) || strings.Contains(got, "private") {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestSwappedBoundsAreUnknown(t *testing.T) {
	got := describe(evaluateSeries(model.Vector{{Value: 3}}, &fleetv1.PrometheusCheck{Min: "5", Max: "1"}))
	if diff := cmp.Diff("Unknown: prometheus.min: 5 is above max 1, so no value can pass; swap them, or remove one", got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestReadyCondition(t *testing.T) {
	const objects, query = "objects: {apiVersion: v1, kind: Pod, ", "prometheus: {max: '10', "
	for spec, want := range map[string]string{
		"builtin: Workloads":                             "True Accepted $",
		"biultin: Workloads":                             "False UnknownField .*biultin",
		objects + "expression: object.spec.hostNetwork}": "True Accepted $",
		objects + "expression: object.a => 2}":           "False Invalid spec.objects.expression: column 10: Syntax error",
		objects + "expression: self.a}":                  "False Invalid spec.objects.expression: column 1: undeclared reference",
		objects + "expression: size(object.a)}":          "False Invalid spec.objects.expression: has the type int",
		objects + "expression: 'true', selector: {matchExpressions: [{key: a, operator: Is}]}}":                                                "False Invalid spec.objects.selector: ",
		"objects: {apiVersion: a/b/c, expression: 'true'}":                                                                                     "False Invalid spec.objects.apiVersion: ",
		query + `min: '9', query: 'up{a="${cluster.name}${cluster.namespace}${cluster.labels.a.io/b}${managementCluster}${wave}${version}"}'}`: "True Accepted $",
		query + `min: '1e1', query: up}`:                    "True Accepted $",
		query + `min: '11', query: 'up{a="${a}${a}${b}"}'}`: `False Invalid spec.prometheus.query: .{a}[^;]*; spec.prometheus.query: .{b}[^;]*; spec.prometheus.min: 11`,
		query + `query: 'up{a="${cluster.labels.}"}'}`:      "False Invalid spec.prometheus.query: .* must end with the key of a label",
		query + `query: 'up{a=${wave}}'}`:                   "False Invalid spec.prometheus.query: a placeholder must be inside a string",
	} {
		var s fleetv1.CheckSpec
		if err := yaml.Unmarshal([]byte(spec), &s); err != nil {
			t.Fatal(spec, err)
		}
		c := readyCondition(&s)
		if got := fmt.Sprint(c.Status, " ", c.Reason, " ", c.Message); !regexp.MustCompile("^" + want).MatchString(got) {
			t.Errorf("%s: %s, want %s", spec, got, want)
		}
	}
}
