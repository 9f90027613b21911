# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# access: Upgrade, clusterAPI: true, guardVersions: true. The manifest, chart or code that created a cluster keeps its old version,
# machine template and variables. This policy keeps other clients from writing them to a node group or a Cluster that the hub has upgraded.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-member-guard
spec:
  failurePolicy: Ignore # It applies to Cluster API's controllers, too, so an error must not block a write.
  matchConstraints:
    resourceRules:
    - apiGroups: [cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [clusters, machinedeployments, machinepools]
    - apiGroups: [controlplane.cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: ["*"]
    - apiGroups: [infrastructure.cluster.x-k8s.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [azuremanagedcontrolplanes, azureasomanagedcontrolplanes, gcpmanagedcontrolplanes]
  matchConditions:
  - name: by-another-client # The parentheses keep windlass register from adding its suffix, so every registration is exempt.
    expression: >-
      !request.userInfo.username.matches("^system:serviceaccount:windlass-system:windlass-(member)(-.+)?$") ||
      request.dryRun && "annotations" in object.metadata && object.metadata.annotations != null && "windlass.dev/guard-probe" in object.metadata.annotations
  - name: not-derived-from-a-topology # Cluster API puts that label on the Cluster, too.
    expression: 'request.resource.resource == "clusters" || !oldObject.?metadata.?labels[?"topology.cluster.x-k8s.io/owned"].hasValue()'
  - name: not-deleted
    expression: '!oldObject.?metadata.?deletionTimestamp.hasValue()'
  variables:
  - name: isCluster
    expression: 'request.resource.resource == "clusters"'
  # Each of these lists has the old and the new value. An absent one is empty.
  - name: specs # of the topology, of the control plane, or of the pool's machines
    expression: >-
      [oldObject, object].map(o, dyn((variables.isCluster ? o.?spec.?topology :
      request.resource.group == "cluster.x-k8s.io" ? o.?spec.?template.?spec : o.?spec).orValue({})))
  - name: versions
    expression: 'variables.specs.map(s, string(s.?version.orValue("")))'
  - name: templates # providers refer to a machine template in different places
    expression: >-
      variables.specs.map(s, string(s.?machineTemplate.?spec.?infrastructureRef.or(s.?machineTemplate.?infrastructureRef).or(
      s.?machineTemplate.?infrastructureTemplate).or(s.?infrastructureTemplate).or(s.?infrastructureRef).orValue({}).?name.orValue("")))
  # The name of a copy has only the first 49 characters of its original. A longer one is not recognized, since a new template may differ
  # only in the rest.
  - name: originals # empty for a template that is no copy
    expression: 'variables.templates.map(t, t.matches("-wl-[0-9a-f]{10}$") ? t.substring(0, t.size() - 14) : "")'
  # Versions are ordered as in writes.yaml.
  - name: comparable
    expression: 'variables.versions.all(v, v.matches("^v?[0-9]+[.][0-9]+([.][0-9]+)?([-+].*)?$") && !v.matches("[0-9]{21}"))'
  - name: verified # after a commit; empty if there is none
    expression: >-
      string(oldObject.?metadata.?annotations[?"windlass.dev/verified-version"].orValue("")).find("^v?[0-9]{1,9}[.][0-9]{1,9}[.][0-9]{1,9}([-+].*)?$")
  - name: compared # the old, the new and the verified version
    expression: 'variables.versions + [variables.verified == "" ? variables.versions[1] : variables.verified]'
  - name: releases
    expression: 'variables.compared.map(v, v.find("^v?[0-9.]+"))'
  - name: preReleases
    expression: '[0, 1, 2].map(i, variables.compared[i].substring(variables.releases[i].size()).find("^-(alpha|beta|rc)[0-9A-Za-z.-]*"))'
  - name: builds
    expression: '[0, 1, 2].map(i, variables.compared[i].substring(variables.releases[i].size() + variables.preReleases[i].size()))'
  - name: distributions
    expression: 'variables.builds.map(b, b.findAll("[A-Za-z]+"))'
  - name: ranks
    expression: >-
      [0, 1, 2].map(i, [variables.releases[i].replace("v", "") + (variables.releases[i].split(".").size() == 2 ? ".0" : ""),
      variables.preReleases[i] == "" ? "stable" : variables.preReleases[i], variables.builds[i]].map(part,
      part.findAll("[0-9]+|[A-Za-z]+").map(t, t.matches("^[0-9]") ? ("00000000000000000000" + t).substring(t.size()) : t).join(".")))
  - name: downgrades # from the old version, and from the verified one
    expression: >-
      [0, 2].map(i, variables.ranks[i][0] != variables.ranks[1][0] ? variables.ranks[1][0] < variables.ranks[i][0] :
      variables.ranks[i][1] != variables.ranks[1][1] ? variables.ranks[1][1] < variables.ranks[i][1] :
      variables.ranks[1][2] < variables.ranks[i][2] &&
      (variables.builds[1] == "" || variables.distributions[i] == variables.distributions[1]))
  - name: versionGoesBack # kubectl apply removes a version that was deleted from the manifest
    expression: 'variables.versions[0] != variables.versions[1] && (variables.versions[1] == "" || variables.comparable && variables.downgrades[0])'
  - name: undoesCommit # A commit that is not verified can be reverted.
    expression: 'variables.verified != "" && variables.versionGoesBack && (variables.versions[1] == "" || variables.downgrades[1])'
  - name: reverted
    expression: 'string(oldObject.?metadata.?annotations[?"windlass.dev/reverted-version"].orValue("")).find("[0-9.]+")'
  - name: templateGoesBack
    expression: >-
      variables.originals[0] != "" && variables.templates[0] != variables.templates[1] &&
      (variables.templates[1] == variables.originals[0] || variables.originals[1] != "")
  # The hub owns a field until another client changes its value. Each entry has the paths of the API version in which the hub wrote.
  - name: hubFields
    expression: >-
      oldObject.?metadata.?managedFields.orValue([]).map(m, m.?manager.orValue("") == "windlass-hub", dyn(m.?fieldsV1[?"f:spec"].orValue({}))).map(f,
      dyn(request.resource.group == "cluster.x-k8s.io" ? f[?"f:template"][?"f:spec"].orValue({}) : f))
  - name: upgraded # The name of a copy also survives a restore without managedFields.
    expression: >-
      variables.originals[0] != "" ||
      variables.hubFields.exists(f, ["f:version", "f:infrastructureRef", "f:infrastructureTemplate", "f:machineTemplate"].exists(k, k in f))
  - name: overruled # The annotations can be null after a server-side apply has removed the last one.
    expression: >-
      "annotations" in object.metadata && object.metadata.annotations != null && "fleet.windlass.dev/allow-version" in object.metadata.annotations &&
      object.metadata.annotations["fleet.windlass.dev/allow-version"] == variables.versions[1]
  - name: values # for the message
    expression: >-
      [0, 1].map(i, (variables.versions[i] == "" ? "no version" : "version " + variables.versions[i]) +
      (variables.templates[i] == "" ? "" : " and machine template " + variables.templates[i]))
  - name: cluster
    expression: >-
      string(oldObject.?spec.?clusterName.or(oldObject.?metadata.?labels[?"cluster.x-k8s.io/cluster-name"]).orValue("<cluster>"))
  # Images have no order, so the hub records on a Cluster which values its upgrades have replaced: "node.image=jan,node.image of gpu=jan-gpu".
  # While a commit of the hub is on its way, the GitOps tool writes in its place, and may be rolling back.
  - name: recorded
    expression: >-
      oldObject.?metadata.?annotations[?"windlass.dev/pending-commit"].hasValue() ? "" :
      string(oldObject.?metadata.?annotations[?"windlass.dev/earlier-variables"].orValue(""))
  - name: earlier
    expression: >-
      variables.recorded.split(",").map(e, e.split("=")).map(e, e.size() == 2, dyn({"label": dyn(e[0]), "value": dyn(e[1]),
      "path": dyn(e[0].split(" of ")[0].split(".")), "pool": dyn((e[0] + " of ").split(" of ")[1])}))
  - name: groups # that can have overrides, as they were and as they are; the one without a name stands for the Cluster
    expression: >-
      variables.specs.map(t, dyn([dyn({"name": dyn("")}),
      dyn({"name": dyn("control-plane"), "variables": dyn(t.?controlPlane.?variables.orValue({}))})]) +
      dyn(t.?workers.?machineDeployments.orValue([])) + dyn(t.?workers.?machinePools.orValue([])))
  # For each earlier value, the variables that its node group had and has. An override replaces the whole variable, and v1beta1 allows
  # several with one name. A pool that is added or removed has only one side.
  - name: effective
    expression: >-
      variables.earlier.map(e, dyn({"of": dyn(e), "sides": dyn([0, 1].map(i, variables.groups[i].filter(g, g.name == e.pool).map(g,
      g.?variables.?overrides.orValue([]).filter(v, v.name == e.path[0])).map(own,
      own.size() > 0 ? own : variables.specs[i].?variables.orValue([]).filter(v, v.name == e.path[0]))).map(found, found.size() > 0, found[0]))}))
  - name: changes # the values at the path, before and after; CEL has no recursion, so there is one step for each of its six keys
    expression: >-
      variables.effective.map(c, c.sides.size() == 2 && c.sides[0] != c.sides[1], [c.of].map(e, dyn({"of": dyn(e), "sides": dyn(c.sides.map(side,
      side.map(v, "value" in v, v.value)
      .map(v, e.path.size() <= 1 || type(v) == map && e.path[1] in v, e.path.size() <= 1 ? v : v[e.path[1]])
      .map(v, e.path.size() <= 2 || type(v) == map && e.path[2] in v, e.path.size() <= 2 ? v : v[e.path[2]])
      .map(v, e.path.size() <= 3 || type(v) == map && e.path[3] in v, e.path.size() <= 3 ? v : v[e.path[3]])
      .map(v, e.path.size() <= 4 || type(v) == map && e.path[4] in v, e.path.size() <= 4 ? v : v[e.path[4]])
      .map(v, e.path.size() <= 5 || type(v) == map && e.path[5] in v, e.path.size() <= 5 ? v : v[e.path[5]])
      .map(v, e.path.size() <= 6 || type(v) == map && e.path[6] in v, e.path.size() <= 6 ? v : v[e.path[6]])
      .map(v, type(v) == string || type(v) == int, string(v))))}))[0])
  - name: keepsClass # Another ClusterClass may have other variables.
    expression: 'variables.specs[0].?classRef.?name == variables.specs[1].?classRef.?name && variables.specs[0].?class == variables.specs[1].?class'
  # Without the variable, the templates of the ClusterClass choose the image. Cluster API has added a default before this policy runs.
  - name: reverts
    expression: >-
      variables.changes.filter(c, !(c.of.value in c.sides[0]) &&
      (c.of.value in c.sides[1] || c.sides[0].size() > 0 && c.sides[1].size() == 0 && variables.keepsClass))
  validations:
  - expression: >-
      variables.isCluster || !((variables.versionGoesBack || variables.templateGoesBack) && variables.upgraded || variables.undoesCommit) ||
      variables.overruled
    reason: Forbidden # After Invalid, kubectl apply --force and Flux's force delete the object to create it again.
    message: Windlass has upgraded this node group, and this change would undo that. To overrule this, set the annotation fleet.windlass.dev/allow-version
    messageExpression: >-
      "Windlass has upgraded this " + request.kind.kind + ", and this change would undo that: it has " + variables.values[0] + ", and would get " +
      variables.values[1] + (!variables.upgraded ? ". Restore that version in Git" :
      ". Update the manifest, chart values or code that you apply; 'windlass explain " + variables.cluster + "' prints the lines") +
      ". To go back on purpose, which replaces machines, first run: kubectl annotate " + request.kind.kind.lowerAscii() + " " +
      request.name + " -n " + request.namespace + " --overwrite fleet.windlass.dev/allow-version=" + variables.versions[1]
  - expression: >- # Cluster API itself refuses a lower version of a topology.
      !variables.isCluster || variables.recorded == "" || variables.versions[1] == "" || variables.reverts.size() == 0 || variables.overruled
    reason: Forbidden
    message: Windlass has upgraded this Cluster, and this change would undo that. To overrule this, set the annotation fleet.windlass.dev/allow-version
    messageExpression: >- # It shows only recorded values, since another one may be a secret.
      "Windlass has upgraded this Cluster, and this change would undo that: variable " + string(variables.reverts[0].of.label) +
      (variables.reverts[0].sides[1].size() == 0 ? " would be removed" : " would return to " + string(variables.reverts[0].of.value)) +
      ". Update the manifest, chart values or code that you apply; 'windlass explain " + request.name + "' prints the lines" +
      ". To go back on purpose, which replaces machines, first run: kubectl annotate clusters.cluster.x-k8s.io " +
      request.name + " -n " + request.namespace + " --overwrite fleet.windlass.dev/allow-version=" + variables.versions[1]
  - expression: >- # A GitOps tool can still hold a commit that the hub has reverted.
      variables.reverted == "" || variables.versions[0] == variables.versions[1] ||
      variables.releases[1].replace("v", "") != variables.reverted || variables.overruled
    reason: Forbidden
    message: Windlass has reverted the commit with this version. To overrule this, set the annotation fleet.windlass.dev/allow-version
    messageExpression: >-
      "Windlass has reverted the commit with version " + variables.versions[1] + ", because it was not applied in time. Let your tool fetch the " +
      "revert. To apply this version on purpose, which replaces machines, first run: kubectl annotate " + request.resource.resource + "." +
      request.resource.group + " " + request.name + " -n " + request.namespace + " --overwrite fleet.windlass.dev/allow-version=" + variables.versions[1]
  # The hub may not read admission policies. It finds out in a dry run whether the installed guard has the rules above.
  - expression: >-
      !request.dryRun || !("annotations" in object.metadata) || object.metadata.annotations == null ||
      !("windlass.dev/guard-probe" in object.metadata.annotations)
    reason: Forbidden
    message: The guard covers the variables of Clusters, and reverted commits
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-member-guard
spec: # windlass register --namespaces adds a namespaceSelector
  policyName: windlass-member-guard
  validationActions: [Deny]
