// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A held pool still uses its old template, and cannot replace a lost worker once the tool has deleted that.

const (
	pruneKey   = "kustomize.toolkit.fluxcd.io/prune"
	pruneEntry = pruneKey + ": disabled"
	helmKey    = "helm.sh/resource-policy"
	helmEntry  = helmKey + ": keep"
)

// keepTemplates annotates the templates that a release renames. Argo CD needs nothing, since it prunes no object with an owner.
func (j *job) keepTemplates() error {
	for _, o := range j.objects {
		isRenamed := j.owns(o.ID()) && isTemplate(o.ID()) && j.reached[field{o.ID(), namePath}]
		isKept := o.GetAnnotations()[pruneKey] == "disabled" || o.GetLabels()[pruneKey] == "disabled"
		switch {
		case !isRenamed, o.Tool == ArgoCD:
		case j.isChartTemplate(o.File):
			j.keepInChart(o)
		case isKept:
		case !j.annotate(o):
			return fmt.Errorf("the old %s %s would be pruned while a held pool still needs it; add the annotation %s to it in %s",
				o.GetKind(), o.GetName(), pruneEntry, o.File)
		}
	}
	return nil
}

// isChartTemplate reports whether a file is in the templates of a chart.
func (w *workspace) isChartTemplate(file string) bool {
	chart, _, found := strings.Cut("/"+file, "/templates/")
	return found && len(w.read(strings.TrimPrefix(chart+"/Chart.yaml", "/"))) > 0
}

// annotate adds the annotation to a document that becomes a part of a template, and reports whether it could. It prefers the files
// with the cluster's markers to a base.
func (j *job) annotate(template Object) bool {
	files := slices.Clone(j.scope.baseline.Files)
	slices.SortStableFunc(files, func(a, b string) int { return cmp.Compare(j.nearness(b), j.nearness(a)) })
	for _, file := range files {
		for _, root := range j.documents(file) {
			if valueOf(root, "kind") != template.GetKind() {
				continue
			}
			if add, found := pruneAnnotation(root, j.linesOf(file)); found && j.keep(template, add) {
				return true
			}
		}
	}
	return false
}

// keep accepts an edit that annotates a template, and changes nothing but such annotations.
func (j *job) keep(template Object, add edit) bool {
	e := j.probe(add)
	annotates := slices.ContainsFunc(e.changes, func(c change) bool { return c.object.ID() == template.ID() })
	if !annotates || slices.ContainsFunc(e.changes, func(c change) bool { return !isPruneChange(c) }) {
		return false
	}
	j.edits = append(j.edits, add)
	j.outcome.Kept = append(j.outcome.Kept, template.GetKind()+" "+template.GetName())
	return true
}

func isPruneChange(c change) bool {
	key, _ := strings.CutPrefix(c.Path, "metadata.annotations.")
	return isTemplate(c.object.ID()) && slices.Contains([]string{pruneEntry, helmEntry}, key+": "+c.After)
}

// keepInChart annotates a template of a chart. That file is not YAML, so each block of metadata in it is tried.
func (j *job) keepInChart(template Object) {
	if template.GetAnnotations()[helmKey] == "keep" {
		return
	}
	lines := j.linesOf(template.File)
	for i, l := range lines {
		if strings.TrimSpace(l.code()) != "metadata:" || l.indent() > 0 {
			continue
		}
		if add, found := helmAnnotation(l, lines[i+1:]); found && j.keep(template, add) {
			j.warnOfChartVersion(template)
			return
		}
	}
	j.outcome.warn(fmt.Sprintf("Helm deletes the old %s %s while a held pool still needs it; add the annotation %s to it in %s",
		template.GetKind(), template.GetName(), helmEntry, template.File))
}

// warnOfChartVersion is needed because Flux by default ignores the changes of a chart whose version stays.
func (j *job) warnOfChartVersion(template Object) {
	if j.scope.baseline.charts[template.Source].Ignores([]string{template.File}) != "" && !slices.Contains(j.outcome.Repackaged, template.Source) {
		j.outcome.warn(fmt.Sprintf("%s ignores the new annotation in %s until you raise the version in Chart.yaml", template.Source, template.File))
	}
}

// helmAnnotation returns the edit that adds the annotation below the line "metadata:" of a chart, given the lines that follow it.
func helmAnnotation(metadata line, rest []line) (edit, bool) {
	rest = slices.DeleteFunc(slices.Clone(rest), func(l line) bool { return l.isBlank() || strings.HasPrefix(strings.TrimSpace(l.text), "{{") })
	if end := slices.IndexFunc(rest, func(l line) bool { return l.indent() == 0 }); end >= 0 {
		rest = rest[:end]
	}
	if len(rest) == 0 {
		return edit{}, false
	}
	indent := rest[0].indent()
	i := slices.IndexFunc(rest, func(l line) bool { return strings.HasPrefix(strings.TrimSpace(l.text), "annotations:") })
	if i < 0 {
		return metadata.appendLines(indent, "annotations:", strings.Repeat(" ", indent)+helmEntry), true
	}
	return rest[i].appendLines(2*indent, helmEntry), true
}

// pruneAnnotation returns the edit that adds the annotation to a document, in the style of its metadata.
func pruneAnnotation(root *yaml.Node, lines []line) (edit, bool) {
	_, metadata := entry(root, "metadata")
	key, annotations := entry(metadata, "annotations")
	switch {
	case metadata == nil, metadata.Kind != yaml.MappingNode, valueOf(annotations, pruneKey) != "":
		return edit{}, false
	case isBlockMapping(annotations):
		return lines[key.Line-1].appendLines(annotations.Content[0].Column-1, pruneEntry), true
	case annotations != nil && annotations.Kind == yaml.MappingNode:
		return prependInFlow(annotations, lines, pruneEntry)
	case annotations != nil:
		return lines[key.Line-1].appendLines(key.Column+1, pruneEntry), true
	case isBlockMapping(metadata):
		last := metadata.Content[len(metadata.Content)-2]
		return endOfEntry(last, lines).appendLines(last.Column-1, "annotations:", "  "+pruneEntry), true
	}
	return prependInFlow(metadata, lines, "annotations: {"+pruneEntry+"}")
}
