// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common/util"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	release "helm.sh/helm/v4/pkg/release/v1"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

var errNoImage = errors.New("this build of windlass has no embedded hub image: run make deploy IMAGES=<registry> to build, push and " +
	"install one, run make run to try a hub without one, or add --set image.repository=<repository> --set image.tag=<tag>")

// image is the chart value "image".
type image struct{ repository, digest, tag string }

func imageOf(values map[string]any) image {
	fields, _ := values["image"].(map[string]any)
	text := func(name string) string {
		value, _ := fields[name].(string)
		return value
	}
	return image{text("repository"), text("digest"), text("tag")}
}

// CheckImage returns an error if neither the chart nor the values have the image that the hub needs.
func CheckImage(c *chart.Chart, values map[string]any) error {
	embedded, set := imageOf(c.Values), imageOf(values)
	if values["local"] == true || cmp.Or(set.repository, embedded.repository) != "" && cmp.Or(set.tag, set.digest, embedded.digest) != "" {
		return nil
	}
	return errNoImage
}

// resolveValues returns the given values together with those that are kept from the installed release, or from a Deployment that
// was installed without Helm. Either may be nil.
func resolveValues(c *chart.Chart, given map[string]any, old *release.Release, running *appsv1.Deployment) (map[string]any, error) {
	kept := map[string]any{}
	switch {
	case given["local"] == true && running != nil:
		return nil, term.HubError(func(flags string) string {
			return "a hub is already running in this cluster, and local=true would remove it; use that hub, or run " +
				term.ForHub("windlass uninstall", flags) + " first"
		})
	case old != nil:
		maps.Copy(kept, old.Config)
		delete(kept, "local")
	case running != nil:
		kept = valuesOf(running)
	}
	dropRemovedFlag(kept)
	set, values := imageOf(given), map[string]any{}
	maps.Copy(values, given)
	values = util.CoalesceTables(values, kept)
	if set.digest != "" && set.tag == "" {
		delete(values["image"].(map[string]any), "tag") // it would be used instead
	}
	return values, CheckImage(c, values)
}

// dropRemovedFlag removes --engine-lease-namespace from the stored arguments. The hub would not start with it.
func dropRemovedFlag(kept map[string]any) {
	const flag = "--engine-lease-namespace"
	args, _ := kept["args"].([]any)
	for i, arg := range args {
		switch text := fmt.Sprint(arg); {
		case text == flag:
			kept["args"] = slices.Concat(args[:i], args[min(i+2, len(args)):])
		case strings.HasPrefix(text, flag+"="):
			kept["args"] = slices.Concat(args[:i], args[i+1:])
		}
	}
}

// valuesOf reads the settings of a Deployment. With another hubID the hub would not recognize its claims.
func valuesOf(d *appsv1.Deployment) map[string]any {
	values, pod := map[string]any{}, d.Spec.Template.Spec
	var args, secrets []any
	for _, arg := range joinFlags(pod.Containers[0].Args) {
		if id, is := strings.CutPrefix(arg, "--hub-id="); is {
			values["hubID"] = id
		} else {
			args = append(args, arg)
		}
	}
	for _, secret := range pod.ImagePullSecrets {
		secrets = append(secrets, secret.Name)
	}
	if args != nil {
		values["args"] = args
	}
	if secrets != nil {
		values["imagePullSecrets"] = secrets
	}
	return values
}

// joinFlags turns "--name", "value" into "--name=value".
func joinFlags(args []string) []string {
	var joined []string
	for _, arg := range args {
		if last := len(joined) - 1; last >= 0 && !strings.HasPrefix(arg, "--") {
			joined[last] += "=" + arg
		} else {
			joined = append(joined, arg)
		}
	}
	return joined
}
