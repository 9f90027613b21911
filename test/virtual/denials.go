// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DenialText is part of the message of each Denial.
const DenialText = "the test denies this write"

// Denial makes writes of Windlass fail for as long as it is set, as an admission policy or a webhook does.
type Denial struct {
	// Kind and Text select the writes: those to a kind whose patch contains a text. Each may be empty.
	Kind, Text string
	// Cluster limits it to the objects whose names start with that of a cluster.
	Cluster string
	// Code is the HTTP status: 403, 422 as for an admission policy without a reason, or 500 as for a webhook that is down. 0 denies nothing.
	Code int32
	// Reads makes the reads of that kind fail too, except from a cache.
	Reads bool
}

// Deny replaces the Denial of a management cluster, or of the hub's own API server if the name is empty. Dry runs fail too.
func (e *Env) Deny(server string, d Denial) { e.denials[server] = d }

func (d Denial) errorFor(w Write) error {
	if d.Code == 0 || cmp.Or(d.Kind, w.Kind) != w.Kind || !strings.Contains(w.Patch, d.Text) || !strings.HasPrefix(w.Name, d.Cluster) {
		return nil
	}
	return &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: d.Code, Message: DenialText}}
}
