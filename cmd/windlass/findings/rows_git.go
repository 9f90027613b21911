// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// This file has the rows about ClusterRepositories, and about the GitOps tools of their clusters.

const (
	toolSettings Rule = "ToolSettings"
	toolNotRead  Rule = "ToolNotRead"
)

// OfTool returns the findings about the GitOps tool of a cluster that a ClusterRepository declares.
func OfTool(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) List {
	s, path := ptr.Deref(wc.Status.GitOps, fleetv1.GitOpsStatus{}), wc.Path()
	unread := whyUnread(wc, s, mc != nil && input.IsOffline(mc))
	if unread != "" && !strings.HasPrefix(s.Object, "Helm release") { // That has no object to read, but its templates were checked.
		return Of(toolNotRead, path, unread)
	}
	return slices.Concat(Of(ToolRefused, path, s.Refusal), Of(toolSettings, path, s.Warning), Of(toolNotRead, path, unread))
}

// whyUnread names what a user has to check in place of the hub. It is empty if the hub has read the tool, or if its settings do no harm.
func whyUnread(wc *fleetv1.WorkloadCluster, s fleetv1.GitOpsStatus, withoutHub bool) string {
	const checkSync = "; check that it syncs the branch automatically (docs/platforms/gitops.md#argo-cd)"
	isApplication := strings.HasPrefix(s.Object, "Application")
	byArgo := isApplication || strings.HasPrefix(wc.Status.GitOpsManager, "argocd") || ptr.Deref(wc.Status.DeclaredBy, fleetv1.Declarer{}).Tool == "Argo CD"
	byHelm := strings.HasPrefix(s.Object, "Helm") || wc.Status.GitOpsManager == "helm-controller" || wc.Labels["app.kubernetes.io/managed-by"] == "Helm"
	switch {
	case s.Read:
	case byArgo && s.ForbiddenKind != "":
		return "Argo CD applies it, but the hub is forbidden to read its Application" + checkSync
	case isApplication && withoutHub, byArgo && s.URL != "":
		return "the settings of its Application are not checked, which the hub does once it has the ClusterRepository" + checkSync
	case byArgo: // It only renders charts.
		return "Argo CD applies it, but the hub has not found its Application" + checkSync
	case byHelm:
		check := "check that it neither waits nor rolls back"
		if wc.Status.ClusterClass != "" {
			check += ", and that it uses server-side apply"
		}
		return "the hub has not read the settings with which Helm applies it. A rollback would downgrade the control plane; " +
			check + " (docs/platforms/gitops.md#helm-must-not-wait)"
	}
	return ""
}

// Committed is what the files of a cluster show about its commits.
type Committed struct {
	Edits             []commit.Edit
	Rendered, Refused bool
}

// settlesKubelets reports whether the commits settle the doubt about a fixed image or script. The rendering has a warning of its own for
// a script that keeps its version.
func (c Committed) settlesKubelets(wc *fleetv1.WorkloadCluster) bool {
	stays := func(group fleetv1.OwnerStatus) bool {
		switch source := group.KubeletSource; {
		case !nodeimage.IsFixed(source):
			return false
		case source.Type == fleetv1.KubeletScript:
			return !c.Rendered
		default:
			return !slices.ContainsFunc(c.Edits, func(e commit.Edit) bool { return source.Image() != "" && strings.Contains(e.Value, source.Image()) })
		}
	}
	if c.Refused {
		return true
	}
	return len(c.Edits) > 0 && !slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), stays)
}

// eachRepository asks for a message that continues the name of a ClusterRepository, and may be empty.
func eachRepository(find func(*Input, *fleetv1.ClusterRepository) string) func(*Input) List {
	return each(func(in *Input) []*fleetv1.ClusterRepository { return in.Repositories }, func(in *Input, repo *fleetv1.ClusterRepository) List {
		name, problem := in.name("ClusterRepository", repo), find(in, repo)
		if problem == "" {
			return nil
		}
		return about(name, name+" "+problem)
	})
}

func unreviewedPush(_ *Input, repo *fleetv1.ClusterRepository) string {
	if repo.Spec.ReviewTimeout == nil || repo.Spec.PushBranch != "" {
		return ""
	}
	return "has reviewTimeout, but no pushBranch, so the hub pushes to " + repo.Spec.Branch + " without a review; set pushBranch, for example to windlass"
}

func revertOfMerge(_ *Input, repo *fleetv1.ClusterRepository) string {
	if repo.Spec.PushBranch == "" || repo.Spec.OnSyncTimeout != fleetv1.OnSyncTimeoutRevert {
		return ""
	}
	return "has onSyncTimeout: Revert, which has no effect with pushBranch: the hub never reverts a merge"
}

func unusedRepository(in *Input, repo *fleetv1.ClusterRepository) string {
	if MatchesAny(repo, in.In(repo.Namespace).WorkloadClusters) {
		return ""
	}
	return "declares no cluster: spec.clusters matches the labels of no WorkloadCluster in its namespace"
}

// Findings returns why the files of a cluster could not be read.
func (c RepositoryContent) Findings(repo *fleetv1.ClusterRepository, wc *fleetv1.WorkloadCluster) List {
	if c.Refused != "" {
		return Of(RepositoryRefused, wc.Path(), c.Refused)
	}
	return Of(FilesNotRead, wc.Path(), "its files are not checked: "+c.Unread+". To see the changes, clone branch "+repo.Spec.Branch+
		" and add --checkout "+repo.Name+"=DIR")
}

// OfConnected returns what would keep the hub from committing the next patch of a cluster that is about to get a ClusterRepository.
func OfConnected(wc *fleetv1.WorkloadCluster) List {
	all := OfTool(wc, nil)
	u := model.UpgradeOf(wc, nil, nil, time.Time{})
	u.Target = next.Patch(next.ClusterVersion(wc))
	u.InPlace = false
	u.Declared = true
	for _, o := range u.Findings() {
		if obstacleCommands[Rule(o.Rule)]&Connect != 0 {
			all = append(all, ofObstacle(wc, o))
		}
	}
	return all
}
