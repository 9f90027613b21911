// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
)

func TestPlanShowsTheTrialOfALookup(t *testing.T) {
	azure := clusterOn("AzureMachineTemplate", "", "{vmSize: small, osDisk: {osType: Linux}}")
	q := newQuickStart(t, "--follow", awsClusters("aws-dev")[0], namedCluster("azure-1", azure), namedCluster("azure-2", azure))
	q.write("policy.yaml", q.draft)
	out := q.succeeds("plan -f ./policy.yaml")
	q.wantText(out, "aws-dev tries v1.33.5 for AWSMachineTemplate")
	q.wantText(out, "azure-1 tries v1.33.5 for AzureMachineTemplate (osDisk.osType=Linux) first")
}
