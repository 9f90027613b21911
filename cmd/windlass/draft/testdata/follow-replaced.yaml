apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patches, namespace: fleet}
spec:
  target:
    follow: {catalog: kubernetes}
    # Cluster API replaces the machines. If Kubernetes is part of your node
    # images, name them here first (docs/platforms/node-images.md).
    clusterAPI: {}
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  calendars: [maintenance]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: kubernetes, namespace: fleet}
spec:
  source: Kubernetes # read hourly from the internet
  endOfLifeURL: https://endoflife.date/api/v1/products/kubernetes
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: maintenance, namespace: fleet}
spec:
  timeZone: Europe/Berlin
  windows:
  - {schedule: "0 22 * * 6", duration: 6h} # Sat 22:00-04:00
