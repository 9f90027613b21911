// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
)

// templateName matches the kind or the resource of a template in any case, with an optional group.
var templateName = regexp.MustCompile(`(?i)^[a-z0-9]+templates?([.][-a-z0-9]+)*$`)

// templateResource returns the resource for a templateName. Cluster API requires that a CRD is named after the plural of its kind.
func templateResource(name string) schema.GroupResource {
	kind, group, _ := strings.Cut(strings.ToLower(name), ".")
	return schema.GroupResource{Group: cmp.Or(group, capi.InfrastructureGroup), Resource: strings.TrimSuffix(kind, "s") + "s"}
}

// providerKinds returns the machine templates of the known providers.
func providerKinds() (kinds []string) {
	for _, provider := range capi.Infrastructures() {
		if isMachineTemplate(provider.Kind) {
			kinds = append(kinds, provider.Kind)
		}
	}
	return kinds
}

// resolveKinds converts the values of --copy-templates to the form of spec.copyTemplates. It leaves invalid ones to checkWritable.
func (p *Registrar) resolveKinds(given, registered []string) ([]string, error) {
	kinds := slices.Clone(given)
	for i, name := range given {
		name = strings.TrimSpace(name)
		if !templateName.MatchString(name) || otherTemplateKind.MatchString(name) {
			continue
		}
		kind, err := p.resolveKind(name, append(providerKinds(), registered...))
		if err != nil {
			return nil, fmt.Errorf("--copy-templates %q: %w", name, err)
		}
		kinds[i] = kind
	}
	return kinds, nil
}

// resolveKind prefers the spelling of the management cluster. A known kind need not be served, since its provider may be installed later.
func (p *Registrar) resolveKind(name string, known []string) (string, error) {
	resource := templateResource(name)
	i := slices.IndexFunc(known, func(kind string) bool { return templateResource(kind) == resource })
	if p.Member == nil {
		if i >= 0 {
			return known[i], nil
		}
		return capi.TemplateKind(capi.Ref{Group: resource.Group, Kind: schema.ParseGroupKind(name).Kind}), nil
	}
	served, err := p.Member.RESTMapper().KindFor(resource.WithVersion(""))
	switch {
	case err == nil:
		return capi.TemplateKind(capi.Ref{Group: served.Group, Kind: served.Kind}), nil
	case !meta.IsNoMatchError(err):
		return "", fmt.Errorf("discovering it in the management cluster: %w", err)
	case i < 0:
		return "", fmt.Errorf("the management cluster has no such kind in the API group %s; %s", resource.Group, p.Member.suggestKinds())
	}
	p.printf("Warning: the management cluster has no %s in the API group %s; %s.", schema.ParseGroupKind(known[i]).Kind, resource.Group,
		p.Member.suggestKinds())
	return known[i], nil
}

// suggestKinds names the machine templates of known providers that the management cluster serves.
func (m Member) suggestKinds() string {
	served := slices.DeleteFunc(providerKinds(), func(kind string) bool {
		_, err := m.RESTMapper().KindFor(templateResource(kind).WithVersion(""))
		return err != nil
	})
	if len(served) == 0 {
		return "kubectl api-resources lists its kinds, which you can specify as Kind.group"
	}
	return "its machine templates include " + strings.Join(served, ", ")
}
