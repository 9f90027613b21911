// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/common/model"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

type queryResponse struct {
	Status    string   `json:"status"`
	ErrorType string   `json:"errorType"`
	Error     string   `json:"error"`
	IsPartial bool     `json:"isPartial"` // of VictoriaMetrics
	Warnings  []string `json:"warnings"`
	Data      struct {
		ResultType string          `json:"resultType"`
		Result     json.RawMessage `json:"result"`
	} `json:"data"`
}

var errNotPrometheus = errors.New("the response is not that of a Prometheus query")

func checkPrometheus(ctx context.Context, e endpoint, spec *fleetv1.PrometheusCheck, s subject) (Result, error) {
	query, err := substitute(spec.Query, s.variable)
	if err != nil {
		return Result{}, fmt.Errorf("prometheus.query: %w", err)
	}
	status, data, err := e.post(ctx, e.url.JoinPath("api/v1/query"), "application/x-www-form-urlencoded", url.Values{"query": {query}}.Encode())
	if err != nil {
		return Result{}, err
	}
	series, err := readSeries(status, data)
	if err != nil {
		return Result{}, err
	}
	return evaluateSeries(series, spec)
}

// failure returns an error unless the response has complete data. It quotes only errors of the query API: other texts may be private.
func (r *queryResponse) failure(status int) error {
	const maxError = 300
	errorTypes := []string{
		"bad_data", "execution", "timeout", "canceled", "unavailable", "internal",
		strconv.Itoa(status), // VictoriaMetrics
	}
	switch {
	case r.Status == "error" && slices.Contains(errorTypes, r.ErrorType):
		return fmt.Errorf("the query was rejected with the error type %s: %s", r.ErrorType, fleetv1.BoundTo(maxError, r.Error))
	case status == http.StatusUnauthorized:
		return errors.New("the server returned status 401; check the keys token and headers of the Secret: Mimir requires the header X-Scope-OrgID")
	case status != http.StatusOK:
		return fmt.Errorf("the server returned status %d", status)
	case r.Status != "success":
		return errNotPrometheus
	case r.IsPartial:
		return errors.New("the response is marked as partial, so it may be incomplete")
	case slices.ContainsFunc(r.Warnings, func(w string) bool { return !strings.HasPrefix(w, "PromQL info:") }):
		return errors.New("the response has warnings, so it may be incomplete")
	}
	return nil
}

func readSeries(status int, data []byte) (series model.Vector, err error) {
	var r queryResponse
	var scalar model.Scalar
	malformed := json.Unmarshal(data, &r) != nil
	if err := r.failure(status); err != nil {
		return nil, err
	}
	switch kind := r.Data.ResultType; {
	case malformed:
		return nil, errNotPrometheus
	case kind == "matrix":
		return nil, errors.New("the query returns a range; use an instant query, for example max_over_time(errors[5m])")
	case kind == "scalar" && json.Unmarshal(r.Data.Result, &scalar) == nil:
		return model.Vector{{Value: scalar.Value}}, nil
	case kind == "vector" && json.Unmarshal(r.Data.Result, &series) == nil && !slices.ContainsFunc(series, isEmpty):
		return series, nil
	}
	return nil, errNotPrometheus
}

func isEmpty(s *model.Sample) bool { return s == nil || s.Timestamp == 0 }

func bounds(spec *fleetv1.PrometheusCheck) (lowest, highest float64, err error) {
	lowest, errMin := strconv.ParseFloat(cmp.Or(spec.Min, "-Inf"), 64)
	highest, errMax := strconv.ParseFloat(cmp.Or(spec.Max, "+Inf"), 64)
	switch {
	case errMin != nil || errMax != nil || spec.Min+spec.Max == "":
		err = fmt.Errorf("prometheus: min %q and max %q must include a number, for example max: '0.01'", spec.Min, spec.Max)
	case lowest > highest:
		err = fmt.Errorf("prometheus.min: %s is above max %s, so no value can pass; swap them, or remove one", spec.Min, spec.Max)
	}
	return lowest, highest, err
}

// evaluateSeries evaluates every series. One that is out of bounds takes precedence over one that has no number.
func evaluateSeries(series model.Vector, spec *fleetv1.PrometheusCheck) (Result, error) {
	const maxLabels = 120
	lowest, highest, err := bounds(spec)
	if err != nil {
		return Result{}, err
	}
	var findings []fleetv1.Finding
	var values []float64
	for _, s := range series {
		f, value := fleetv1.Finding{Object: "the value"}, float64(s.Value)
		if len(s.Metric) > 0 {
			f.Object = fleetv1.BoundTo(maxLabels, s.Metric.String())
		}
		switch {
		case math.IsNaN(value) || s.Histogram != nil:
		case value < lowest:
			f.Problem = fmt.Sprintf("is %.6g, below the minimum of %s", value, spec.Min)
			findings = append(findings, f)
		case value > highest:
			f.Problem = fmt.Sprintf("is %.6g, above the maximum of %s", value, spec.Max)
			findings = append(findings, f)
		default:
			values = append(values, value)
		}
	}
	switch {
	case len(findings) > 0:
		return judgeBuiltin(findings, ""), nil
	case len(series) == 0:
		return Result{}, errors.New("the query returns no series")
	case len(values) < len(series):
		return Result{}, errors.New("the query returns a value that is not a number")
	case len(values) == 1:
		return newResult(fleetv1.CheckPassed, "the value is %.6g", values[0]), nil
	}
	return newResult(fleetv1.CheckPassed, "%d series are from %.6g to %.6g", len(values), slices.Min(values), slices.Max(values)), nil
}
