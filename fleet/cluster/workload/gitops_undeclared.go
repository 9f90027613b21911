// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Argo CD may apply a cluster that no ClusterRepository declares. The hub can still upgrade that directly if the Application ignores each
// field that an upgrade writes, such as /spec/topology/version. This file reads those rules, and where the cluster's files are in Git.

// ToolField is a field of an object that an upgrade writes.
type ToolField struct {
	capi.Ref
	Path []string
}

// ReadUndeclaredTool returns status.gitOps of a cluster that no ClusterRepository declares: where its files are, and whether its tool would
// leave the written fields as they are. The labels or annotations of the cluster must name a tool.
func ReadUndeclaredTool(ctx context.Context, get Getter, cluster capi.Meta, written []ToolField) (*fleetv1.GitOpsStatus, error) {
	var t Tool
	if err := t.follow(ctx, get, ToolRefOf(cluster.Labels, cluster.Annotations)); err != nil {
		return Tool{}.Status(cluster), err
	}
	s := Tool{forbidden: t.forbidden}.Status(cluster)
	s.VersionRejected = t.rejectsVersion(cluster.Name)
	s.IntervalSeconds = t.intervalSeconds() // A policy may be planned as soon as a ClusterRepository declares the cluster.
	t.AddGuardRefusal(s, cluster.Namespace, written)
	for _, o := range t.chain {
		o.locate(s)
	}
	isApplied := func(f ToolField) bool { return !t.chain[0].ignores(cluster.Namespace, f) }
	s.IgnoresVersion = len(t.chain) > 0 && len(written) > 0 && !slices.ContainsFunc(written, isApplied)
	return s, nil
}

// locate adds what an object shows about the place of a cluster in Git.
func (o object) locate(s *fleetv1.GitOpsStatus) {
	address, revision, path := o.Spec.URL, o.Spec.Ref.Branch, o.Spec.Path
	i := slices.IndexFunc(o.Spec.Sources, func(s applicationSource) bool { return s.Ref != "" }) // It has the values for the others.
	if i < 0 {
		i = slices.IndexFunc(o.Spec.Sources, func(s applicationSource) bool { return s.Chart == "" })
	}
	if i >= 0 {
		source := o.Spec.Sources[i]
		address = source.RepoURL
		revision = strings.TrimPrefix(source.TargetRevision, "refs/heads/")
		if source.Helm == nil { // Otherwise it is the path of the chart, and not that of its values.
			path = source.Path
		}
	}
	if path != "" {
		s.Path = fleetv1.Bound(strings.Trim(strings.TrimPrefix(path, "./"), "/"))
	}
	if address != "" {
		s.URL = fleetv1.Bound(withoutCredentials(address))
	}
	if revision != "" && revision != "HEAD" {
		s.Branch = fleetv1.Bound(revision)
	}
}

// withoutCredentials returns an address as a ClusterRepository accepts it; empty if it has another scheme.
func withoutCredentials(address string) string {
	u, err := parseAddress(address)
	if err != nil || !slices.Contains([]string{"ssh", "https"}, u.Scheme) {
		return ""
	}
	clean := url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}
	if u.Scheme == "ssh" && u.User != nil {
		clean.User = url.User(u.User.Username())
	}
	return clean.String()
}

// ignoreRule is an entry of an Application's spec.ignoreDifferences.
type ignoreRule struct {
	Group             string   `json:"group"`
	Kind              string   `json:"kind"`
	Namespace         string   `json:"namespace"`
	Name              string   `json:"name"`
	JSONPointers      []string `json:"jsonPointers"`
	JQPathExpressions []string `json:"jqPathExpressions"`
}

// ignores reports whether a sync leaves a field as it is. Without the sync option, Argo CD only omits it from the comparison.
func (o object) ignores(namespace string, f ToolField) bool {
	return slices.Contains(o.Spec.SyncPolicy.SyncOptions, "RespectIgnoreDifferences=true") &&
		slices.ContainsFunc(o.Spec.IgnoreDifferences, func(r ignoreRule) bool { return r.covers(namespace, f) })
}

func (r ignoreRule) covers(namespace string, f ToolField) bool {
	either := func(value, first, second string) bool { return value == first || value == second }
	if !either(r.Group, "*", f.Group) || !either(r.Kind, "*", f.Kind) || !either(r.Namespace, "", namespace) || !either(r.Name, "", f.Name) {
		return false
	}
	for i := range f.Path {
		parent := f.Path[:i+1]
		if slices.Contains(r.JSONPointers, "/"+strings.Join(parent, "/")) || slices.Contains(r.JQPathExpressions, "."+strings.Join(parent, ".")) {
			return true
		}
	}
	return false
}
