// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// namespaces returns spec.namespaces for a changed registration; nil for all.
func (s Settings) namespaces(old *fleetv1.ManagementCluster) []string {
	kept := old.Spec.Namespaces
	if len(s.Namespaces) > 0 {
		kept = s.Namespaces
	}
	hadAll := old.UID != "" && len(kept) == 0
	if hadAll || slices.Contains(kept, allNamespaces) {
		return nil
	}
	return slices.Concat(kept, without(s.AddNamespaces, kept))
}

// isDeleted asks the management cluster, with the user's credentials, whether a namespace is gone or terminating. Any other error means no.
func (p *Registrar) isDeleted(ctx context.Context, name string) bool {
	if p.Member == nil {
		return false
	}
	var namespace corev1.Namespace
	err := p.Member.Get(ctx, client.ObjectKey{Name: name}, &namespace)
	return apierrors.IsNotFound(err) || namespace.DeletionTimestamp != nil
}

// refuseDeleted returns an error with the command to run if a registration keeps a deleted namespace.
func (p *Registrar) refuseDeleted(ctx context.Context, r Registration) error {
	existing := slices.DeleteFunc(slices.Clone(r.Spec.Namespaces), func(name string) bool { return p.isDeleted(ctx, name) })
	deleted := strings.Join(without(r.Spec.Namespaces, existing), ", ")
	switch {
	case deleted == "":
		return nil
	case len(existing) == 0:
		return fmt.Errorf("the management cluster has no namespace %s, so nothing was changed. Name others with --namespaces, or run: %s --force",
			deleted, p.unregisterCommand(r.Name))
	}
	return fmt.Errorf("the management cluster has no namespace %s, so nothing was changed. To continue without it, run: %s --namespaces=%s",
		deleted, p.registerCommand(r.Name), strings.Join(existing, ","))
}

func (p *Registrar) registerCommand(name string) string {
	return fmt.Sprintf("%s register %s -n %s %s", p.Program, name, p.Hub.Namespace, p.memberFlags())
}

// printRemoved names the namespaces that a registration loses, with their clusters and the command that adds them again.
func (p *Registrar) printRemoved(ctx context.Context, old *fleetv1.ManagementCluster, r Registration) error {
	if old.UID == "" || len(r.Spec.Namespaces) == 0 {
		return nil
	}
	var recorded fleetv1.WorkloadClusterList
	if err := p.Hub.List(ctx, &recorded, client.InNamespace(old.Namespace)); err != nil {
		return fmt.Errorf("listing WorkloadClusters: %w", err)
	}
	had, clusters := slices.Clone(old.Spec.Namespaces), map[string][]string{}
	for _, wc := range recorded.Items {
		if c := wc.Spec.Cluster; wc.Spec.ManagementCluster == old.Name {
			had = append(had, c.Namespace)
			clusters[c.Namespace] = append(clusters[c.Namespace], c.Name)
		}
	}
	slices.Sort(had)
	var existing []string
	for _, namespace := range without(slices.Compact(had), r.Spec.Namespaces) {
		forgotten := ""
		if names := clusters[namespace]; len(names) > 0 {
			forgotten = " The hub forgets " + term.Plural(len(names), "cluster") + " there: " + text.Abbreviate(names, 5) + "."
		}
		if p.isDeleted(ctx, namespace) {
			p.printf("Removing the deleted namespace %s from the registration.%s", namespace, forgotten)
			continue
		}
		if old.Spec.GuardVersions {
			forgotten += " --guard-versions no longer applies there."
		}
		p.printf("Warning: removing namespace %s from the registration.%s", namespace, forgotten)
		existing = append(existing, namespace)
	}
	if len(existing) > 0 {
		p.printf("--namespaces replaces the list. If you meant to add to it, run:")
		_, _ = io.WriteString(p.Out, term.Command("  ", p.registerCommand(r.Name)+" --add-namespaces="+strings.Join(existing, ",")))
	}
	return nil
}
