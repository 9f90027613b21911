// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	utilversion "k8s.io/apimachinery/pkg/util/version"
)

var digits = regexp.MustCompile(`\d+`)

// CompareVersions orders versions, and builds such as +rke2r9 and +rke2r10 by their numbers. A version without a build equals all
// its builds. It shares no code with Windlass.
func CompareVersions(a, b string) int {
	x, y := utilversion.MustParseSemantic(a), utilversion.MustParseSemantic(b)
	switch {
	case x.LessThan(y):
		return -1
	case y.LessThan(x):
		return 1
	case x.BuildMetadata() == "", y.BuildMetadata() == "":
		return 0
	}
	return slices.CompareFunc(digits.FindAllString(x.BuildMetadata(), -1), digits.FindAllString(y.BuildMetadata(), -1), func(m, n string) int {
		i, _ := strconv.Atoi(m)
		j, _ := strconv.Atoi(n)
		return cmp.Compare(i, j)
	})
}

// MinorsAhead is the number of minor versions by which a is newer than b.
func MinorsAhead(a, b string) int {
	return int(utilversion.MustParseSemantic(a).Minor()) - int(utilversion.MustParseSemantic(b).Minor())
}

// breaksVersions compares a new version in a spec with the nodes that get it.
func (w judgedWrite) breaksVersions() string {
	c, to := w.was, specVersion(w.after)
	switch {
	case to == specVersion(w.before), to == "":
		return ""
	case w.after.GetKind() == "Cluster":
		return cmp.Or(c.downgrades(c.nodes(), to), c.breaksSkew(c.name+"-cp", to))
	case w.returnsWorkers():
		return c.breaksSkew(w.after.GetName(), to)
	}
	return cmp.Or(c.downgrades(c.nodesOf(w.after.GetName()), to), c.breaksSkew(w.after.GetName(), to))
}

func (c clusterView) refreshBreaksVersions(node, to string) string {
	return cmp.Or(c.downgrades([]string{node}, to), c.breaksSkew(groupOf(node), to))
}

func (c clusterView) downgrades(nodes []string, to string) string {
	for _, node := range nodes {
		kubelet := c.env.NodeState(node).Kubelet
		if m := c.machine(node); m != nil && m.GetKind() == instanceKind && c.isControlPlane(groupOf(node)) && kubelet != "" {
			kubelet = c.kubelets(c.nodesOf(groupOf(node)))[0] // a hosted control plane reports only its lowest version
		}
		if kubelet != "" && CompareVersions(to, kubelet) < 0 {
			return fmt.Sprintf("it downgrades %s from %s to %s", node, kubelet, to)
		}
	}
	return ""
}

// breaksSkew compares the next version of a node group with the oldest node of the control plane and with the oldest worker.
func (c clusterView) breaksSkew(groupName, to string) string {
	controlPlane := c.kubelets(c.nodesOf(c.name + "-cp"))
	workers := c.kubelets(slices.DeleteFunc(c.nodes(), func(node string) bool { return c.isControlPlane(groupOf(node)) }))
	switch {
	case len(controlPlane) == 0:
	case !c.isControlPlane(groupName) && MinorsAhead(to, controlPlane[0]) > 0:
		return fmt.Sprintf("workers get %s while the control plane runs %s", to, controlPlane[0])
	case !c.isControlPlane(groupName):
	case MinorsAhead(to, controlPlane[0]) > 1:
		return fmt.Sprintf("the control plane skips a minor version from %s to %s", controlPlane[0], to)
	case len(workers) > 0 && MinorsAhead(to, workers[0]) > 3:
		return fmt.Sprintf("the control plane gets %s while a worker runs %s", to, workers[0])
	}
	return ""
}
