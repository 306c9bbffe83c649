# Generated from the classes in crd/: ./mvnw -pl crd -am test -Dcrd.write=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    helm.sh/resource-policy: keep
  name: raftbackups.storage.sys
spec:
  group: storage.sys
  names:
    kind: RaftBackup
    plural: raftbackups
    singular: raftbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.etcdRevision
      name: Etcd Revision
      type: integer
    - jsonPath: .spec.cluster
      name: Cluster
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.sizeBytes
      name: Bytes
      type: integer
    - jsonPath: .status.duration
      name: Took
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Verified\")].status"
      name: Verified
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].reason"
      name: Reason
      type: string
    - jsonPath: .status.location
      name: Location
      priority: 1
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              allowUnconfirmed:
                description: "Take the backup even if no majority of the members confirms that it is current. Such a backup may lack acknowledged writes, and has status.unconfirmed"
                type: boolean
              cluster:
                description: "Name of the RaftCluster to back up, in the same namespace"
                maxLength: 40
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: "cluster cannot be changed: create another RaftBackup"
                  rule: self == oldSelf
              destination:
                description: Where to store the backup. Defaults to spec.backup.destination of the RaftCluster
                properties:
                  azure:
                    description: Store backups in Azure Blob Storage
                    properties:
                      account:
                        description: Name of the storage account
                        maxLength: 24
                        minLength: 3
                        type: string
                      container:
                        description: "Name of the container, which must exist"
                        maxLength: 63
                        minLength: 3
                        type: string
                      credentialsSecret:
                        description: Name of a Secret in the same namespace that contains either AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN. Its optional key ca.crt holds the certificate authorities of the endpoint
                        maxLength: 253
                        minLength: 1
                        type: string
                      endpoint:
                        description: "URL of the account. If unset, https://ACCOUNT.blob.core.windows.net is used"
                        maxLength: 512
                        type: string
                      prefix:
                        description: "Prefix of all blob names, for example raft/production"
                        maxLength: 512
                        type: string
                    required:
                    - account
                    - container
                    - credentialsSecret
                    type: object
                  encryption:
                    description: Encrypt backups and the archived log in the age format
                    properties:
                      keySecret:
                        description: "Name of a Secret in the same namespace whose entry key.txt holds keys from age-keygen -pq=false. The first key encrypts new files, and all keys open older ones. Keep a copy outside the Kubernetes cluster"
                        maxLength: 253
                        minLength: 1
                        type: string
                      recipients:
                        description: "Further public keys that can open new files, such as that of a key which is kept offline"
                        items:
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-validations:
                        - message: "a recipient is a public key, as age-keygen -y prints it for a key from age-keygen -pq=false"
                          rule: "self.all(key, key.startsWith('age1') && key.size() == 62)"
                    required:
                    - keySecret
                    type: object
                  persistentVolumeClaim:
                    description: Store backups on a persistent volume
                    properties:
                      claimName:
                        description: Name of a PersistentVolumeClaim in the same namespace
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - claimName
                    type: object
                  s3:
                    description: Store backups in a bucket of Amazon S3 or an S3-compatible object store
                    properties:
                      bucket:
                        description: "Name of the bucket, which must exist"
                        maxLength: 253
                        minLength: 1
                        type: string
                      credentialsSecret:
                        description: Name of a Secret in the same namespace that contains AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Its optional key ca.crt holds the certificate authorities of the endpoint
                        maxLength: 253
                        type: string
                      endpoint:
                        description: "URL of an S3-compatible object store, for example https://minio.example:9000. If unset, Amazon S3 is used"
                        maxLength: 512
                        type: string
                      prefix:
                        description: "Prefix of all object names, for example raft/production"
                        maxLength: 512
                        type: string
                      region:
                        default: us-east-1
                        description: Region of the bucket
                        maxLength: 64
                        type: string
                      serviceAccountName:
                        description: "Service account whose role grants access to the bucket, as an alternative to a Secret. Only the pods that transfer backups use it; the members do not"
                        maxLength: 253
                        type: string
                      virtualHosted:
                        description: "Put the bucket's name in front of the endpoint's host name, and not into the path. Alibaba's and Tencent's stores need that"
                        type: boolean
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "a destination needs exactly one of persistentVolumeClaim, s3 and azure"
                  rule: "[has(self.persistentVolumeClaim), has(self.s3), has(self.azure)].exists_one(given, given)"
            required:
            - cluster
            type: object
          status:
            default:
              observedGeneration: -1
            properties:
              checksum:
                description: SHA-256 checksum of the backup file
                type: string
              completedAt:
                description: When the backup completed
                type: string
              conditions:
                description: Current conditions of the backup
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
              destination:
                description: "Destination that holds the backup, as configured when the backup was taken"
                properties:
                  azure:
                    description: Store backups in Azure Blob Storage
                    properties:
                      account:
                        description: Name of the storage account
                        maxLength: 24
                        minLength: 3
                        type: string
                      container:
                        description: "Name of the container, which must exist"
                        maxLength: 63
                        minLength: 3
                        type: string
                      credentialsSecret:
                        description: Name of a Secret in the same namespace that contains either AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN. Its optional key ca.crt holds the certificate authorities of the endpoint
                        maxLength: 253
                        minLength: 1
                        type: string
                      endpoint:
                        description: "URL of the account. If unset, https://ACCOUNT.blob.core.windows.net is used"
                        maxLength: 512
                        type: string
                      prefix:
                        description: "Prefix of all blob names, for example raft/production"
                        maxLength: 512
                        type: string
                    required:
                    - account
                    - container
                    - credentialsSecret
                    type: object
                  encryption:
                    description: Encrypt backups and the archived log in the age format
                    properties:
                      keySecret:
                        description: "Name of a Secret in the same namespace whose entry key.txt holds keys from age-keygen -pq=false. The first key encrypts new files, and all keys open older ones. Keep a copy outside the Kubernetes cluster"
                        maxLength: 253
                        minLength: 1
                        type: string
                      recipients:
                        description: "Further public keys that can open new files, such as that of a key which is kept offline"
                        items:
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-validations:
                        - message: "a recipient is a public key, as age-keygen -y prints it for a key from age-keygen -pq=false"
                          rule: "self.all(key, key.startsWith('age1') && key.size() == 62)"
                    required:
                    - keySecret
                    type: object
                  persistentVolumeClaim:
                    description: Store backups on a persistent volume
                    properties:
                      claimName:
                        description: Name of a PersistentVolumeClaim in the same namespace
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - claimName
                    type: object
                  s3:
                    description: Store backups in a bucket of Amazon S3 or an S3-compatible object store
                    properties:
                      bucket:
                        description: "Name of the bucket, which must exist"
                        maxLength: 253
                        minLength: 1
                        type: string
                      credentialsSecret:
                        description: Name of a Secret in the same namespace that contains AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Its optional key ca.crt holds the certificate authorities of the endpoint
                        maxLength: 253
                        type: string
                      endpoint:
                        description: "URL of an S3-compatible object store, for example https://minio.example:9000. If unset, Amazon S3 is used"
                        maxLength: 512
                        type: string
                      prefix:
                        description: "Prefix of all object names, for example raft/production"
                        maxLength: 512
                        type: string
                      region:
                        default: us-east-1
                        description: Region of the bucket
                        maxLength: 64
                        type: string
                      serviceAccountName:
                        description: "Service account whose role grants access to the bucket, as an alternative to a Secret. Only the pods that transfer backups use it; the members do not"
                        maxLength: 253
                        type: string
                      virtualHosted:
                        description: "Put the bucket's name in front of the endpoint's host name, and not into the path. Alibaba's and Tencent's stores need that"
                        type: boolean
                    required:
                    - bucket
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "a destination needs exactly one of persistentVolumeClaim, s3 and azure"
                  rule: "[has(self.persistentVolumeClaim), has(self.s3), has(self.azure)].exists_one(given, given)"
              duration:
                description: "How long the backup took, for example 12s"
                type: string
              etcdRevision:
                description: "Latest revision that the backup contains, as etcdctl, changes and rewind print it"
                type: integer
              location:
                description: Location of the backup file
                type: string
              member:
                description: Member from which the backup was taken
                type: string
              name:
                description: Name of the backup within the destination. Use it as spec.restoreFrom.name
                type: string
              observedGeneration:
                description: Generation of the spec that this status reflects
                type: integer
              phase:
                description: Current phase of the backup
                enum:
                - Failed
                - Pending
                - Running
                - Succeeded
                type: string
              revision:
                description: "Latest revision that the backup contains, as the HTTP API counts it"
                type: integer
              sizeBytes:
                description: Size of the backup file in bytes
                type: integer
              startedAt:
                description: When the backup started
                type: string
              unconfirmed:
                description: True if no majority of the members confirmed that the backup is current. It may lack acknowledged writes
                type: boolean
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - messageExpression: "'the name ' + self.metadata.name + ' must consist of a-z, 0-9 and -, and have at most 63 characters: files and pods are named after it'"
          rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')"
    served: true
    storage: true
    subresources:
      status: {}
