// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

// FormatLabel on the Lease of an agent is the annotation format that the agent uses. An agent of format 1 does not set it.
const (
	FormatLabel = "windlass.dev/format"
	Format      = "2"
)

// IsFormat1 reports whether the annotations of a machine or a node group are a request of storage format 1, in which
// Windlass used the keys of the providers. The hub converts them, and the engine leaves the object alone until then.
func IsFormat1(annotations map[string]string) bool {
	_, held := annotations[HolderKey]
	_, requested := annotations[RequestKey]
	if own := Own.Read(annotations); !held || requested || own.Busy() || own.Status != "" {
		return false
	}
	plan, err := ParsePlan(annotations[PlanKey])
	return err == nil && plan.Hub == "" && Provider.Read(annotations).Busy()
}
