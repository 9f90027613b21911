// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// LockMachineKey holds `<name>/<UID>` of the holder, since the providers' format has no UID.
// +windlass:annotation=Windlass;Lock ConfigMap
const LockMachineKey = "windlass.dev/lock-machine"

// ownerAPIVersion is the version that the providers write, whatever version is served.
const ownerAPIVersion = capi.Group + "/v1beta1"

// configMap is the lock of a cluster with a machine as its holder.
func configMap(c capi.Cluster, m capi.Machine) *corev1.ConfigMap {
	record := protocol.LockRecord{MachineName: m.Name, MachineNamespace: m.Namespace}
	return &corev1.ConfigMap{
		Namespace: c.Namespace, Name: protocol.LockName(c.Name),
		Labels:      map[string]string{capi.ClusterNameLabel: c.Name},
		Annotations: map[string]string{LockMachineKey: m.Name + "/" + string(m.UID)},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: ownerAPIVersion, Kind: "Cluster", Name: c.Name, UID: c.UID,
		}},
		Data: map[string]string{protocol.LockDataKey: record.Format()},
	}
}

// decode reads the holder. A lock that belongs to an earlier cluster of the same name is an error, because its holder
// is a machine of that cluster.
func decode(config *corev1.ConfigMap, c capi.Cluster) (LockHolder, error) {
	for _, owner := range config.OwnerReferences {
		if owner.Kind == "Cluster" && owner.Name == c.Name && owner.UID != c.UID {
			return LockHolder{}, fmt.Errorf("it belongs to a cluster %s with UID %s, not %s", c.Name, owner.UID, c.UID)
		}
	}
	record, err := protocol.ParseLock(config.Data[protocol.LockDataKey])
	if err != nil {
		return LockHolder{}, err
	}
	holder := LockHolder{Name: record.MachineName, Namespace: cmp.Or(record.MachineNamespace, c.Namespace)}
	// The annotation may be missing, or have the UID of another machine.
	if machine, uid, _ := strings.Cut(config.Annotations[LockMachineKey], "/"); machine == holder.Name {
		holder.UID = types.UID(uid)
	}
	return holder, nil
}
