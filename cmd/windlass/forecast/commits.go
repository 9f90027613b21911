// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// Repository has the commits of a plan to one ClusterRepository.
type Repository struct {
	Name   string `json:"name"`
	URL    string `json:"url,omitempty"`
	Branch string `json:"branch,omitempty"`
	// PushBranch is set if the commits are proposed on branches below it.
	PushBranch string `json:"pushBranch,omitempty"`
	// Head is the commit that was read from the server, or Checkout the local directory. Unread explains why neither is set.
	Head     string `json:"head,omitempty"`
	Checkout string `json:"checkout,omitempty"`
	Unread   string `json:"unread,omitempty"`
	// Commits are in plan order.
	Commits []Commit `json:"commits"`
}

// Commit is the change in Git for one cluster.
type Commit struct {
	Cluster string `json:"cluster"`
	// Path is its file or directory in the repository.
	Path  string `json:"path,omitempty"`
	Edits []Edit `json:"edits,omitempty"`
	// Started means that a running rollout is pushing the commit, or has pushed it as Hash.
	Started bool   `json:"started,omitempty"`
	Hash    string `json:"hash,omitempty"`
	// Reverted is an earlier commit that Git has lost. Edits are then those of the next attempt.
	Reverted string `json:"reverted,omitempty"`
	// Branch holds the proposal, once that is pushed. Hash is then absent until the merge.
	Branch string `json:"branch,omitempty"`
	// Reason and Message are set if the hub would refuse the cluster.
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	// Warnings are about its GitOps tool, about lines that the edits leave as they are, and about the rendered objects.
	Warnings []string `json:"warnings,omitempty"`
	// Rendered is the Kustomization, HelmRelease, Application or path with which the commit was rendered, if that has succeeded.
	Rendered string `json:"rendered,omitempty"`
	// Notes describe what is uncertain, or was not checked. Unlike Warnings, they never affect the exit code.
	Notes []string `json:"notes,omitempty"`
}

// Edit is the change of a marked value.
type Edit struct {
	File string `json:"file"`
	Line int    `json:"line"`
	From string `json:"from"`
	To   string `json:"to"`
}

// ReadRepository returns the content of a repository. An error ends the forecast.
type ReadRepository func(*fleetv1.ClusterRepository) (findings.RepositoryContent, error)

// addCommits adds the commits and their findings to the result of Simulate. Each step sees the commits of the earlier ones.
func (s *Series) addCommits(o *SeriesSummary, read ReadRepository) (map[string]findings.Committed, error) {
	c := committer{read: read, declared: model.Declarations(s.state.Repositories, s.state.WorkloadClusters), markers: map[string]markedFiles{}}
	c.committed = map[string]findings.Committed{}
	c.members = s.members
	c.branches = map[branch][]findings.DeclaredCluster{}
	for _, wc := range s.state.WorkloadClusters {
		if d := c.declared[wc.Name]; d.Repository != nil && d.Problem == "" {
			c.branches[branchOf(d.Repository)] = append(c.branches[branchOf(d.Repository)], findings.DeclaredCluster{Cluster: wc, Path: d.Path})
		}
	}
	if len(c.declared) > 0 {
		c.scanner = commit.NewScanner(s.state.WorkloadClusters, s.objects.Catalogs).WithDeclarations(c.declared)
	}
	for _, step := range o.Steps {
		clusters := model.ByName(step.Rollout.Hub.WorkloadClusters)
		for i, before := range step.Rollout.Fleet.Clusters {
			cu := step.Rollout.Hub.ClusterUpgrades[i]
			wc := clusters[cu.Spec.WorkloadCluster.Name]
			if wc == nil || !mayCommit(cu, before) {
				continue
			}
			found, err := c.add(step.Plan, cu, wc, step.Result.Clusters[i].Phase == policy.Succeeded)
			if err != nil {
				return nil, err
			}
			o.Findings = append(o.Findings, found...)
		}
	}
	return c.committed, nil
}

// mayCommit reports whether an upgrade has a commit, or has yet to give its cluster a version.
func mayCommit(cu *fleetv1.ClusterUpgrade, before policy.Cluster) bool {
	if isReverted(cu.Status.Commit) {
		return before.Phase != policy.Succeeded && !cu.Spec.Skip && cu.Spec.RolledBackBy == ""
	}
	pending := !before.Changed && (!before.Phase.Ended() || before.Phase == policy.Deferred)
	return cu.Status.Commit != nil || model.Traits(cu).WritesVersion && pending
}

// isReverted reports whether the hub or a user has undone a commit, which may be nil. It stays in the status until the next attempt.
func isReverted(c *fleetv1.CommitStatus) bool {
	return c != nil && (c.RevertHash() != "" || c.RevertedAt != nil)
}

// committer simulates the commits of a series. Its maps are keyed by the name of the WorkloadCluster.
type committer struct {
	read      ReadRepository
	scanner   commit.Scanner
	declared  map[string]model.Declaration
	markers   map[string]markedFiles
	committed map[string]findings.Committed
	members   map[string]*fleetv1.ManagementCluster
	branches  map[branch][]findings.DeclaredCluster
}

type branch struct{ url, name string }

func branchOf(r *fleetv1.ClusterRepository) branch { return branch{r.Spec.URL, r.Spec.Branch} }

// markedFiles are the markers of a cluster after the earlier steps, or the first refusal, which also stops the later steps.
type markedFiles struct {
	commit.Content

	// committed are the edits of the earlier steps.
	committed []commit.Edit
	err       error
}

func (c committer) add(plan *Preview, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, succeeds bool) (found findings.List, err error) {
	d := c.declared[wc.Name]
	var repo *Repository
	var content findings.RepositoryContent
	switch {
	case d.Repository != nil:
		if content, err = c.read(d.Repository); err != nil {
			return nil, err
		}
		repo = entryOf(plan, d.Repository.Name)
		repo.URL, repo.Branch = d.Repository.Spec.URL, d.Repository.Spec.Branch
		repo.PushBranch = d.Repository.Spec.PushBranch
		repo.Head, repo.Checkout, repo.Unread = content.Head, content.Checkout, content.Unread
	case cu.Spec.Repository != nil:
		repo = entryOf(plan, cu.Spec.Repository.Name)
	default:
		return nil, nil
	}
	predicted := Commit{Cluster: wc.Path(), Path: d.Path}
	if isReverted(cu.Status.Commit) { // A retry commits the target again.
		predicted.Reverted = cu.Status.Commit.Hash
		cu = cu.DeepCopy()
		cu.Status.Commit = nil
		cu.Status.Retries++
	}
	found = findings.OfTool(wc, c.members[wc.Spec.ManagementCluster])
	switch {
	case cu.Status.Commit != nil:
		predicted.Started, predicted.Hash = true, cu.Status.Commit.Hash
		predicted.Branch = findings.ProposalBranch(cu)
		found = found.Where(func(f findings.Finding) bool { return f.Severity != findings.Refusal })
	case d.Problem != "":
		found = findings.Of(findings.CommitRefused, wc.Path(), d.Problem)
	case len(found.With(findings.Refusal)) > 0:
	case d.Repository == nil || cu.Spec.Repository == nil || cu.Spec.Repository.Name != d.Repository.Name:
		found = findings.Of(findings.CommitRefused, wc.Path(), "it has joined or left a ClusterRepository since the rollout was planned; cancel and restart the rollout")
	case content.HasFiles():
		found = append(found, c.addEdits(&predicted, content, cu, wc, succeeds)...)
	default:
		found = append(found, content.Findings(d.Repository, wc)...)
	}
	// The table reports this obstacle, which only the edits make certain.
	wait := findings.Wait(next.Planned{Cluster: wc, Upgrade: cu}, c.members[wc.Spec.ManagementCluster], c.committed[wc.Name], time.Time{})
	predicted.record(found, wait)
	repo.Commits = append(repo.Commits, predicted)
	return found, nil
}

func (c *Commit) record(found findings.List, wait policy.Waiting) {
	for _, f := range found.With(findings.Refusal) {
		c.Reason = policy.ReasonCommitRefused
		c.Message = f.Message
		if f.Rule == findings.RepositoryRefused {
			c.Reason = policy.ReasonRepositoryRefused
		}
	}
	if wait.Reason == policy.ReasonVersionRefused && c.Reason == "" && !c.Started {
		c.Reason = wait.Reason
		c.Message = wait.Message
	}
	c.Warnings = found.With(findings.Warning).Messages()
	c.Notes = found.Where(func(f findings.Finding) bool { return f.Severity == findings.Note && f.Rule != findings.FilesNotRead }).Messages()
}

// addEdits returns the findings about the commit.
func (c committer) addEdits(predicted *Commit, files findings.RepositoryContent, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, succeeds bool) findings.List {
	d := c.declared[wc.Name]
	current, isScanned := c.markers[wc.Name]
	if !isScanned {
		current.Content, current.err = files.Scan(c.scanner, wc, d.Path)
	}
	var edits []commit.Edit
	if current.err == nil {
		edits, current.err = upgrade.Edits(current.Markers, cu, wc)
	}
	if current.err == nil {
		if current.err = cmp.Or(current.CheckDuplicates(edits), current.CheckScripts(edits, cu, &wc.Status)); current.err != nil {
			edits = nil
		}
	}
	found := findings.Of(findings.DoubtfulMarkers, wc.Path(), current.Warnings(edits)...)
	if files.Render != nil && len(edits) > 0 {
		r := files.Render(findings.CommitPrediction{
			Cluster: wc, Path: d.Path, Earlier: current.committed, Edits: edits, Others: c.branches[branchOf(d.Repository)],
		})
		predicted.Rendered = r.Source
		found = slices.Concat(found, findings.Of(findings.ToolRefused, wc.Path(), r.Refusal),
			findings.Of(findings.HarmfulCommit, wc.Path(), r.Warnings...), findings.Of(findings.UncertainCommit, wc.Path(), r.Notes...))
	}
	if predicted.Rendered == "" {
		found = append(found, findings.Of(findings.DoubtfulMarkers, wc.Path(), commit.KeptNames(edits)...)...)
	}
	for _, e := range edits {
		predicted.Edits = append(predicted.Edits, Edit{File: e.Path, Line: e.Line, From: e.Value, To: e.To})
		if succeeds {
			current.Markers[slices.Index(current.Markers, e.Marker)] = e.After(cu.Spec.Owners[0].Version)
			current.committed = append(current.committed, e)
		}
	}
	c.markers[wc.Name] = current
	c.committed[wc.Name] = findings.Committed{Edits: edits, Rendered: predicted.Rendered != "", Refused: current.err != nil}
	if current.err != nil {
		return append(found, findings.Of(findings.CommitRefused, wc.Path(), current.err.Error())...)
	}
	return found
}

// entryOf finds or adds an entry of Repositories.
func entryOf(v *Preview, name string) *Repository {
	i := slices.IndexFunc(v.Repositories, func(r Repository) bool { return r.Name == name })
	if i < 0 {
		i, v.Repositories = len(v.Repositories), append(v.Repositories, Repository{Name: name})
	}
	return &v.Repositories[i]
}
