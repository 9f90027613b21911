apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patches, namespace: fleet}
spec:
  target:
    follow: {catalog: images}
    clusterAPI:
      images: # set in a copy of each machine template
      - {value: "${values.image}"}
  clusters:
    selector:
      matchLabels:
        fleet.windlass.dev/kubelet-source: "template"
        fleet.windlass.dev/infrastructure: "vsphere"
        fleet.windlass.dev/distribution: "kubeadm"
      matchExpressions:
      - {key: "fleet.windlass.dev/cluster-class", operator: DoesNotExist}
  canaries: {names: [mgmt-eu/shop/eu-1]}
  calendars: [maintenance]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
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
