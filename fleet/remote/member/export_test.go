// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import "k8s.io/apimachinery/pkg/runtime/schema"

// roles_test.go compares these permissions with those of windlass register, which imports this package.

type Permission = permission

var PermissionsFor = permissionsFor

func NewPermission(verb string, resource schema.GroupResource) Permission {
	return permission{verb: verb, resource: resource}
}

func (p permission) Name() string     { return p.name }
func (p permission) Everywhere() bool { return p.everywhere }
