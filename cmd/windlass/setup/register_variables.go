// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// writesPolicy is the admission policy in config/member/writes.yaml, and the others are its first two variables.
	writesPolicy, registeredList, webhookList = "windlass-member-writes", "registered", "webhookFields"
	// maxVariables and maxVariableLength are the limits of spec.variables.
	maxVariables, maxVariableLength = 16, 128
)

var variableField = regexp.MustCompile(`^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,6}$`)

func (r Registration) replacesMachines() bool {
	return r.Spec.ClusterAPI && r.Spec.Access == fleetv1.AccessUpgrade
}

// givenOr returns the given list, or else the current one.
func givenOr(given, current []string) []string {
	if given == nil {
		return current
	}
	return slices.Compact(slices.Sorted(slices.Values(given)))
}

var webhookField = regexp.MustCompile(`^(label|annotation|variable):[-A-Za-z0-9_./]+$`)

// checkWritable validates the lists of what the hub may change besides versions.
func (s Settings) checkWritable(r Registration) error {
	matches := func(form *regexp.Regexp) func(string) bool {
		return func(field string) bool { return form.MatchString(field) && len(field) <= maxVariableLength }
	}
	length := fmt.Sprintf("in at most %d characters, for example ", maxVariableLength)
	for _, list := range []struct {
		flag, noun, form string
		given, all       []string
		limit            int
		isValid          func(string) bool
	}{
		{
			"--variables", "names", "the name of a variable, followed by up to six keys inside it, " + length + "amiID or node.image.name",
			s.Variables, r.Spec.Variables, maxVariables, matches(variableField),
		},
		{
			"--webhook-fields", "fields", "label:KEY, annotation:KEY or variable:NAME " + length + "label:example.com/release",
			s.WebhookFields, r.Spec.WebhookFields, maxVariables, matches(webhookField),
		},
		{
			"--copy-templates", "kinds", "the kind of a machine template, as Kind or Kind.group, for example VSphereMachineTemplate",
			s.CopyTemplates, r.Spec.CopyTemplates, maxCopiedKinds, isMachineTemplate,
		},
	} {
		switch i := slices.IndexFunc(list.all, func(entry string) bool { return !list.isValid(entry) }); {
		case i >= 0:
			return fmt.Errorf("%s %q must be %s", list.flag, list.all[i], list.form)
		case len(list.all) > list.limit:
			return fmt.Errorf("%s has %d %s; specify at most %d", list.flag, len(list.all), list.noun, list.limit)
		case len(list.given) > 0 && !r.replacesMachines():
			return errors.New(list.flag + " requires --cluster-api and --access Upgrade")
		}
	}
	return nil
}

// allowVariables writes the variables and the fields of webhooks into the admission policy. It runs after personalize, which could rename them.
func (r Registration) allowVariables(o *unstructured.Unstructured) error {
	if len(r.Spec.Variables)+len(r.Spec.WebhookFields) == 0 || objectKey(o) != "ValidatingAdmissionPolicy "+writesPolicy+r.Identity.Suffix {
		return nil
	}
	return edit(o, func(p *admissionv1.ValidatingAdmissionPolicy) {
		for i, fields := range [...][]string{r.Spec.Variables, r.Spec.WebhookFields} {
			list, _ := json.Marshal(append([]string{}, fields...)) //nolint:errchkjson // They are strings.
			p.Spec.Variables[i].Expression = string(list)          // also a list in CEL
		}
	})
}

// checkKeptVariables keeps a renewal from granting variables or fields that were added on the hub alone.
func (p *Registrar) checkKeptVariables(ctx context.Context, r Registration, o Options) error {
	variables, fields := without(r.Spec.Variables, o.Variables), without(r.Spec.WebhookFields, o.WebhookFields)
	if len(variables)+len(fields) == 0 || r.Spec.Access != fleetv1.AccessUpgrade || p.Member == nil {
		return nil
	}
	var installed admissionv1.ValidatingAdmissionPolicy
	switch err := p.Member.Get(ctx, client.ObjectKey{Name: writesPolicy + r.Identity.Suffix}, &installed); {
	case meta.IsNoMatchError(err), o.MemberOut != "" && apierrors.IsForbidden(err):
		return nil
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("reading the admission policy of the management cluster: %w", err)
	}
	if added := without(fields, allowedIn(&installed, webhookList)); len(added) > 0 {
		return fmt.Errorf("spec.webhookFields of %s has %s, which the admission policy of the management cluster does not allow; specify "+
			"all of them, for example --webhook-fields=%s", r.Name, strings.Join(added, ", "), strings.Join(fields, ","))
	}
	if added := without(variables, allowedIn(&installed, registeredList)); len(added) > 0 {
		return fmt.Errorf("spec.variables of %s has %s, which the admission policy of the management cluster does not allow; specify "+
			"all variables that the hub may change, for example --variables=%s", r.Name, strings.Join(added, ", "), strings.Join(r.Spec.Variables, ","))
	}
	return nil
}

// allowedIn returns a list of an admission policy; none if it is absent or is not JSON.
func allowedIn(p *admissionv1.ValidatingAdmissionPolicy, list string) (allowed []string) {
	for _, v := range p.Spec.Variables {
		if v.Name == list && json.Unmarshal([]byte(v.Expression), &allowed) == nil {
			return allowed
		}
	}
	return nil
}

func without(all, others []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(field string) bool { return slices.Contains(others, field) })
}
