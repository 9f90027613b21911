// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// maxContacts keeps a message about many clusters short.
const maxContacts = 5

// lookUpContacts returns the contacts of the clusters with some paths. After an error it returns none, so that the message is not delayed.
func (r *Recorder) lookUpContacts(ctx context.Context, namespace string, paths []string) (all []advice.Contact) {
	if r.Hub == nil || len(paths) == 0 {
		return nil
	}
	clusters, err := kube.Shared[fleetv1.WorkloadCluster](ctx, r.Hub, namespace)
	if err != nil {
		log.FromContext(ctx).Error(err, "cannot read the contacts for a notification")
	}
	for _, wc := range clusters {
		if wc.Status.Contact != "" && slices.Contains(paths, wc.Path()) {
			all = append(all, advice.Contact{Name: wc.Status.Contact})
		}
	}
	return all
}

// unlink adds a zero-width space to each sign with which a chat recognizes an address, a channel or an issue in plain text.
var unlink = strings.NewReplacer(".", ".\u200b", ":", ":\u200b", "#", "#\u200b", "~", "~\u200b", "@", "@\u200b")

// contactsText returns the sentence that follows a message, or an empty string. It still needs the escaping of its format.
func contactsText(contacts []advice.Contact) string {
	var names []string
	for _, c := range contacts {
		names = append(names, unlink.Replace(oneLine(c.Name)))
	}
	slices.Sort(names)
	names = slices.Compact(names)
	if len(names) > maxContacts {
		names = append(names[:maxContacts], "…")
	}
	if len(names) == 0 {
		return ""
	}
	return ". Contact: " + strings.Join(names, "; ")
}
