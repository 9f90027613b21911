// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
)

// usage holds the metrics of one API server process for the APIs that a target version removes.
type usage struct {
	started time.Time
	// target is a minor version.
	target *version.Version
	apis   []removedAPI
}

type removedAPI struct {
	schema.GroupVersionResource

	removed       *version.Version
	reads, writes int64
	writers       []string
}

// These are the API server metrics from which usage is read.
const (
	deprecatedMetric = "apiserver_requested_deprecated_apis"
	requestsMetric   = "apiserver_request_total"
	startMetric      = "process_start_time_seconds"
	buildMetric      = "kubernetes_build_info"
)

var errMetrics = errors.New("the metrics of the API server lack " + requestsMetric + " or " + startMetric)

// parseMetrics parses only the needed lines of several megabytes.
func parseMetrics(metrics []byte) (map[string]model.Vector, error) {
	var needed bytes.Buffer
	for line := range bytes.Lines(metrics) {
		end := max(0, bytes.IndexAny(line, "{ "))
		if slices.Contains([]string{deprecatedMetric, requestsMetric, startMetric, buildMetric}, string(line[:end])) {
			needed.Write(line)
		}
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(&needed)
	if err != nil || families[requestsMetric] == nil || families[startMetric] == nil {
		return nil, errMetrics // the error of the parser would quote the response
	}
	series := map[string]model.Vector{}
	for name, family := range families {
		if series[name], err = expfmt.ExtractSamples(&expfmt.DecodeOptions{}, family); err != nil {
			return nil, errMetrics
		}
	}
	return series, nil
}

// readUsage reads the metrics of an API server. Without a target version, it is the next minor version.
func readUsage(metrics []byte, to string) (u usage, err error) {
	series, err := parseMetrics(metrics)
	if err != nil {
		return u, err
	}
	u.started = time.Unix(int64(series[startMetric][0].Value), 0)
	target, err := version.ParseGeneric(to)
	if build := series[buildMetric]; to == "" && len(build) > 0 {
		if target, err = version.ParseGeneric(string(build[0].Metric["git_version"])); err == nil {
			target = target.AddMinor(1)
		}
	}
	if err != nil {
		return u, fmt.Errorf("the target version %q must be a Kubernetes version, for example v1.34.2", to)
	}
	u.target = version.MajorMinor(target.Major(), target.Minor())
	for _, s := range series[deprecatedMetric] {
		api := removedAPI{GroupVersionResource: resourceOf(s)}
		api.removed, err = version.ParseGeneric(string(s.Metric["removed_release"])) // empty if no removal is planned
		if err == nil && u.target.AtLeast(api.removed) && !slices.ContainsFunc(u.apis, func(a removedAPI) bool { return a.GroupVersionResource == resourceOf(s) }) {
			api.count(series[requestsMetric])
			u.apis = append(u.apis, api)
		}
	}
	return u, nil
}

func (a *removedAPI) count(requests model.Vector) {
	for _, s := range requests {
		switch {
		case resourceOf(s) != a.GroupVersionResource:
		case slices.Contains([]model.LabelValue{"GET", "LIST", "WATCH"}, s.Metric["verb"]):
			a.reads += int64(s.Value)
		default:
			a.writes += int64(s.Value)
		}
	}
}

func resourceOf(s *model.Sample) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: string(s.Metric["group"]), Version: string(s.Metric["version"]), Resource: string(s.Metric["resource"])}
}
