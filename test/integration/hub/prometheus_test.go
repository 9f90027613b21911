// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/api"
	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// runPrometheus starts Prometheus with a configuration, and returns its address.
func runPrometheus(ctx context.Context, name, config string) (string, *env.Program, error) {
	program, err := env.Prometheus(ctx, world.World.Root(), GinkgoWriter)
	if err != nil {
		return "", nil, fmt.Errorf("finding Prometheus: %w", err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	file, address := filepath.Join(world.World.Dir(), name+".yaml"), l.Addr().String()
	if err := errors.Join(l.Close(), os.WriteFile(file, []byte(config), 0o600)); err != nil {
		return "", nil, err
	}
	running, err := world.World.Run(name, program, "--config.file="+file, "--storage.tsdb.path="+file+".data", "--web.listen-address="+address)
	return address, running, err
}

func chartFile(path string) string { return filepath.Join(world.World.Root(), "config", "chart", path) }

// startPrometheus scrapes the hub as the Prometheus operator does for the chart's ServiceMonitor.
func startPrometheus(ctx context.Context, target string) promv1.API {
	GinkgoHelper()
	monitor, err := os.ReadFile(chartFile("templates/hub/monitoring.yaml"))
	Expect(err).NotTo(HaveOccurred())
	config := fmt.Sprintf(`{global: {scrape_interval: 1s, evaluation_interval: 1s}, rule_files: [%q], scrape_configs: [{job_name: hub, scheme: https,
  honor_labels: %t, authorization: {credentials: %q}, tls_config: {insecure_skip_verify: true},
  static_configs: [{targets: [%q], labels: {namespace: windlass-system}}]}]}`,
		chartFile("files/alerts.yaml"), strings.Contains(string(monitor), "honorLabels: true"), world.Server.Config.BearerToken, target)
	address, running, err := runPrometheus(ctx, "prometheus", config)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(running.Kill)
	c, err := api.NewClient(api.Config{Address: "http://" + address})
	Expect(err).NotTo(HaveOccurred())
	return promv1.NewAPI(c)
}

// checkQueries requires data for each panel of the Grafana dashboard, in the namespace of the fleet.
func checkQueries(ctx context.Context, hub string) {
	const name = "scraped"
	prometheus := startPrometheus(ctx, hub)
	clusters(ctx, Default, name, "north/scraped/eu-1")
	opening := time.Now().UTC().Add(3 * time.Hour).Hour()
	calendar(ctx, Default, name, window{fmt.Sprintf("0 %d * * *", opening), 2 * time.Hour})
	p := policyFor(name)
	p.Spec.AnyTime, p.Spec.Calendars, p.Spec.Upgrade.Machine.Expected = nil, []string{name}, &metav1.Duration{Duration: time.Minute}
	apply(ctx, Default, p)
	phase(ctx, Default, name, fleetv1.RolloutProgressing)

	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	text, err := os.ReadFile(chartFile("files/dashboard.json"))
	Expect(err).NotTo(HaveOccurred())
	Expect(json.Unmarshal(text, &dashboard)).To(Succeed())
	queries := []string{`windlass_leader == 1`}
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			queries = append(queries, strings.ReplaceAll(target.Expr, "$namespace", env.HubNamespace))
		}
	}
	Expect(queries).To(HaveLen(1 + strings.Count(string(text), `"expr"`)))
	for _, query := range queries {
		Eventually(ctx, func() (model.Value, error) {
			result, _, _, err := prometheus.Query(ctx, query, time.Time{})
			return result, err
		}).WithTimeout(time.Minute).ShouldNot(BeEmpty(), query)
	}
	Eventually(ctx, func(g Gomega) {
		rules, err := prometheus.Rules(ctx, nil)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(rules.Groups).To(ConsistOf(HaveField("Rules", HaveEach(HaveField("Health", BeEquivalentTo(promv1.RuleHealthGood))))))
	}).WithTimeout(time.Minute).Should(Succeed())
}
