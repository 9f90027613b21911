// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"

	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// manifestHint says how to update the file of the declarer.
func (p *explanationPage) manifestHint() {
	if len(p.summary.File) == 0 {
		return
	}
	p.printf("")
	p.printf("Before you apply the file that created it again, give it the present values:")
	flag := " --manifest=…"
	if adoption[cmp.Or(p.summary.DeclaredBy, &fleetv1.Declarer{}).Tool] != "" { // Its file is no plain manifest.
		flag = " --all"
	}
	p.b.WriteString(term.Command("  ", term.ForHub(p.program+" explain", p.HubFlags)+" "+p.Path+" -n "+p.Namespace+flag))
}

// originalFile prints the lines that the file of the declarer needs.
func (p *explanationPage) originalFile(c Explanation, program string) {
	d, edits := cmp.Or(c.summary.DeclaredBy, &fleetv1.Declarer{}), c.summary.File
	if len(edits) == 0 {
		return
	}
	p.printf("")
	upgrading := c.object.Status.ClaimedBy != ""
	if upgrading {
		p.printf("The upgrade is still changing these values. When it has ended, put them into the file that created the cluster:")
	} else {
		p.printf("The file that created it needs these values, which replace no machine:")
	}
	renames := false
	for _, edit := range edits {
		fmt.Fprintf(&p.b, "  # %s %s\n", edit.Kind, term.Line(edit.Name))
		for _, f := range edit.Fields {
			fmt.Fprintf(&p.b, "  %s: %s\n", f.Field, yamlValue(f))
			renames = renames || f.Field == "metadata.name"
		}
	}
	if renames {
		p.printf("Keep the renamed templates in the file, since the hub deletes its old copies. If other clusters use one, rename a duplicate.%s",
			adoption[d.Tool])
	}
	if !upgrading && adoption[d.Tool] == "" {
		p.printf("To print a plain manifest with these values, run:")
		p.b.WriteString(term.Command("  ", term.ForHub(program+" explain", c.HubFlags)+" "+c.Path+" -n "+c.Namespace+" --manifest=…"))
	}
}

// Manifest returns a plain manifest with the present values of the cluster, and warnings about the objects that it lacks.
func (c Explanation) Manifest(content string) (updated string, warnings []string, err error) {
	switch {
	case c.object.Status.ClaimedBy != "":
		return "", nil, fmt.Errorf("%s is being upgraded, so its values are still changing; run this command again when that has ended", c.Path)
	case !c.reachable:
		return "", nil, fmt.Errorf("%s is unreachable, so its values may be out of date", c.Path)
	case len(c.summary.File) == 0:
		return "", nil, fmt.Errorf("the hub has no values for %s: it commits them to Git, does not write them, or they were reverted; "+
			"omit --manifest for details", c.Path)
	}
	return checkout.UpdateManifest(content, c.object, c.summary.File)
}

// adoption says how a tool takes over a machine template that exists already.
var adoption = map[string]string{
	"Helm":      " Run helm upgrade with --take-ownership.",
	"Terraform": " Import them into the state before you apply.",
}

// yamlValue quotes a string that YAML would read as something else.
func yamlValue(f advice.FileField) string {
	var parsed string
	switch data, err := yaml.YAMLToJSON([]byte(f.Value)); {
	case f.Value == "":
		return "…  # It may be a credential. Copy it from the management cluster."
	case f.Integer, err == nil && json.Unmarshal(data, &parsed) == nil && parsed == f.Value:
		return f.Value
	}
	return strconv.Quote(f.Value)
}

// ExplanationSummary is the output of explain as JSON or YAML.
type ExplanationSummary struct {
	// Cluster is <management cluster>/<namespace>/<name>, and Namespace that of its WorkloadCluster on the hub.
	Cluster    string            `json:"cluster"`
	Namespace  string            `json:"namespace"`
	DeclaredBy *fleetv1.Declarer `json:"declaredBy,omitempty"`
	// File has the values that the manifest, chart or code of that client needs.
	File     []advice.FileEdit `json:"file,omitempty"`
	Revert   *fleetv1.Revert   `json:"revert,omitempty"`
	Required []advice.Item     `json:"required,omitempty"`
	// Status is its row of windlass clusters.
	Status status.Row `json:"status"`
	// Next is absent if no policy has a release for the cluster.
	Next *NextUpgrade `json:"next,omitempty"`
}

// Summary returns who declares the cluster, what its file needs, and all its required actions.
func (c Explanation) Summary() ExplanationSummary { return c.summary }
