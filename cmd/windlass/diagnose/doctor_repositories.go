// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// maxRefusals limits the findings for the clusters of one repository, which often have the same cause.
const maxRefusals = 10

type fetchedRepository struct {
	*fleetv1.ClusterRepository
	content  findings.RepositoryContent
	scanner  commit.Scanner
	warnings *findings.WarningsByText
}

// FetchRepositories adds the content of the ClusterRepositories to the result of Collect.
func (s *Seen) FetchRepositories(ctx context.Context, hub client.Reader, open func(url, branch string) git.Branch) {
	if s.Fleet == nil {
		return
	}
	reader := findings.RepositoryReader{Hub: hub, Stored: s.Fleet.Repositories, Open: open}
	for _, repo := range reader.Stored {
		content := findings.RepositoryContent{Refused: repo.Spec.WhyUnknown()}
		if content.Refused == "" {
			content = reader.Fetch(ctx, repo)
		}
		s.fetched = append(s.fetched, fetchedRepository{ClusterRepository: repo, content: content})
	}
}

// repositories checks the access to each repository, and the files of its clusters.
func (d *Diagnosis) repositories(in *hubstate.State, all []fetchedRepository, hubFlags string) {
	declared, scanners := map[string]map[string]model.Declaration{}, map[string]commit.Scanner{}
	for _, r := range all {
		clusters, name := findings.InNamespace(in.WorkloadClusters, r.Namespace), "ClusterRepository "+in.Qualify(r.Namespace, r.Name)
		if declared[r.Namespace] == nil {
			declared[r.Namespace] = model.Declarations(findings.InNamespace(in.Repositories, r.Namespace), clusters)
			scanners[r.Namespace] = commit.NewScanner(clusters, findings.InNamespace(in.Catalogs, r.Namespace)).WithDeclarations(declared[r.Namespace])
		}
		r.scanner, r.warnings = scanners[r.Namespace], &findings.WarningsByText{}
		if !findings.MatchesAny(r.ClusterRepository, clusters) {
			d.Warnings = append(d.Warnings, name+" declares no cluster: spec.clusters matches the labels of no WorkloadCluster in its namespace")
		}
		if r.Spec.PushBranch != "" && r.Spec.OnSyncTimeout == fleetv1.OnSyncTimeoutRevert {
			d.Warnings = append(d.Warnings, name+" has onSyncTimeout: Revert, which has no effect with pushBranch: the hub never reverts a merge")
		}
		d.Warnings = append(d.Warnings, findings.Unreviewed(name, r.ClusterRepository)...)
		problems, total := r.problems(in, clusters, declared[r.Namespace])
		switch {
		case r.content.Refused != "":
			d.ToDo = append(d.ToDo, r.finding(name+": "+r.content.Refused, "its Secret or its spec", hubFlags))
		case r.content.Unread != "":
			d.NotLookedAt = append(d.NotLookedAt, "the access to "+name+", and its markers: "+r.content.Unread+
				"; the plan command can check a local clone with --checkout")
		case total == 0:
			d.fine("%s can be fetched", name)
		default:
			d.fine("%s can be fetched, and has valid markers for %d of %s", name, total-len(problems), term.Plural(total, "cluster"))
		}
		d.Warnings = append(d.Warnings, shorten(r.warnings.Lines(), "warnings are about the clusters of "+name)...)
		for _, problem := range shorten(problems, "clusters have a problem") {
			d.ToDo = append(d.ToDo, r.finding(name+": "+problem, "that", hubFlags))
		}
	}
	d.NotLookedAt = append(d.NotLookedAt, uncheckedPushes(all)...)
}

// uncheckedPushes returns what only a real push can show.
func uncheckedPushes(all []fetchedRepository) (lines []string) {
	if slices.ContainsFunc(all, func(r fetchedRepository) bool { return r.Spec.PushBranch == "" }) {
		lines = append(lines, "whether Git accepts the hub's commits: requests from this machine do not detect branch protection or a "+
			"firewall in front of the hub. If the branch requires pull requests, set pushBranch (docs/platforms/pull-requests.md)")
	}
	if slices.ContainsFunc(all, func(r fetchedRepository) bool { return r.Spec.PushBranch != "" }) {
		lines = append(lines, "whether the hub can create and delete branches below pushBranch, and whether your CI opens their pull requests: "+
			"requests from this machine do not detect rules for those branches, or a firewall in front of the hub")
	}
	return lines
}

func shorten(lines []string, rest string) []string {
	if more := len(lines) - maxRefusals; more > 1 {
		return append(lines[:maxRefusals], fmt.Sprintf("%d more %s; the plan of their policy lists them", more, rest))
	}
	return lines
}

func (r fetchedRepository) finding(message, cause, hubFlags string) Finding {
	return finding(advice.Item{What: message, Steps: []advice.Step{{
		When: "Fix " + cause + ", then check again:", Verb: "doctor", Namespace: r.Namespace,
	}}}, hubFlags)
}

// problems returns why the hub would refuse clusters of the repository, and the number of all its clusters.
func (r fetchedRepository) problems(in *hubstate.State, clusters []*fleetv1.WorkloadCluster, declared map[string]model.Declaration) (all []string, total int) {
	for _, wc := range clusters {
		if at := declared[wc.Name]; at.Repository != nil && at.Repository.Name == r.Name {
			total++
			if err := r.check(in, wc, at); err != nil {
				all = append(all, wc.Path()+": "+err.Error())
			}
		}
	}
	slices.Sort(all)
	return all, total
}

func (r fetchedRepository) check(in *hubstate.State, wc *fleetv1.WorkloadCluster, at model.Declaration) error {
	refusal, warning := model.ToolFindings(wc)
	if r.warnings.Add(wc.Path(), warning); at.Problem != "" || refusal != "" {
		return errors.New(cmp.Or(at.Problem, refusal))
	}
	if !r.content.HasFiles() {
		return nil
	}
	content, err := r.content.Scan(r.scanner, wc, at.Path)
	if err != nil {
		return err
	}
	r.warnings.Add(wc.Path(), content.Doubts...)
	for _, line := range content.Unmarked {
		r.warnings.Add(wc.Path(), line.String())
	}
	return checkMarkers(in, wc, content.Markers)
}

func checkMarkers(in *hubstate.State, wc *fleetv1.WorkloadCluster, markers []commit.Marker) error {
	for _, p := range in.Policies {
		if model.Target(p.Spec.Target).Traits().WritesVersion && in.Selects(p, wc) {
			if err := upgrade.CheckValues(markers, p.Spec.Target.ClusterAPI); err != nil {
				return fmt.Errorf("with policy %s: %w", p.Name, err)
			}
		}
	}
	// During an upgrade, Git is ahead of the inventory, and the hub reports a commit that is not applied.
	committing := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Commit != nil && !cu.Status.Settled }
	if wc.Status.ControlPlane == nil || slices.ContainsFunc(in.UpgradesOf(wc.Namespace, wc.Path()), committing) {
		return nil
	}
	return upgrade.CheckVersions(markers, wc)
}
