# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: apps/v1
kind: Deployment
metadata:
  name: windlass-engine
  namespace: windlass-system
spec:
  replicas: 2 # one works, the other waits for the Lease
  selector:
    matchLabels:
      app.kubernetes.io/name: windlass-engine
  template:
    metadata:
      labels:
        app.kubernetes.io/name: windlass-engine
    spec:
      serviceAccountName: windlass-engine
      terminationGracePeriodSeconds: 30 # a refresh that is being sent is recorded before the end
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: windlass-engine
        matchLabelKeys: [pod-template-hash] # the Pods that an update replaces do not count
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: engine
        image: windlass-engine
        env:
        - name: GOMEMLIMIT # Go cleans up more often when it gets near
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
        ports:
        - name: health
          containerPort: 8081
        terminationMessagePolicy: FallbackToLogsOnError
        startupProbe:
          httpGet:
            path: /healthz
            port: health
          periodSeconds: 2
          failureThreshold: 150
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
        resources:
          requests:
            cpu: 50m
            memory: 128Mi
          limits:
            memory: 2Gi # for 20,000 machines, and an answer of the worst kind that a workload cluster may give
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
