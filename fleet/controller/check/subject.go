// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
)

// subject is a run with its Check and its cluster.
type subject struct {
	run  *fleetv1.CheckRun
	spec *fleetv1.CheckSpec
	// cluster is nil in a run for a whole wave.
	cluster *fleetv1.WorkloadCluster
	// policy is nil if the run has none.
	policy *fleetv1.RolloutPolicy
}

// readSubject reads the Check and the cluster of a run. spec is never nil, even with an error.
func readSubject(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (subject, error) {
	s := subject{run: run, spec: &fleetv1.CheckSpec{Builtin: run.Spec.Builtin}}
	s.spec.Default = run.Spec.Builtin != "" && run.Spec.Check != ""
	if run.Spec.Unreadable != "" {
		return s, errors.New(run.Spec.Unreadable)
	}
	if check := (&fleetv1.Check{}); run.Spec.Builtin == "" {
		err := get(ctx, hub, run.Namespace, "Check", run.Spec.Check, check)
		if s.spec = &check.Spec; err == nil && check.Spec.WhyUnknown() != "" {
			err = errors.New(check.Spec.WhyUnknown())
		}
		if err != nil && run.Status.Job == nil { // a Job that was recorded needs its Check no longer
			return s, err
		}
	}
	if run.Spec.WorkloadCluster == "" {
		if s.spec.NeedsCluster() {
			return s, errors.New("the check needs a cluster, and the run has none")
		}
		return s, nil
	}
	s.cluster = &fleetv1.WorkloadCluster{}
	if err := get(ctx, hub, run.Namespace, "WorkloadCluster", run.Spec.WorkloadCluster, s.cluster); err != nil {
		return s, err
	}
	if run.Spec.Cluster != nil && run.Spec.Cluster.UID != s.cluster.Spec.Cluster.UID {
		return s, errors.New("the cluster was replaced by another one of the same name")
	}
	return s, nil
}

func get(ctx context.Context, hub client.Reader, namespace, kind, name string, into client.Object) error {
	err := hub.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, into)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("%s %s does not exist in namespace %s", kind, name, namespace)
	}
	return err
}

func (s subject) path() string {
	if s.cluster == nil {
		return ""
	}
	return s.cluster.Path()
}

// variable returns the value of a placeholder. An empty one would match the series that lack a label.
func (s subject) variable(name string) (string, error) {
	wc := cmp.Or(s.cluster, &fleetv1.WorkloadCluster{})
	value, known := map[string]string{
		"cluster.name": wc.Spec.Cluster.Name, "cluster.namespace": wc.Spec.Cluster.Namespace, "managementCluster": wc.Spec.ManagementCluster,
		"wave": s.run.Spec.Wave, "version": s.run.Spec.To,
	}[name]
	if label, is := strings.CutPrefix(name, "cluster.labels."); is {
		value, known = wc.Labels[label], true
	}
	switch {
	case !known:
		return "", fmt.Errorf("${%s} must be one of ${cluster.name}, ${cluster.namespace}, ${cluster.labels.KEY}, ${managementCluster}, ${wave} and ${version}", name)
	case value == "":
		return "", fmt.Errorf("${%s} has no value in this run", name)
	}
	return value, nil
}

// edited reports whether the Check has other content than the revision of the run. The Rollout then requests a new run.
func (s subject) edited(ro *fleetv1.Rollout) bool {
	if ro == nil || s.run.Status.Job != nil || s.run.Spec.At == fleetv1.Finally {
		return false
	}
	r := ro.Status.CheckHistory.Revision(s.run.Spec.Check)
	return r.Number != s.run.Spec.Revision || r.Hash != plan.ContentHash(s.spec)
}
