// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/live"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

// shorter replaces a duration in the spec of a drafted policy.
type shorter struct{ field, value string }

// limits returns the maximum number of concurrent upgrades in each wave of a draft for a small fleet.
func limits() map[string]int { return map[string]int{plan.CanaryWave: 1, "rest": 2} }

// startHub starts the hub, and returns when it knows its clusters. From then on, the output of windlass watch goes to the log.
func (d *demo) startHub(ctx context.Context, clusters int) (err error) {
	if d.witness, err = d.fleet.Watch(ctx, fleet.Rules{Limits: limits()}); err != nil {
		return err
	}
	if err := d.fleet.StartHub(); err != nil {
		return err
	}
	known := func(ctx context.Context) (bool, error) {
		r, err := d.status(ctx)
		return r.Fleet.Healthy == clusters, err
	}
	if err := wait.PollUntilContextTimeout(ctx, poll, 2*time.Minute, true, known); err != nil {
		return fmt.Errorf("waiting for the hub to find %d healthy clusters: %w", clusters, err)
	}
	go func() {
		if err := live.Watch(ctx, d.fleet.Hub, live.Options{Out: d.log, Namespace: env.HubNamespace}); err != nil {
			printLine(d.log, "windlass watch failed: %v", err)
		}
	}()
	return d.openBoard(ctx)
}

// applyDraft drafts a policy and applies it, with a shorter minAge, soak and machine timeout.
func (d *demo) applyDraft(ctx context.Context, machineTimeout string) error {
	file := d.path + ".yaml"
	printLine(d.out, "\n$ windlass policy new --follow > %s", file)
	var draft bytes.Buffer
	if err := d.runWindlass(ctx, &draft, d.log, "policy", "new", "--follow"); err != nil {
		return err
	}
	if err := os.WriteFile(file, draft.Bytes(), 0o600); err != nil {
		return err
	}
	edits := []shorter{{"target.follow.minAge", "5s"}, {"canaries.soakDuration", "10s"}, {"upgrade.machine.timeout", machineTimeout}}
	var changes []string
	for document := range strings.SplitSeq(draft.String(), "---\n") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
			return err
		}
		changed, err := adapt(o, edits)
		if err != nil {
			return err
		}
		changes = append(changes, changed...)
		if err := client.WithFieldValidation(d.fleet.Hub, metav1.FieldValidationStrict).Create(ctx, o); err != nil {
			return err
		}
	}
	if err := d.describePolicy(ctx); err != nil {
		return err
	}
	d.printf("The demo applies it with a catalog that reads nothing from the internet, and with shorter times:")
	printLine(d.out, "  %s", strings.Join(changes, "\n  "))
	return nil
}

// adapt removes the addresses of a catalog, and shortens durations. It returns a description of each shortened one.
func adapt(o *unstructured.Unstructured, edits []shorter) (changes []string, err error) {
	if o.GetKind() == "VersionCatalog" {
		unstructured.RemoveNestedField(o.Object, "spec", "source")
		unstructured.RemoveNestedField(o.Object, "spec", "endOfLifeURL")
		return nil, unstructured.SetNestedField(o.Object, "720h", "spec", "keepValuesFor") // A catalog without a source needs it.
	}
	if o.GetKind() != "RolloutPolicy" {
		return nil, nil
	}
	for _, edit := range edits {
		path := strings.Split("spec."+edit.field, ".")
		drafted, _, _ := unstructured.NestedString(o.Object, path...)
		if err := unstructured.SetNestedField(o.Object, edit.value, path...); err != nil {
			return nil, err
		}
		changes = append(changes, fmt.Sprintf("%s: %s instead of %s", edit.field, edit.value, cmp.Or(drafted, "the default")))
	}
	return changes, nil
}

// describePolicy reads the catalog and the canary that the draft has chosen.
func (d *demo) describePolicy(ctx context.Context) error {
	var policies fleetv1.RolloutPolicyList
	if err := d.fleet.Hub.List(ctx, &policies); err != nil {
		return err
	}
	if len(policies.Items) != 1 || len(policies.Items[0].Spec.Canaries.Names) != 1 {
		return fmt.Errorf("%s.yaml must have one policy with one canary", d.path)
	}
	spec := policies.Items[0].Spec
	d.catalog = spec.Target.Catalog()
	d.canary = spec.Canaries.Names[0]
	d.printf("The draft installs each release of the catalog %q, first in the canary %s and then in the other clusters. "+
		"It has recovery: %s and rollback: %s. The command's warnings are in the log.", d.catalog, d.canary, spec.Recovery, spec.Rollback)
	return nil
}
