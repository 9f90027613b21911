// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// Markers that are each right can still be wrong together, as when an image has one and the name of its template has none. This file
// applies all edits, reads them as the hub does, and renders the commit of an example release.

// hubTrial reads a checkout, whose root is dir, as the hub does.
type hubTrial struct {
	dir     string
	scanner commit.Scanner
}

// read returns the files at a path, with the edited ones instead of those of the checkout.
func (h hubTrial) read(checkout *Checkout, at string, edited map[string][]byte) (all []git.File, err error) {
	if checkout.exists(at) {
		all, err = git.ReadCheckout(h.dir, at)
	}
	all = slices.DeleteFunc(all, func(f git.File) bool { return edited[f.Path] != nil })
	for name, data := range edited {
		if within(name, at) {
			all = append(all, git.File{Path: name, Data: data})
		}
	}
	slices.SortFunc(all, func(a, b git.File) int { return cmp.Compare(a.Path, b.Path) })
	return all, err
}

// prove checks the edits as a whole, and completes the outcome.
func (j *job) prove() error {
	files := j.checkout.apply(j.edits)
	now := j.effectOf(files)
	if now.err != nil {
		return fmt.Errorf("its files would not render with the markers: %w", now.err)
	}
	for _, c := range now.changes {
		if !isPruneChange(c) {
			return fmt.Errorf("the markers themselves would change %s", c)
		}
	}
	j.outcome.Files = slices.Compact(slices.Sorted(slices.Values(j.markedFiles)))
	j.outcome.Path = j.markerPath()
	if err := j.writeTrial(files); err != nil {
		return fmt.Errorf("the hub would refuse a commit: %w", err)
	}
	j.released = files
	trial := j.effectOf(files)
	if err := j.checkTrial(trial); err != nil {
		return err
	}
	return j.checkKubelets(trial)
}

// markerPath returns the path for the hub. A directory that is named after the cluster also covers the files that it gets later.
func (j *job) markerPath() string {
	files := j.outcome.Files
	dir := commonDirectory(files)
	if len(files) == 1 && !hasWord(path.Base(dir), j.wc.Spec.Cluster.Name) {
		return files[0]
	}
	return dir
}

// writeTrial changes files as the hub would for the next patch, with a new text for each value.
func (j *job) writeTrial(files map[string][]byte) error {
	atPath, err := j.hub.read(j.checkout, j.outcome.Path, files)
	if err != nil {
		return err
	}
	content, err := j.hub.scanner.Scan(j.wc, j.outcome.Path, atPath)
	if err != nil {
		return err
	}
	values := map[string]string{}
	for _, m := range content.Markers {
		for _, name := range m.ValueNames() {
			values[name] = successor(cmp.Or(j.values[name], "trial"))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		j.outcome.Values = append(j.outcome.Values, markedValue{name, j.values[name]})
	}
	j.outcome.Markers = len(content.Markers)
	edits, err := upgrade.Edits(content.Markers, &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
		Cluster:    j.wc.Spec.Cluster,
		Owners:     []fleetv1.UpgradeOwner{{Version: j.trialVersion()}},
		ClusterAPI: &fleetv1.ClusterAPITarget{},
		Repository: &fleetv1.UpgradeRepository{Values: values},
	}}, j.wc)
	for _, f := range commit.ApplyEdits(atPath, edits) {
		files[f.Path] = f.Data
	}
	return err
}

func (j *job) trialVersion() string { return successor(j.wc.Status.ControlPlane.Version) }

func (j *job) checkTrial(trial effect) error {
	if trial.err != nil {
		return fmt.Errorf("its files would not render after a release: %w", trial.err)
	}
	if trial.other != "" {
		return fmt.Errorf("a release would also change cluster %s; give each cluster its own lines, in its own file or directory", trial.other)
	}
	after := map[field]string{}
	for _, c := range trial.changes {
		after[c.field()] = c.After
	}
	trial.changes = slices.DeleteFunc(slices.Clone(trial.changes), isPruneChange)
	if c, found := j.stray(trial); found {
		return fmt.Errorf("a release would also change %s", c)
	}
	for _, t := range j.targets {
		isWrongVersion := t.value == "" && strings.TrimPrefix(after[t.field], "v") != strings.TrimPrefix(j.trialVersion(), "v")
		if after[t.field] == "" || isWrongVersion {
			return fmt.Errorf("a release of %s would leave %s at %s", j.trialVersion(), t, cmp.Or(after[t.field], t.current))
		}
	}
	return j.checkNames(trial, after)
}

// checkNames requires that each changed machine template has a new name, and that its references follow.
func (j *job) checkNames(trial effect, after map[field]string) error {
	for _, c := range trial.changes {
		if id := c.object.ID(); strings.HasPrefix(c.Path, "spec.") && j.isMachineTemplate(id) && after[field{id, namePath}] == "" {
			return fmt.Errorf("a release would change %s, but not the name of that template, so Cluster API would replace no machine", c)
		}
	}
	for _, o := range j.objects {
		if !j.owns(o.ID()) || !isTemplate(o.ID()) {
			continue
		}
		names := j.namesOf(o)
		for _, t := range names[1:] {
			if name := after[names[0].field]; after[t.field] != name {
				return fmt.Errorf("after a release, %s would be %s, but the template would be named %s",
					t, cmp.Or(after[t.field], t.current), cmp.Or(name, t.current))
			}
		}
	}
	return nil
}

// checkKubelets refuses markers with which new machines would get the new version in their spec, but the old kubelet.
func (j *job) checkKubelets(trial effect) error {
	for _, group := range nodeGroups(j.wc) {
		source := group.KubeletSource
		if source == nil {
			continue
		}
		replaces := func(text string) bool {
			return slices.ContainsFunc(trial.changes, func(c change) bool {
				isVersion := slices.Contains(versionPaths, c.Path)
				return !isVersion && strings.HasPrefix(c.Path, "spec.") && !referencePath.MatchString(c.Path) && hasWord(c.Before, text)
			})
		}
		switch image := source.Image(); {
		case source.Type == fleetv1.KubeletScript && !replaces(strings.TrimPrefix(patchLevel.FindString(group.Version), "v")):
			return fmt.Errorf("the bootstrap commands of %s %s %w", group.Kind, group.Name, errFixedScript)
		case source.Type == fleetv1.KubeletVariable && len(j.outcome.Values) == 0 && !replaces(strings.TrimPrefix(group.Version, "v")),
			source.Type == fleetv1.KubeletTemplate && !replaces(image):
			return fmt.Errorf("%s %s would keep its node image %s, which has the kubelet; move it to a line that only this cluster uses, and mark that yourself",
				group.Kind, group.Name, image)
		case source.Type == fleetv1.KubeletUnknown:
			j.outcome.warn(fmt.Sprintf("no node image is marked, because the source of the kubelet is unknown; state it with the annotation %s, and run this again",
				fleetv1.KubeletSourceAnnotation))
		}
	}
	return nil
}
