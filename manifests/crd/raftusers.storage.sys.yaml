# Generated from the classes in crd/: ./mvnw -pl crd -am test -Dcrd.write=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    helm.sh/resource-policy: keep
  name: raftusers.storage.sys
spec:
  group: storage.sys
  names:
    kind: RaftUser
    plural: raftusers
    singular: raftuser
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.cluster
      name: Cluster
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .status.secretName
      name: Secret
      type: string
    - jsonPath: .status.quotaUsed
      name: Quota
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].reason"
      name: Reason
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              cluster:
                description: "Name of the RaftCluster. If you change it, the user leaves the former cluster"
                maxLength: 40
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              clusterNamespace:
                description: "Namespace of the RaftCluster, if that is another one. The cluster must have a grant for this user's namespace"
                maxLength: 63
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              login:
                default: password
                description: How the user logs in. A certificate needs spec.tls.clientCertificates of the RaftCluster
                enum:
                - certificate
                - password
                type: string
              passwordSecret:
                description: "The Secret with the password. Without it, the operator generates one"
                properties:
                  key:
                    default: password
                    description: Key of the password in the Secret
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of a Secret in the same namespace
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              prefixes:
                description: "The keys that the user may use. With clusterNamespace, they must lie within the grant, and a user without prefixes gets all that is granted"
                items:
                  properties:
                    access:
                      default: readwrite
                      description: What the user may do
                      enum:
                      - read
                      - readwrite
                      - write
                      type: string
                    prefix:
                      description: "The beginning of the keys. End it with a slash, or orders would include orders-test"
                      maxLength: 512
                      minLength: 1
                      type: string
                    quota:
                      description: "Limits what the prefix holds, whoever writes it"
                      properties:
                        bytes:
                          description: "The most bytes of keys and values together, such as 100Mi or 500MB"
                          minimum: 1.0
                          pattern: "^(0{0,14}[1-9][0-9]{0,14}([.][0-9]{1,9})?|0[.]0{0,8}[1-9][0-9]{0,8}) ?([kKmMgGtT][iI]?)?[bB]?$"
                          x-kubernetes-int-or-string: true
                        keys:
                          description: The most keys
                          minimum: 1.0
                          type: integer
                      type: object
                  required:
                  - prefix
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - prefix
                x-kubernetes-list-type: map
              secretAnnotations:
                additionalProperties:
                  type: string
                description: "Annotations for the user's Secret, for example for a tool that restarts pods when it changes"
                type: object
            required:
            - cluster
            type: object
            x-kubernetes-validations:
            - message: "passwordSecret needs login: password"
              rule: self.login == 'password' || !has(self.passwordSecret)
            - fieldPath: .prefixes
              message: "list the user's prefixes, or set clusterNamespace to get those that a cluster in another namespace grants"
              rule: has(self.prefixes) || has(self.clusterNamespace)
            - fieldPath: .prefixes
              message: "with clusterNamespace, a user has at most 16 prefixes, and the cluster's grant sets the quota"
              rule: "!has(self.clusterNamespace) || !has(self.prefixes) || (size(self.prefixes) <= 16 && self.prefixes.all(p, !has(p.quota)))"
          status:
            default:
              observedGeneration: -1
            properties:
              conditions:
                description: Current conditions of the user
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                description: Generation of the spec that this status reflects
                type: integer
              quotaUsed:
                description: "How full the fullest quota is, such as 42%"
                type: string
              quotas:
                description: The use of each quota. It is absent while the cluster cannot be asked
                items:
                  properties:
                    bytes:
                      description: Bytes of keys and values
                      type: integer
                    keys:
                      description: Number of keys
                      type: integer
                    maxBytes:
                      description: The limit on bytes
                      type: integer
                    maxKeys:
                      description: The limit on keys
                      type: integer
                    prefix:
                      description: The prefix
                      type: string
                  type: object
                type: array
              secretName:
                description: "The Secret with the endpoint and the credentials, once it exists"
                type: string
              warnings:
                description: "Prefixes that work as written, but probably not as they were meant"
                items:
                  type: string
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: "a RaftUser cannot be root: set spec.auth of the RaftCluster instead"
          rule: self.metadata.name != 'root'
        - message: "the name can have at most 63 characters, because it goes into a label and a certificate"
          rule: size(self.metadata.name) <= 63
    served: true
    storage: true
    subresources:
      status: {}
