apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
# A Kubernetes node that lacks docker.io/local/raft-operator would pull it from an account on Docker
# Hub that this project does not control. The image archive also has the name below, which no
# registry can have. To use your registry, change newName.
images:
  - name: docker.io/local/raft-operator
    newName: raftcluster.invalid/raft-operator
