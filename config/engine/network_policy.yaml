# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Ingress is limited to kubelet probes. Egress to cloud metadata services, which issue credentials, is denied.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: windlass-engine
  namespace: windlass-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: windlass-engine
  policyTypes: [Ingress, Egress]
  egress:
  - to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except: [169.254.0.0/16]
    - ipBlock:
        cidr: "::/0"
        except: ["fe80::/10", "fd00:ec2::254/128"]
    - namespaceSelector: {} # Cilium does not match pods by ipBlock
  - ports: # nor nodes, on which the API server runs; windlass register --engine-api-ports replaces this list
    - {protocol: TCP, port: 443}
    - {protocol: TCP, port: 6443}
  - ports: # DNS, which some clusters serve at a link-local address
    - {protocol: UDP, port: 53}
    - {protocol: TCP, port: 53}
