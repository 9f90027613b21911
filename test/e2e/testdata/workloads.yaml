# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 3 # httpd ignores SIGTERM, so it serves until kube-proxy has removed it
      containers:
      - name: web
        image: 10.77.0.1:5000/tools:1
        command: [sh, -c, echo hello > index.html && exec httpd -f]
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 2, timeoutSeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec:
  type: NodePort
  selector: {app: web}
  ports: [{port: 80, nodePort: 30080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: default}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: web}}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: smoke-test
  namespace: default
  labels: {fleet.windlass.dev/check: "true"}
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: call
            image: 10.77.0.1:5000/tools:1
            command: [wget, -O-, "http://$(WEB_SERVICE_HOST)"]
---
# The way to k8sd in Canonical Kubernetes.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: k8sd-proxy, namespace: kube-system}
spec:
  selector: {matchLabels: {app: k8sd-proxy}}
  template:
    metadata: {labels: {app: k8sd-proxy}}
    spec:
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: socat
        image: 10.77.0.1:5000/tools:1
        command: [socat, "TCP4-LISTEN:2380,fork,reuseaddr", "TCP4:$(HOST):6400"]
        env: [{name: HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
