// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
)

// writeProviders writes the support matrix.
func writeProviders(file string) error {
	var table strings.Builder
	table.WriteString("| Provider | Kind | Version | Machine template | Verified by | Tested with |\n|---|---|---|---|---|---|\n")
	for _, p := range append(capi.Providers(), capi.ProviderOf("")) {
		form, template, evidence := "`v1.34.2"+p.Build.First+"`", "none", "`status.version`"
		switch {
		case p.ChoosesPatch:
			form += ", minor upgrades only"
		case p.Build.Optional:
			form += ", suffix optional"
		}
		if !p.Hosted {
			template, evidence = templateFields(p), "kubelets"
		}
		switch {
		case p.Name == "k0s":
			evidence += "; without any, [`status.version` or `/version`](#k0s)"
		case p.Kinds == nil:
			evidence += "; without any, `status.version`"
		}
		for _, c := range p.Conditions {
			evidence += ", `" + c.Type + "`"
		}
		kinds := cmp.Or(strings.Join(p.Kinds, ", "), "any other")
		fmt.Fprintf(&table, "| %s | %s | %s | %s | %s | %s |\n", cmp.Or(p.Name, "other"), kinds, form, template, evidence, cmp.Or(p.Tested, "model only"))
	}
	return writeSection(file, "matrix", "providers", table.String())
}

// templateFields names the fields in which the hub looks for a provider's machine template.
func templateFields(p capi.Provider) string {
	if slices.Equal(p.Templates[0], capi.ProviderOf("").Templates[0]) {
		return "standard"
	}
	return "`" + strings.Join(p.Templates[0], ".") + "`, or standard"
}
