// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

// shorter replaces a duration in the spec of a drafted policy.
type shorter struct{ field, value string }

// applyDraft drafts a policy and applies it, with a shorter soak and machine timeout.
func (d *demo) applyDraft(ctx context.Context, machineTimeout string) error {
	printLine(d.out, "")
	if err := d.command(ctx, d.log, "windlass policy new --follow > "+sandbox.PolicyFile); err != nil {
		return err
	}
	draft, err := os.ReadFile(filepath.Join(d.dir, sandbox.PolicyFile))
	if err != nil {
		return err
	}
	edits := []shorter{{"canaries.soakDuration", "10s"}, {"upgrade.machine.timeout", machineTimeout}}
	var changes []string
	for document := range strings.SplitSeq(string(draft), "---\n") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
			return err
		}
		changed, err := adapt(o, edits)
		if err != nil {
			return err
		}
		changes = append(changes, changed...)
		if err := client.WithFieldValidation(d.sandbox.Hub, metav1.FieldValidationStrict).Create(ctx, o); err != nil {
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
		return nil, nil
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
	if err := d.sandbox.Hub.List(ctx, &policies); err != nil {
		return err
	}
	if len(policies.Items) != 1 || len(policies.Items[0].Spec.Canaries.Names) != 1 {
		return fmt.Errorf("the draft in %s must have one policy with one canary", d.dir)
	}
	spec := policies.Items[0].Spec
	d.catalog = spec.Target.Catalog()
	d.canary = spec.Canaries.Names[0]
	d.printf("The draft installs each release of the catalog %q, first in the canary %s and then in the other clusters. "+
		"The command's warnings are in the log.", d.catalog, d.canary)
	return nil
}
