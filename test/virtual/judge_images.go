// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func hasImages(t fleetv1.Target) bool { return t.ClusterAPI != nil && len(t.ClusterAPI.Images) > 0 }

func (g *group) machineTemplate() machineTemplate {
	return g.env.machineTemplate(g.cluster.server, g.template())
}

// imagePatterns returns the entries of a target for the fields of a node group's template, still with their references to values. An
// entry for its pool takes precedence, and then one for its kind.
func (c clusterView) imagePatterns(g *group, t fleetv1.Target) map[string]string {
	if !hasImages(t) || g.infrastructure() == nil || specVersion(c.object) != "" {
		return nil
	}
	patterns, template, pool := map[string]string{}, g.machineTemplate(), topologyName(c.name, g.object.GetName())
	generalFirst := func(a, b fleetv1.TemplateImage) int {
		return cmp.Or(cmp.Compare(a.Pool, b.Pool), cmp.Compare(a.Kind, b.Kind))
	}
	for _, entry := range slices.SortedFunc(slices.Values(t.ClusterAPI.Images), generalFirst) {
		field := cmp.Or(entry.Field, template.image)
		forPool := slices.Contains([]string{"", pool, g.object.GetName()}, entry.Pool)
		if forPool && cmp.Or(entry.Kind, template.kind) == template.kind && template.value(field) != "" {
			patterns[field] = g.revealed(field, expand(entry.Value, pool, t))
		}
	}
	return patterns
}

// revealed returns the value that a rollback means by a hidden one: that of a machine template whose field has this hash.
func (g *group) revealed(field, value string) string {
	if !strings.HasPrefix(value, "(hidden ") {
		return value
	}
	for _, o := range g.env.Objects(g.cluster.server, g.infrastructure().Kind) {
		candidate := g.env.machineTemplate(g.cluster.server, o.GetName()).value(field)
		short := fmt.Sprintf("%.4x", sha256.Sum256([]byte(candidate)))
		hash, _ := pbkdf2.Key(sha256.New, short, []byte("windlass.dev/hidden"), 50_000, 4) // These lengths are valid.
		sealed := hmac.New(sha256.New, g.hashKey())
		sealed.Write(fmt.Appendf(nil, "%x", hash))
		if strings.HasPrefix(value, fmt.Sprintf("(hidden %x:", hash)) || strings.HasPrefix(value, fmt.Sprintf("(hidden %.6x:", sealed.Sum(nil))) {
			return candidate
		}
	}
	return value
}

// hashKey returns the key with which the hub seals the hidden values of the group; nil if it has none.
func (g *group) hashKey() []byte {
	if secret, found := g.env.objects.get(key{hubServer, "Secret", Namespace, g.cluster.server + "-hash-key"}).(*corev1.Secret); found {
		return secret.Data["key"]
	}
	return nil
}

func (c clusterView) imagePattern(g *group, t fleetv1.Target) string {
	return c.imagePatterns(g, t)[g.machineTemplate().image]
}

// imageObstacle returns why the images of a target cannot be applied by copies; empty if they can.
func (c clusterView) imageObstacle(t fleetv1.Target) string {
	groups := slices.DeleteFunc(slices.Clone(c.groups), func(g *group) bool { return c.imagePattern(g, t) == "" || g.excluded() })
	// Each is compared with the oldest ones that get the same image. A pool that was just added has not had the earlier images.
	slices.SortStableFunc(groups, func(a, b *group) int {
		return a.object.GetCreationTimestamp().Compare(b.object.GetCreationTimestamp().Time)
	})
	for _, g := range groups {
		oldest := groups[slices.IndexFunc(groups, func(other *group) bool { return c.imagePattern(other, t) == c.imagePattern(g, t) })]
		differs := func(other *group) bool {
			isAsOld := other.object.GetCreationTimestamp().Time.Equal(oldest.object.GetCreationTimestamp().Time)
			return isAsOld && c.imagePattern(other, t) == c.imagePattern(g, t) && !other.hasHad(g.image())
		}
		switch {
		case g.bootFrom(c.wantedImage(g, t)).NeverBoots, g.boot().NeverBoots:
			return g.object.GetName() + " has or would get an image that does not boot"
		case c.owner().IsDeclared(), g.image() == c.wantedImage(g, t):
		case !slices.Contains(c.env.members[c.server].CopyTemplates, g.infrastructure().Kind):
			return "its kind of template is not registered"
		case slices.ContainsFunc(groups, differs):
			return g.object.GetName() + " would lose its own image"
		}
	}
	return ""
}

func (g *group) image() string { return g.env.imageOf(g.cluster.server, g.template()) }

// boots is the counter of the group's machines with an image.
func (g *group) boots(image string) key { return key{"", "boots", image, g.object.GetName()} }

func (g *group) hasHad(image string) bool {
	return g.image() == image || g.env.incarnations[g.boots(image)] > 0
}
