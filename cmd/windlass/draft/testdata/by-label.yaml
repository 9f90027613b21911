apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-33, namespace: fleet}
spec:
  target:
    channel: 1.33-classic/stable
  clusters: {all: true}
  canaries: {selector: {matchLabels: {tier: test}}}
  anyTime: true # or draft again with --window
