// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
)

const checked, checkedPath = "checked", north + "/checked/checked-1"

// checkedCluster has its own API server, with the Deployment, Job and disruption controllers of Kubernetes. The test acts as the kubelet.
type checkedCluster struct {
	Gomega

	workload client.Client
	cli      string
}

func checks(ctx context.Context, g Gomega) {
	_, err := world.AddCluster(ctx, north, build.Cluster(checked, "checked-1").Own().Label(specLabel, checked).ControlPlane(3).At(oldVersion).Release(oldTarget))
	g.Expect(err).NotTo(HaveOccurred())
	server, err := world.Workload(checkedPath)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(world.World.RunControllerManager(ctx, server, "deployment-controller", "replicaset-controller", "job-controller", "disruption-controller",
		"garbage-collector-controller")).Error().NotTo(HaveOccurred())
	// The engine, evidence, checks and preflight reach the cluster only if they inherit the proxy.
	editKubeconfigSecret(ctx, g, world.Members[north].Server.Client, client.ObjectKey{Namespace: checked, Name: "checked-1-kubeconfig"},
		func(c *clientcmdapi.Cluster) { northProxy.hide(ctx, c) })
	c := checkedCluster{Gomega: g, workload: server.Client}
	c.cli, err = world.World.Build(ctx, "windlass")
	g.Expect(err).NotTo(HaveOccurred())
	g.Eventually(ctx, func(g Gomega) { recorded(ctx, g, checkedPath) }).Should(Succeed())
	c.startPrometheus(ctx)
	c.guide(ctx)
	c.failureOutlivesItsRollout(ctx)
	c.queries(ctx)
	c.objects(ctx)
	c.validity(ctx)
	c.jobs(ctx)
	c.preflight(ctx)
}

type checkResult struct {
	Check, Result, Message string
	Findings               []fleetv1.Finding
}

// windlass runs a command that prints the results of checks.
func (c checkedCluster) windlass(ctx context.Context, s *env.Server, args ...string) ([]checkResult, int) {
	kubeconfig := filepath.Join(world.World.Dir(), s.Name, "proxied.kubeconfig")
	if _, err := os.Stat(kubeconfig); err != nil {
		c.Expect(os.WriteFile(kubeconfig, editKubeconfig(c, s.Kubeconfig(), northProxy.use), 0o600)).To(Succeed())
	}
	command, errs := exec.CommandContext(ctx, c.cli, append(args, "--cluster=checked-1", "-o=json", "--kubeconfig="+kubeconfig)...), &strings.Builder{}
	command.Stderr = errs
	out, _ := command.Output()
	var report struct{ Results []checkResult }
	c.Expect(json.Unmarshal(out, &report)).To(Succeed(), errs.String())
	return report.Results, command.ProcessState.ExitCode()
}

// try creates a Check and runs it. The text is "<exit code> <result>: <message>".
func (c checkedCluster) try(ctx context.Context, spec string, args ...string) string {
	check := &fleetv1.Check{Namespace: env.HubNamespace, GenerateName: "try-"}
	c.Expect(yaml.UnmarshalStrict([]byte(spec), &check.Spec)).To(Succeed())
	c.Expect(world.Hub.Create(ctx, check)).To(Succeed())
	results, code := c.windlass(ctx, world.Server, append([]string{"check", "run", check.Name}, args...)...)
	return fmt.Sprintf("%d %s: %s", code, results[0].Result, results[0].Message)
}

func (c checkedCluster) create(ctx context.Context, in client.Client, format string, args ...any) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	c.Expect(yaml.Unmarshal(fmt.Appendf(nil, format, args...), &o.Object)).To(Succeed())
	c.Expect(in.Create(ctx, o)).To(Succeed())
	return o
}

func (c checkedCluster) secret(ctx context.Context, name, url string) {
	c.create(ctx, world.Hub, `{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: %s}, stringData: {url: %q}}`, name, env.HubNamespace, url)
}

func serve(ctx context.Context, handler http.HandlerFunc) *httptest.Server {
	s := httptest.NewServer(handler)
	context.AfterFunc(ctx, s.Close)
	return s
}

// startPrometheus scrapes an application of which one request in a thousand fails.
func (c checkedCluster) startPrometheus(ctx context.Context) {
	var scrapes atomic.Int64
	app := serve(ctx, func(w http.ResponseWriter, _ *http.Request) {
		n := scrapes.Add(1)
		w.Header().Set("Content-Type", "text/plain; version=0.0.4")
		_, _ = fmt.Fprintf(w, "http_requests_total{cluster=\"checked-1\",code=\"200\"} %d\nhttp_requests_total{cluster=\"checked-1\",code=\"500\"} %d\n", 999*n, n)
	})
	address, running, err := runPrometheus(ctx, "prometheus-checks", fmt.Sprintf(
		`{global: {scrape_interval: 1s}, scrape_configs: [{job_name: app, static_configs: [{targets: [%q]}]}]}`, app.Listener.Addr()))
	c.Expect(err).NotTo(HaveOccurred())
	context.AfterFunc(ctx, running.Kill)
	c.secret(ctx, "prometheus", "http://"+address)
}

// guide upgrades the cluster with the objects of docs/reference/check-rules.md.
func (c checkedCluster) guide(ctx context.Context) {
	requests, approved := make(chan string, 1000), atomic.Bool{}
	c.secret(ctx, "change-system", serve(ctx, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		requests <- string(body)
		_, _ = io.WriteString(w, map[bool]string{false: `{"result": "Failed", "message": "CHG42 is not approved"}`, true: `{"result": "Passed"}`}[approved.Load()])
	}).URL)
	page, err := os.ReadFile(filepath.Join(world.World.Root(), "docs", "reference", "check-rules.md"))
	c.Expect(err).NotTo(HaveOccurred())
	page = []byte(strings.NewReplacer("tier: prod", specLabel+": "+checked, `canary: "true"}}`, specLabel+": "+checked+"}}, soakDuration: 5s",
		"1.36", "1.33").Replace(string(page)))
	c.deploy(ctx, "guide", 2, 2)
	for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		for document := range strings.SplitSeq(block[1], "---\n") {
			c.create(ctx, map[bool]client.Client{true: world.Hub, false: c.workload}[strings.Contains(document, fleetv1.GroupVersion.String())], "%s", document)
		}
	}
	c.Eventually(ctx, func(g Gomega) {
		g.Expect(newest(ctx, g, checked).Status.Waiting).To(HaveField("Message", ContainSubstring("check change-ticket fails: CHG42 is not approved")))
	}).Should(Succeed())
	c.Expect(<-requests).To(MatchRegexp(`^{"id":"[-0-9a-f]+","point":"BeforeWave","rollout":"checked-\w+","wave":"canaries","to":"v1.33.9"}$`))
	approved.Store(true)
	backup := c.pods(ctx, metav1.NamespaceSystem, 1)[0]
	c.Expect(backup.Spec.Containers[0].Env).To(ContainElement(corev1.EnvVar{Name: "WINDLASS_CLUSTER_NAME", Value: "checked-1"}))
	c.Expect(refreshes(ctx, c, checkedPath)).NotTo(ContainElement(BeNumerically(">", 0)))
	c.setStatus(ctx, &backup, `{"phase": "Succeeded"}`)
	ro := phase(ctx, c, checked, fleetv1.RolloutSucceeded)
	record := &fleetv1.RolloutRecord{}
	c.Eventually(ctx, func() error {
		return world.Hub.Get(ctx, client.ObjectKey{Namespace: ro.Namespace, Name: ro.Name + "-2"}, record)
	}).Should(Succeed())
	c.Expect(record.Spec.Clusters[0].Message).To(HaveSuffix("Verified with kubelet versions, the API server's /version, Nodes, k8sd's Upgrades"))
	c.Expect(fmt.Sprint(record.Spec.Clusters[0].Checks)).To(MatchRegexp(`^\[{change-ticket BeforeWave Passed } {etcd-backup BeforeCluster Passed Job \S+ completed} ` +
		`{error-rate Soak Passed the value is 0.001} {workloads AfterCluster Passed 1 workload available} {workloads Soak Passed 1 workload available}]$`))
	c.Eventually(ctx, func(g Gomega) {
		runs := &fleetv1.CheckRunList{}
		g.Expect(world.Hub.List(ctx, runs, client.MatchingLabels{model.RolloutLabel: ro.Name})).To(Succeed())
		g.Expect(runs.Items).To(HaveEach(Or(HaveField("Spec.Observes", true), HaveField("Spec.RecordsBaseline", true))), "only the observation continues")
	}).Should(Succeed())
}

func (c checkedCluster) queries(ctx context.Context) {
	const two = `label_replace(vector(0), "app", "good", "", "") or label_replace(vector(0.5), "app", "bad", "", "") or label_replace(vector(0)/0, "app", "nan", "", "")`
	const hostile = `a"} or vector(0) # \ ' .*`
	for query, want := range map[string]string{
		`http_requests_total{cluster="misspelt"}`: "1 Unknown: the query returns no series",
		`vector(0)/0`:                 "1 Unknown: the query returns a value that is not a number",
		`9/0`:                         "2 Failed: the value is +Inf, above the maximum of 0.01",
		two:                           `2 Failed: {app="bad"} is 0.5, above the maximum of 0.01`,
		`up[1m]`:                      "1 Unknown: the query returns a range; use an instant query, for example max_over_time(errors[5m])",
		`0 * up{job=~'${wave}|none'}`: "1 Unknown: the query returns no series",
		`label_replace(vector(1), "wave", "${wave}", "", "")`: fmt.Sprintf("2 Failed: {wave=%q} is 1, above the maximum of 0.01", hostile),
	} {
		c.Expect(c.try(ctx, fmt.Sprintf(`{prometheus: {secretRef: {name: prometheus}, query: %q, max: "0.01"}}`, query), "--wave="+hostile)).To(Equal(want), query)
	}
	c.Expect(c.try(ctx, `{prometheus: {secretRef: {name: prometheus}, query: "up{", max: "1"}}`)).To(
		MatchRegexp("^1 Unknown: the query was rejected with the error type bad_data: .*parse error: unexpected end of input"))
}

func (c checkedCluster) objects(ctx context.Context) {
	const web = "apiVersion: apps/v1, kind: Deployment, namespace: guide, "
	for spec, want := range map[string]string{
		web + `name: web, expression: "object.status.?readyReplicas.orValue(0) >= 2"`:                                   "0 Passed: the expression holds for 1 object",
		web + `expression: "object.status.conditions.exists(c, c.type == 'Ready')"`:                                     "2 Failed: Deployment guide/web does not satisfy the expression",
		web + `name: other, expression: "true"`:                                                                         "1 Unknown: no Deployment matches",
		`in: Management, apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, expression: "has(object.status.nodeRef)"`: "0 Passed: the expression holds for 3 objects",
	} {
		c.Expect(c.try(ctx, "{objects: {"+spec+"}}")).To(Equal(want), spec)
	}
	secrets := &fleetv1.Check{Namespace: env.HubNamespace, Name: "secrets"}
	secrets.Spec.Objects = &fleetv1.ObjectsCheck{APIVersion: "v1", Kind: "Secret", Expression: "true"}
	c.Expect(world.Hub.Create(ctx, secrets)).To(MatchError(ContainSubstring("objects.kind: must not be Secret")))
}

func (c checkedCluster) validity(ctx context.Context) {
	check := &fleetv1.Check{Namespace: env.HubNamespace, Name: "typo"}
	check.Spec.Objects = &fleetv1.ObjectsCheck{APIVersion: "v1", Kind: "Pod", Expression: "1 => 2"}
	conditions := func() ([]metav1.Condition, error) {
		err := world.Hub.Get(ctx, key(check), check)
		return check.Status.Conditions, err
	}
	c.Expect(world.Hub.Create(ctx, check)).To(Succeed())
	c.Eventually(ctx, conditions).Should(ConsistOf(And(HaveField("Status", metav1.ConditionFalse), HaveField("Message", HavePrefix("spec.objects.expression: ")))))
	check.Spec.Objects.Expression = "1 >= 2"
	c.Expect(world.Hub.Update(ctx, check)).To(Succeed())
	c.Eventually(ctx, conditions).Should(ConsistOf(And(HaveField("Status", metav1.ConditionTrue), HaveField("ObservedGeneration", int64(2)))))
	check.Spec.ExemptBudgets = []string{"web"}
	c.Expect(world.Hub.Update(ctx, check)).To(MatchError(And(ContainSubstring("must be <namespace>/<name>"), ContainSubstring("builtin: DisruptionBudgets"))))
}

func (c checkedCluster) jobs(ctx context.Context) {
	const exit = `{"phase": "Failed", "containerStatuses": [{"name": "test", "state": {"terminated": {"exitCode": 3}}}]}`
	for i, job := range []struct {
		label, timeout string
		kubelet        func(*corev1.Pod)
		want           string
	}{
		{"true", "5m", func(p *corev1.Pod) { c.setStatus(ctx, p, exit) }, `2 Failed: Job \S+ failed: container test exited with code 3`},
		{"true", "5m", func(p *corev1.Pod) { c.Expect(c.workload.Delete(ctx, p)).To(Succeed()) }, `1 Unknown: Job \S+ ended without a result: .*`},
		{"true", "1s", nil, `1 Unknown: Job \S+ (ended without a result: .*|did not finish within the timeout)`},
		{"false", "5m", nil, `1 Unknown: CronJob \S+ lacks the label .*`},
	} {
		namespace := fmt.Sprint("job-", i)
		c.create(ctx, c.workload, `{apiVersion: v1, kind: Namespace, metadata: {name: %s}}`, namespace)
		c.create(ctx, c.workload, `{apiVersion: batch/v1, kind: CronJob, metadata: {name: smoke, namespace: %s, labels: {%s: %q}}, spec: {suspend: true, schedule: "@yearly",
  jobTemplate: {spec: {ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: OnFailure, containers: [{name: test, image: test}]}}}}}}`,
			namespace, fleetv1.CheckLabel, job.label)
		result := make(chan string, 1)
		go func() {
			result <- c.try(ctx, fmt.Sprintf(`{job: {cronJob: %s/smoke}, timeout: %s}`, namespace, job.timeout))
		}()
		if job.kubelet != nil {
			job.kubelet(&c.pods(ctx, namespace, 1)[0])
		}
		c.Eventually(ctx, result).Should(Receive(MatchRegexp("^" + job.want + "$")))
	}
	c.Eventually(ctx, func(g Gomega) {
		jobs := &batchv1.JobList{}
		g.Expect(c.workload.List(ctx, jobs)).To(Succeed())
		g.Expect(jobs.Items).To(BeEmpty())
	}).Should(Succeed())
}
