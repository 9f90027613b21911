// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy/text"
)

// An API server counts requests from its start, so only a counter that grows shows that a client still writes.
const (
	// measurement is the least time between the reads that are compared, and manualMeasurement that for a user who waits.
	measurement, manualMeasurement = time.Minute, 3 * time.Second
	// quietPeriod is how long a counter that grew must stay the same.
	quietPeriod = 10 * time.Minute
)

func removedAPIs(ctx context.Context, c *Cluster, r BuiltinRequest) (Result, error) {
	metrics, err := c.Metrics(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("reading the metrics of the API server: %w", err)
	}
	usage, err := readUsage(metrics, r.Spec.To)
	if err != nil {
		return Result{}, err
	}
	servers, err := countAPIServers(ctx, c, r.Now)
	if err != nil {
		return Result{}, err
	}
	for i := range usage.apis {
		if api := &usage.apis[i]; api.writes > 0 {
			api.writers = writers(ctx, c, api.GroupVersionResource)
		}
	}
	return usage.judge(r, servers), nil
}

// countAPIServers counts the API servers that renew their identity Lease. Older and managed clusters may show none.
func countAPIServers(ctx context.Context, c client.Reader, now time.Time) (n int, err error) {
	const renewedWithin = 5 * time.Minute
	err = kube.Each(ctx, c, &coordinationv1.LeaseList{}, func(l *coordinationv1.Lease) error {
		if l.Spec.RenewTime != nil && now.Sub(l.Spec.RenewTime.Time) < renewedWithin {
			n++
		}
		return nil
	}, client.InNamespace(metav1.NamespaceSystem), client.MatchingLabels{"apiserver.kubernetes.io/identity": "kube-apiserver"})
	return n, err
}

// writers returns the field managers that last wrote objects through an API version, as far as they can be found.
func writers(ctx context.Context, c *Cluster, api schema.GroupVersionResource) []string {
	kinds, _ := c.RESTMapper().KindsFor(api.GroupResource().WithVersion(""))
	i := slices.IndexFunc(kinds, func(k schema.GroupVersionKind) bool { return k.Version != api.Version }) // A request to the removed version would count as a read.
	if i < 0 {
		return nil
	}
	list, names := &unstructured.UnstructuredList{}, sets.New[string]()
	list.SetGroupVersionKind(kinds[i].GroupVersion().WithKind(kinds[i].Kind + "List"))
	_ = kube.Each(ctx, c, list, func(o *unstructured.Unstructured) error {
		for _, entry := range o.GetManagedFields() {
			if entry.APIVersion == api.GroupVersion().String() {
				names.Insert(entry.Manager)
			}
		}
		return nil
	})
	return sets.List(names)
}

// samples adds this read to those of earlier evaluations.
func (u usage) samples(r BuiltinRequest) []fleetv1.APIServerSample {
	this := fleetv1.APIServerSample{Process: u.started.Unix(), Since: *fleetv1.WholeSeconds(r.Now)}
	for _, api := range u.apis {
		this.Writes += api.writes
	}
	var samples []fleetv1.APIServerSample
	for _, s := range r.APIServers {
		switch s.Grew = s.Grew && r.Now.Sub(s.Since.Time) < quietPeriod; {
		case s.Process != this.Process:
			samples = append(samples, s)
		case s.Writes == this.Writes:
			this = s
		default:
			this.Grew = this.Writes > s.Writes
		}
	}
	samples = append(samples, this)
	return samples[max(0, len(samples)-fleetv1.MaxAPIServers):]
}

func (u usage) judge(r BuiltinRequest, servers int) Result {
	samples, length := u.samples(r), measurement
	if r.Spec.At == fleetv1.Manual {
		length = manualMeasurement
	}
	young := func(s fleetv1.APIServerSample) bool { return r.Now.Sub(s.Since.Time) < length }
	grew := func(s fleetv1.APIServerSample) bool { return s.Grew }
	this, age := samples[len(samples)-1], text.Duration(r.Now.Sub(u.started).Truncate(time.Minute)+time.Minute)
	var findings []fleetv1.Finding
	for _, api := range u.apis {
		findings = append(findings, api.finding(this.Grew))
	}
	result := judgeBuiltin(findings, fmt.Sprintf("no client is writing to an API that %s removes (%d of %s seen, the last one running for up to %s)",
		u.target, min(len(samples), max(servers, 1)), text.Count(max(servers, 1), "API server"), age))
	switch {
	case this.Grew:
	case slices.ContainsFunc(samples, grew):
		result = newResult(fleetv1.CheckFailed, "another API server receives writes to an API that %s removes", u.target)
	case this.Writes > 0 && young(this), len(samples) < servers && !slices.ContainsFunc(samples, func(s fleetv1.APIServerSample) bool { return !young(s) }):
		result = newResult(fleetv1.CheckUnknown, "measuring the use of removed APIs for %s", text.Duration(length))
		result.Running = true
	}
	result.APIServers = samples
	return result
}

func (a removedAPI) finding(growing bool) fleetv1.Finding {
	f := fleetv1.Finding{
		Object: a.GroupVersion().String() + " " + a.Resource, Warning: a.writes == 0 || !growing,
		Fix: "update its clients and manifests to a newer API version",
	}
	switch {
	case a.writes == 0:
		f.Problem = fmt.Sprintf("is removed in %s, and was read %s, possibly only by Kubernetes itself", a.removed, text.Times(a.reads))
	case growing:
		f.Problem = fmt.Sprintf("is removed in %s, and is being written", a.removed)
	default:
		f.Problem = fmt.Sprintf("is removed in %s, and was written %s, but not during the check", a.removed, text.Times(a.writes))
	}
	if len(a.writers) > 0 {
		f.Problem += " (written by " + strings.Join(a.writers, ", ") + ")"
	}
	return f
}
