// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// PrintInventory writes an inventory as a table, or as the List that plan and simulate read.
func PrintInventory(out io.Writer, output string, objects *model.Snapshot) error {
	list := struct {
		APIVersion string          `json:"apiVersion"`
		Kind       string          `json:"kind"`
		Items      []client.Object `json:"items"`
	}{APIVersion: "v1", Kind: "List", Items: input.AppendObjects(input.AppendObjects(nil, objects.ManagementClusters), objects.WorkloadClusters)}
	return term.Print(out, output, list, func(out io.Writer) error {
		_, err := io.WriteString(out, inventoryTable(objects))
		return err
	})
}

func inventoryTable(objects *model.Snapshot) string {
	var rows []term.Row
	var details strings.Builder
	machines, hosts := 0, model.NewHosts(model.ByName(objects.ManagementClusters))
	for _, wc := range objects.WorkloadClusters {
		method, why := upgradeMethod(wc)
		health, cause := healthOf(wc)
		machines += int(wc.Status.Machines)
		rows = append(rows, term.Row{Cells: []string{wc.Path(), distribution(wc), term.Line(cmp.Or(wc.Status.Kubelets, "unknown")), health, method}})
		role := hosts.Role(wc)
		if role != "" {
			role = "it runs " + term.Line(role) + ", and is upgraded apart from the clusters that it manages"
		}
		for _, detail := range []string{cause, why, role} {
			if detail != "" {
				details.WriteString(term.Wrap(term.DefaultWidth, "  ", "    ", wc.Path()+": "+detail))
			}
		}
	}
	for _, mc := range objects.ManagementClusters {
		details.WriteString("  " + mc.Name + ": Cluster API " + cmp.Or(mc.Status.ClusterAPIRelease, "of an unknown release") + "\n")
		for _, r := range mc.Status.ClusterAPIReleases {
			details.WriteString("    " + term.Line(r.Object) + " has " + r.Release + "\n")
		}
	}
	page := term.Table("", "CLUSTER DISTRIBUTION VERSION HEALTH UPGRADE", rows) + findings.ImageSources(objects.WorkloadClusters...) + declarerTable(objects.WorkloadClusters)
	if details.Len() > 0 {
		page += "\nDETAILS\n" + details.String()
	}
	return page + fmt.Sprintf("\n%s with %s in %s.\n", text.Count(len(objects.WorkloadClusters), "cluster"), text.Count(machines, "machine"),
		text.Count(len(objects.ManagementClusters), "management cluster"))
}

// upgradeMethod returns how a policy with default settings can upgrade a cluster, or why it cannot.
func upgradeMethod(wc *fleetv1.WorkloadCluster) (method, why string) {
	s, replacement := &wc.Status, "replacement"
	if s.ControlPlane != nil && capi.ProviderOf(s.ControlPlane.Kind).ChoosesPatch {
		replacement += " (minor only)"
	}
	switch {
	case s.Unsupported != "":
		return "unsupported", s.Unsupported
	case s.NotInPlace != "" || s.ClusterClass != "":
		return replacement, ""
	case s.ControlPlane != nil && s.ControlPlane.Replicas < 3 && !s.SingleControlPlaneAllowed:
		return replacement, "its control plane has fewer than 3 machines, so an in-place upgrade needs the annotation " +
			fleetv1.AllowSingleControlPlaneAnnotation + "=true on its Cluster"
	}
	return "in place, replacement", ""
}

func healthOf(wc *fleetv1.WorkloadCluster) (health, cause string) {
	if paused := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.PausedCondition); paused != nil && paused.Status == metav1.ConditionTrue {
		return "paused", paused.Message
	}
	switch c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition); {
	case c == nil || wc.Status.Unsupported != "": // the hub cannot read all of its machines
		return "unknown", ""
	case c.Status == metav1.ConditionTrue:
		return "healthy", ""
	case c.Status == metav1.ConditionFalse:
		return "unhealthy", c.Message
	default:
		return "unknown", c.Message
	}
}

// distribution is named after the kind of the control plane.
func distribution(wc *fleetv1.WorkloadCluster) string {
	if wc.Status.ControlPlane == nil {
		return "unknown"
	}
	return term.Line(capi.ProviderOf(wc.Status.ControlPlane.Kind).Name)
}

// declarerTable lists the clusters that have a declarer. It is empty if there is none.
func declarerTable(clusters []*fleetv1.WorkloadCluster) string {
	var rows []term.Row
	for _, wc := range clusters {
		d := wc.Status.DeclaredBy
		if d == nil {
			continue
		}
		applies := "on command"
		switch {
		case d.IgnoresVersion:
			applies = "ignores the version"
		case d.Continuous:
			applies = "continuously"
		case d.Tool == "":
			applies = "unknown"
		}
		rows = append(rows, term.Row{Cells: []string{wc.Path(), term.Line(cmp.Or(d.Tool, "unknown")), term.Line(d.Name), applies}})
	}
	if len(rows) == 0 {
		return ""
	}
	return "\nVERSION DECLARED BY\n" + term.Table("  ", "CLUSTER TOOL CLIENT APPLIES", rows)
}
