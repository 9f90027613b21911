# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Its Pod is not ready on a node that has got a broken revision.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: storage, namespace: default}
spec:
  selector: {matchLabels: {app: storage}}
  template:
    metadata: {labels: {app: storage}}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{name: revision, hostPath: {path: /run/revision, type: DirectoryOrCreate}}]
      containers:
      - name: storage
        image: 10.77.0.1:5000/tools:1
        command: [sleep, "86400"]
        volumeMounts: [{name: revision, mountPath: /revision}]
        readinessProbe: {exec: {command: [sh, -c, "test ! -e /revision/broken"]}, periodSeconds: 3, timeoutSeconds: 20, failureThreshold: 1}
