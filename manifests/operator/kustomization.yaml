apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
# To use your registry, change newName. The default is a second name in the image archive. No
# registry can have that name, so the patch below can safely allow pulls.
images:
  - name: docker.io/local/raft-operator
    newName: raftcluster.invalid/raft-operator
patches:
  - target: {kind: Deployment, name: raftcluster-operator}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/imagePullPolicy, value: IfNotPresent}
