// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Markers selects the values that are marked in the file of a cluster.
type Markers int

// The image is marked with the release value of that name. It is the variable of a ClusterClass that has one, the name of any other
// ClusterClass, or without a ClusterClass a value of the chart.
const (
	NotInGit Markers = iota
	MarkVersion
	MarkVersionAndImage
)

// GitLabel is "true" on the Clusters that the ClusterRepository selects.
const GitLabel = "gitops"

const imageReference = "${values.image}"

// FileOf returns the path of the file that declares a cluster.
func FileOf(cluster string) string {
	return "clusters/" + ClusterNamespace + "/" + cluster + "/values.yaml"
}

// AddRepository creates the ClusterRepository and its Secret, unless they exist.
func (e *Env) AddRepository() {
	meta := metav1.ObjectMeta{Namespace: Namespace, Name: RepositoryName}
	labeled := meta
	labeled.Labels = map[string]string{fleetv1.CredentialLabel: "true"}
	labeled.Annotations = map[string]string{fleetv1.GitServerAnnotation: strings.Split(RepositoryURL, "/")[2]}
	for _, o := range []client.Object{
		&corev1.Secret{ObjectMeta: labeled, Data: map[string][]byte{"username": []byte("git"), "password": []byte(Password)}},
		&fleetv1.ClusterRepository{ObjectMeta: meta, Spec: fleetv1.ClusterRepositorySpec{
			URL: RepositoryURL, Branch: "main", SecretRef: fleetv1.SecretRef{Name: RepositoryName}, Path: "clusters/${cluster.namespace}/${cluster.name}",
			Clusters:      &metav1.LabelSelector{MatchLabels: map[string]string{GitLabel: "true"}},
			OnSyncTimeout: fleetv1.OnSyncTimeoutRevert, // Few tests have the guard and a readable tool, which the default requires.
		}},
	} {
		if e.objects.get(keyOf(hubServer, o)) == nil {
			e.create(hubServer, o)
		}
	}
}

// declare commits the file of a Cluster that is about to be created. Its version is on line 3, and its image on line 4.
func (e *Env) declare(server string, c Cluster, cluster *unstructured.Unstructured) {
	if c.Git == NotInGit {
		return
	}
	version := c.Version + "   # windlass: ${version}"
	if !c.Class {
		version = c.Version[1:] + "   # windlass: ${version.number}"
	}
	line := func(name, image string) string {
		if c.Git == MarkVersionAndImage && image == c.Image {
			return fmt.Sprintf("%s: %q # windlass: %s\n", name, image, imageReference)
		}
		return name + ": " + image + "\n"
	}
	lines := []string{"# Created with " + c.Version + ".\n\nversion: " + version + "\n", line("image", c.Image)}
	for _, pool := range slices.Sorted(maps.Keys(c.Overrides)) {
		lines = append(lines, line("image-"+pool, c.Overrides[pool]))
	}
	e.must(unstructured.SetNestedField(cluster.Object, "true", "metadata", "labels", GitLabel))
	e.addTool(server, c.Tool, cluster)
	e.Git.applied[keyOf(server, cluster)] = strings.Join(lines, "")
	e.CommitFile(FileOf(c.Name), strings.Join(lines, ""))
	e.AddRepository()
}

var valueLine = regexp.MustCompile(`(?m)^([-\w]+): "?([^"\s]+(?: \w+)*)`)

// valuesIn parses the file of a cluster. The version has a leading v.
func valuesIn(file string) map[string]string {
	all := map[string]string{}
	for _, match := range valueLine.FindAllStringSubmatch(file, -1) {
		if all[match[1]] = match[2]; match[1] == "version" {
			all["version"] = "v" + strings.TrimPrefix(match[2], "v")
		}
	}
	if release := all["release"]; release != "" {
		all["version"] = strings.ReplaceAll(release, "-", ".")
	}
	return all
}

// ReleaseOf returns the value of a line "release" that implies a version.
func ReleaseOf(version string) string { return strings.ReplaceAll(version, ".", "-") }

// IsDeclared reports whether Git declares the cluster.
func (o Owner) IsDeclared() bool { return o.env.Git.applied[o.cluster] != "" }

// Committed returns the version or the image at the head.
func (o Owner) Committed(name string) string {
	return valuesIn(o.env.Git.File(FileOf(o.cluster.name)))[name]
}

// Commit changes the version or the image in Git.
func (o Owner) Commit(name, value string) {
	if name == "version" && !o.hasClass() {
		value = value[1:]
	}
	path := FileOf(o.cluster.name)
	o.env.CommitFile(path, regexp.MustCompile(`(?m)^(`+name+`: "?)[^"\s]+( \w+)*`).ReplaceAllString(o.env.Git.File(path), "${1}"+value))
}

// UnmarkPool gives a pool of a chart a line of its own with the current image, and without a marker.
func (o Owner) UnmarkPool(pool string) {
	path := FileOf(o.cluster.name)
	file := o.env.Git.File(path) + "image-" + pool + ": " + o.Committed("image") + "\n"
	o.env.Git.applied[o.cluster] = file
	o.env.CommitFile(path, file)
}

// Revert undoes the last change to the file of the cluster, if there is one.
func (o Owner) Revert() {
	path := FileOf(o.cluster.name)
	if history := o.env.Git.History(path); len(history) > 1 {
		o.env.CommitFile(path, history[len(history)-2].files[path])
	}
}

// RollBack applies the first values again without a commit, as Helm does after a failed upgrade, and suspends the GitOps tool.
func (o Owner) RollBack() {
	path := FileOf(o.cluster.name)
	o.env.SuspendSync(true)
	if first := o.env.Git.History(path)[0].files[path]; o.applyValues(valuesIn(first)) {
		o.env.Git.applied[o.cluster] = first
	}
}

// SuspendSync suspends or resumes the GitOps tool. When it resumes, it applies its artifact, although the branch may have moved.
func (e *Env) SuspendSync(suspended bool) {
	e.Git.suspended = suspended
	e.triggerGitOps()
}

func (e *Env) triggerGitOps() {
	for _, k := range slices.SortedFunc(maps.Keys(e.Git.applied), func(a, b key) int { return strings.Compare(a.name, b.name) }) {
		e.tasks.add(taskID{"GitOps", k}, func() (reconcile.Result, error) { return reconcile.Result{RequeueAfter: Owner{e, k}.sync()}, nil })
	}
}

// artifact returns the newest commit that the GitOps tool has fetched, and how long it takes to fetch the next.
func (e *Env) artifact() (GitCommit, time.Duration) {
	var next time.Duration
	for _, c := range slices.Backward(e.Git.log) {
		wait := c.syncAt.Sub(e.Clock.Now())
		if wait <= 0 {
			return c, next
		}
		next = min(cmp.Or(next, wait), wait) // SyncDelay may have become shorter.
	}
	return GitCommit{}, next
}

// sync applies the artifact, and returns when the next one is due. Like Helm, it does not correct drift.
func (o Owner) sync() time.Duration {
	e := o.env
	artifact, next := e.artifact()
	artifact = o.retriedArtifact(artifact)
	switch file := artifact.files[FileOf(o.cluster.name)]; {
	case e.Git.suspended, file == "", file == e.Git.applied[o.cluster], o.buildError(artifact) != "":
	case !o.receives(artifact):
		next = time.Minute
	case e.Git.rejects, o.isRollingBack():
		o.failSync(artifact)
	case o.applyValues(valuesIn(file)):
		o.clearFailure()
		o.prune(valuesIn(e.Git.applied[o.cluster])["image"])
		o.awaitRelease(e.Git.applied[o.cluster])
		e.Git.applied[o.cluster] = file
		o.judgeSync(artifact)
	default: // It retries when the cluster changes.
		e.tasks.read(o.cluster)
	}
	o.reportSync(artifact)
	if o.checksHealth() {
		return time.Minute
	}
	return next
}

// applyValues fails if the guard or the webhook of Cluster API refuses the values, or if the cluster may be moving.
func (o Owner) applyValues(values map[string]string) bool {
	e := o.env
	if o.object() == nil || flag(o.object(), "spec", "paused") {
		return false
	}
	if o.guardRefusal(values) != "" {
		return false
	}
	if o.hasClass() {
		return e.Client(o.cluster.server).Update(context.Background(), o.rendered(values), client.FieldOwner("kustomize-controller")) == nil
	}
	for _, g := range e.groupsOf(o.cluster) {
		if !deleting(g.object) {
			g.setSpec(values["version"], g.chartTemplate(cmp.Or(values["image-"+o.entryName(g.object.GetName())], values["image"])))
		}
	}
	return true
}

// rendered returns a Cluster with a ClusterClass as the values declare it.
func (o Owner) rendered(values map[string]string) *unstructured.Unstructured {
	e, c := o.env, o.object().DeepCopy()
	e.must(unstructured.SetNestedField(c.Object, values["version"], "spec", "topology", "version"))
	field := text(c, "spec", "imageVariable")
	if field == "" {
		e.must(unstructured.SetNestedField(c.Object, values["image"], "spec", "topology", "classRef", "name"))
		return c
	}
	e.setVariable(c, "", field, values["image"])
	for _, pool := range o.TopologyPools() {
		if image := values["image-"+pool]; image != "" {
			e.setVariable(c, pool, field, image)
		}
	}
	return c
}

// chartTemplate returns the machine template that a chart renders for an image. Its name has a checksum, so that an earlier image gets
// its earlier name again.
func (g *group) chartTemplate(image string) string {
	name := g.object.GetName() + "-" + checksum(image)
	if g.env.imageOf(g.cluster.server, name) != image {
		g.createTemplate(name, image)
	}
	return name
}

// startFromChart sets the template of a group that is about to be created.
func (g *group) startFromChart(image string) {
	if _, path := g.paths(); !g.isHosted() {
		g.env.must(unstructured.SetNestedField(g.object.Object, g.chartTemplate(image), path...))
	}
}
