// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// The code in commit_check*.go renders the commits that a plan predicts. The hub only edits marked lines, so it cannot know that a
// commit breaks a build, or reaches another cluster through a base or a variable.
//
// A warning needs evidence of harm, because it fails a pipeline. A suspicion, and whatever could not be rendered, is a note.

// budget limits the time for one checkout. If a single kustomization has all clusters, each commit builds them all.
const budget = 2 * time.Minute

// CommitChecker renders the commits to one checkout.
type CommitChecker struct {
	// Chain returns the objects that apply a cluster, or nothing without access to its management cluster.
	Chain func(*fleetv1.WorkloadCluster) ([]Applier, error)
	Now   func() time.Time

	checkout *Checkout
	url      string
	spent    time.Duration
	// builds are by the name of the WorkloadCluster.
	builds map[string]*appliedBuild
}

// NewCommitChecker returns a Checker for the checkout of the repository at url. The caller sets its exported fields.
func NewCommitChecker(dir, url string) (*CommitChecker, error) {
	checkout, err := Open(dir)
	if err != nil {
		return nil, fmt.Errorf("opening the checkout: %w", err)
	}
	checkout.URL = url
	return &CommitChecker{checkout: checkout, url: cleanURL(url), builds: map[string]*appliedBuild{}}, nil
}

// Close releases the checkout.
func (c *CommitChecker) Close() error { return c.checkout.Close() }

// Check renders the files of a cluster before and after a commit, and those of other clusters that read an edited file.
func (c *CommitChecker) Check(predicted findings.CommitPrediction) findings.Rendering {
	if c.spent > budget {
		return notRendered(errors.New("rendering has used up its two minutes; plan fewer clusters at a time"))
	}
	start := c.Now()
	defer func() { c.spent += c.Now().Sub(start) }()

	own := c.buildOf(predicted.DeclaredCluster)
	result := c.compare(own, predicted)
	if own.unread != nil {
		result.Notes = append(result.Notes, fmt.Sprintf("rendering has used only the checkout, and not the objects of its GitOps tool: %.400s", own.unread))
	}
	return result
}

func (c *CommitChecker) compare(own *appliedBuild, predicted findings.CommitPrediction) findings.Rendering {
	oldFiles, newFiles := c.edited(predicted.Earlier), c.edited(slices.Concat(predicted.Earlier, predicted.Edits))
	before, err := c.render(own.sources, oldFiles)
	if err != nil {
		return notRendered(fmt.Errorf("without the commit, %w", err))
	}
	var edited []string
	for _, e := range predicted.Edits {
		edited = append(edited, e.Path)
	}
	if _, cause := before.ignoring(edited); cause != "" {
		return findings.Rendering{Refusal: cause}
	}
	result := findings.Rendering{}
	after, err := c.render(own.sources, newFiles)
	diff := compare(before, after)
	if err == nil && len(diff.Failures) > 0 {
		err = diff.Failures[0]
	}
	switch {
	case isBroken(err):
		result.Warnings = []string{brokenBuild(err, predicted.Edits)}
		addPruning(&result, predicted.Cluster, before.Objects, renamedBy(predicted.Edits, before.Objects))
		return result
	case err != nil:
		return notRendered(err)
	}

	e := newEffect(predicted, before, after, diff)
	if len(e.changes) == 0 {
		result = notRendered(whyUnchanged(before, diff))
	} else {
		e.addFindings(&result)
		result.Source = cmp.Or(e.changes[0].Before.Source, e.changes[0].After.Source)
	}
	for _, other := range predicted.Others {
		if warning := c.changeOf(other, predicted, e, oldFiles, newFiles); warning != "" {
			result.Warnings = append(result.Warnings, warning)
		}
	}
	return result
}

func notRendered(cause error) findings.Rendering {
	return findings.Rendering{Notes: []string{fmt.Sprintf("the commit is not rendered: %.400s", cause)}}
}

func brokenBuild(err error, edits []commit.Edit) string {
	warning := fmt.Sprintf("after the commit, %.400s", err)
	if slices.ContainsFunc(edits, renamesTemplate) {
		warning += ". If the marked name is in a Kustomize patch, that has lost its target; only a JSON patch of /metadata/name can " +
			"rename a template of a base (docs/reference/gitops.md#rendered-commits)"
	}
	return warning
}

// whyUnchanged explains why no rendered object shows the commit.
func whyUnchanged(before Rendering, diff Diff) error {
	for _, failure := range before.Failures {
		if slices.ContainsFunc(diff.Changed, func(c Change) bool { return c.Before.ID().String() == failure.Source }) {
			return failure
		}
	}
	if len(before.Failures) > 0 {
		return before.Failures[0]
	}
	if len(before.Objects) > 0 {
		return errors.New("it changes none of the objects that its files render to; check that the GitOps tool uses the marked lines")
	}
	return errors.New("its files are not Kubernetes objects, and no chart of the checkout is known to use them")
}

// changeOf returns a warning if the commit reaches another cluster that is built on its own.
func (c *CommitChecker) changeOf(other findings.DeclaredCluster, predicted findings.CommitPrediction, own commitEffect, oldFiles, newFiles map[string][]byte) string {
	if other.Cluster.Name == predicted.Cluster.Name {
		return ""
	}
	b := c.buildOf(other)
	reads := slices.ContainsFunc(predicted.Edits, func(e commit.Edit) bool { return slices.Contains(c.filesOf(b), e.Path) })
	if !reads || b.name == c.buildOf(predicted.DeclaredCluster).name {
		return ""
	}
	before, err := c.render(b.sources, oldFiles)
	if err != nil {
		return "" // Its own commit reports that.
	}
	after, err := c.render(b.sources, newFiles)
	if isBroken(err) {
		return fmt.Sprintf("after the commit, %.400s. That stops cluster %s", err, other.Cluster.Path())
	}
	if err != nil {
		return ""
	}
	name := other.Cluster.Spec.Cluster.Name
	e := newEffect(predicted, before, after, compare(before, after))
	for _, change := range e.changes {
		if id := change.id(); slices.Contains(e.owners[id], name) && !own.has(id) {
			return reachesCluster(other.Cluster.Path(), change)
		}
	}
	return ""
}

// edited returns the files that some edits change. A later edit of a line replaces an earlier one, whose marker has the position
// in the checkout.
func (c *CommitChecker) edited(edits []commit.Edit) map[string][]byte {
	var merged []commit.Edit
	var files []git.File
	for _, e := range edits {
		if i := slices.IndexFunc(merged, func(first commit.Edit) bool { return first.Path == e.Path && first.Line == e.Line }); i >= 0 {
			merged[i].To = e.To
			continue
		}
		merged = append(merged, e)
		data, err := c.checkout.ReadFile(e.Path) // After an error, the build fails to read it too.
		if err == nil && !slices.ContainsFunc(files, func(f git.File) bool { return f.Path == e.Path }) {
			files = append(files, git.File{Path: e.Path, Data: data})
		}
	}
	replaced := map[string][]byte{}
	for _, f := range commit.ApplyEdits(files, merged) {
		replaced[f.Path] = f.Data
	}
	return replaced
}
