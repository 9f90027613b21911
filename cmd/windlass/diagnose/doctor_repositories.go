// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"context"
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
	content findings.RepositoryContent
	scanner commit.Scanner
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
		clusters, name := in.In(r.Namespace).WorkloadClusters, "ClusterRepository "+in.Qualify(r.Namespace, r.Name)
		if declared[r.Namespace] == nil {
			declared[r.Namespace] = model.Declarations(in.In(r.Namespace).Repositories, clusters)
			scanners[r.Namespace] = commit.NewScanner(clusters, in.In(r.Namespace).Catalogs).WithDeclarations(declared[r.Namespace])
		}
		r.scanner = scanners[r.Namespace]
		found, total := r.findings(in, clusters, declared[r.Namespace])
		problems := found.With(findings.Refusal)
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
		d.Findings = append(d.Findings, found.Where(func(f findings.Finding) bool { return f.Severity != findings.Refusal })...)
		for _, problem := range shorten(slices.Sorted(slices.Values(problems.Lines()))) {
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

func shorten(lines []string) []string {
	if more := len(lines) - maxRefusals; more > 1 {
		return append(lines[:maxRefusals], fmt.Sprintf("%d more clusters have a problem; the plan of their policy lists them", more))
	}
	return lines
}

func (r fetchedRepository) finding(message, cause, hubFlags string) Finding {
	return finding(advice.Item{What: message, Steps: []advice.Step{{
		When: "Fix " + cause + ", then check again:", Verb: "doctor", Namespace: r.Namespace,
	}}}, hubFlags)
}

// findings returns those about the clusters of the repository, with at most one refusal for each, and the number of those clusters.
func (r fetchedRepository) findings(in *hubstate.State, clusters []*fleetv1.WorkloadCluster, declared map[string]model.Declaration) (all findings.List, total int) {
	for _, wc := range clusters {
		if at := declared[wc.Name]; at.Repository != nil && at.Repository.Name == r.Name {
			total++
			all = append(all, r.check(in, wc, at)...)
		}
	}
	return all, total
}

func (r fetchedRepository) check(in *hubstate.State, wc *fleetv1.WorkloadCluster, at model.Declaration) findings.List {
	if at.Problem != "" {
		return findings.Of(findings.CommitRefused, wc.Path(), at.Problem)
	}
	found := findings.OfTool(wc, nil)
	if len(found.With(findings.Refusal)) > 0 || !r.content.HasFiles() {
		return found
	}
	content, err := r.content.Scan(r.scanner, wc, at.Path)
	if err == nil {
		found = append(found, findings.Of(findings.DoubtfulMarkers, wc.Path(), content.Doubts...)...)
		for _, line := range content.Unmarked {
			found = append(found, findings.Of(findings.DoubtfulMarkers, wc.Path(), line.String())...)
		}
		err = checkMarkers(in, wc, content.Markers)
	}
	if err != nil {
		found = append(found, findings.Of(findings.CommitRefused, wc.Path(), err.Error())...)
	}
	return found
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
