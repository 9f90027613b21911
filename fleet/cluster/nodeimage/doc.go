// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package nodeimage finds out where a node group gets its kubelet, and computes the copy of a machine template with another image.
// It makes no requests.
//
// The inventory, the planner and the upgrade share it. A node group has its image if its current template has the value, so no status
// has to survive a crash. Each copy records the image that the node groups last shared. That tells a pool which an interrupted upgrade
// has left behind from one with an image of its own.
//
// Start with facts.go.
package nodeimage
