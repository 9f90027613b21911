// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// render returns the manifests, with their fields in the order of the API and with comments.
func render(p *fleetv1.RolloutPolicy, waves []*wave, calendars []*fleetv1.MaintenanceCalendar) (string, error) {
	comments := map[string]string{
		"target":    "A temporary policy. The others keep patching each cluster before and after it.",
		"change":    "Whoever applies the policy. That user cannot approve it.",
		"canaries":  waves[0].comment,
		"patchedBy": "It upgrades their clusters, each in the windows that it has for patches.",
		"except":    "These clusters stay behind.",
	}
	for _, w := range waves[1:] {
		comments["name="+w.Name] = w.comment
	}
	p.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("RolloutPolicy"))
	var b strings.Builder
	for _, c := range calendars { // They have to exist before the policy does.
		c.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("MaintenanceCalendar"))
		if err := writeManifest(&b, c, nil); err != nil {
			return "", err
		}
	}
	if err := writeManifest(&b, p, comments); err != nil {
		return "", err
	}
	if _, err := input.Read(strings.NewReader(b.String()), input.Stdin); err != nil {
		return "", fmt.Errorf("the hub would refuse the draft; if it has too many clusters or waves, split the fleet with --except: %w", err)
	}
	return b.String(), nil
}

func writeManifest(b *strings.Builder, o client.Object, comments map[string]string) error {
	data, err := json.Marshal(o)
	data = bytes.Replace(data, []byte(`"clusters":{},`), nil, 1) // It is optional with patchedBy.
	var document yamlv3.Node
	if err := cmp.Or(err, yamlv3.Unmarshal(data, &document)); err != nil {
		return err
	}
	restyle(&document, comments)
	b.WriteString("---\n")
	encoder := yamlv3.NewEncoder(b)
	encoder.SetIndent(2)
	encoder.CompactSeqIndent()
	return cmp.Or(encoder.Encode(&document), encoder.Close())
}

// restyle turns parsed JSON into block style. comments are by key, or by the first key and value of an item.
func restyle(n *yamlv3.Node, comments map[string]string) {
	n.Style = 0
	if n.Tag == "!!str" {
		n.Style = styleOf(n.Value)
	}
	for i, child := range n.Content {
		restyle(child, comments)
		if n.Kind != yamlv3.MappingNode || i%2 == 1 {
			continue
		}
		value := n.Content[i+1]
		child.HeadComment = comments[child.Value]
		n.HeadComment += comments[child.Value+"="+value.Value]
		if d, err := time.ParseDuration(value.Value); err == nil && d > 0 && d.String() == value.Value {
			value.Value = text.Setting(d)
		}
	}
}

// styleOf quotes what kubectl would not read as the same string, such as a region "no".
func styleOf(value string) yamlv3.Style {
	if plain, err := yaml.Marshal(value); err != nil || string(plain) != value+"\n" {
		return yamlv3.DoubleQuotedStyle
	}
	return 0
}
