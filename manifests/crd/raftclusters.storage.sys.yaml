# Generated from the classes in crd/: ./mvnw -pl crd -am test -Dcrd.write=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    helm.sh/resource-policy: keep
  name: raftclusters.storage.sys
spec:
  group: storage.sys
  names:
    kind: RaftCluster
    plural: raftclusters
    shortNames:
    - rc
    - raft
    singular: raftcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .spec.replicas
      name: Replicas
      type: integer
    - jsonPath: .status.leader
      name: Leader
      type: string
    - jsonPath: .status.currentReconfigStep
      name: Step
      type: string
    - jsonPath: .status.mode
      name: Mode
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].reason"
      name: Reason
      type: string
    - jsonPath: .status.readyReplicas
      name: Ready
      priority: 1
      type: integer
    - jsonPath: .status.jointState
      name: Joint
      priority: 1
      type: string
    - jsonPath: .status.failureTolerance
      name: Tolerates
      priority: 1
      type: integer
    - jsonPath: .status.readyReadReplicas
      name: Read
      priority: 1
      type: integer
    - jsonPath: .status.access
      name: Access
      priority: 1
      type: string
    - jsonPath: .status.standby.role
      name: Role
      priority: 1
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              access:
                description: "Who may use the cluster. closed: the members require TLS and a login, and the operator generates what tls and auth leave unset. open: they have only the protection that tls and auth ask for. If unset, a new cluster is closed, and a running one keeps its mode"
                maxLength: 8
                type: string
                x-kubernetes-validations:
                - messageExpression: "'access ' + self + ' is unknown: use closed or open'"
                  rule: "self in ['closed', 'open']"
              acknowledgeUnsafe:
                default: false
                description: Must be true to use an unsafe mode. Unsafe modes lose acknowledged writes
                type: boolean
              affinity:
                description: Scheduling affinity of the pods
                properties:
                  nodeAffinity:
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            preference:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchFields:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                              type: object
                            weight:
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          type: object
                        type: array
                      requiredDuringSchedulingIgnoredDuringExecution:
                        properties:
                          nodeSelectorTerms:
                            items:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchFields:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                              type: object
                            type: array
                        type: object
                    type: object
                  podAffinity:
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            podAffinityTerm:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                topologyKey:
                                  type: string
                              type: object
                            weight:
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          type: object
                        type: array
                      requiredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                            mismatchLabelKeys:
                              items:
                                type: string
                              type: array
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            topologyKey:
                              type: string
                          type: object
                        type: array
                    type: object
                  podAntiAffinity:
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            podAffinityTerm:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                        type: object
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                topologyKey:
                                  type: string
                              type: object
                            weight:
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          type: object
                        type: array
                      requiredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                            mismatchLabelKeys:
                              items:
                                type: string
                              type: array
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            namespaces:
                              items:
                                type: string
                              type: array
                            topologyKey:
                              type: string
                          type: object
                        type: array
                    type: object
                type: object
              annotations:
                additionalProperties:
                  type: string
                description: Annotations for every object that the operator creates
                type: object
              auth:
                description: "Requires a login, with root's password from your Secret. If unset, the operator generates the Secret NAME-raft-root for a closed cluster, unless tls.clientCertificates is true"
                properties:
                  rootPasswordSecret:
                    description: The Secret with the password of the user root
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
                required:
                - rootPasswordSecret
                type: object
              backup:
                description: Backup destination and schedule
                properties:
                  archive:
                    default: false
                    description: "Continuously archive the Raft log to the destination. A new cluster can then be restored to any point in time, not only to the time of a backup"
                    type: boolean
                  destination:
                    description: Where backups are stored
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
                  drill:
                    description: "Cron schedule of the drill, which test-restores the newest backup. The value never disables the drill. If unset, the drill runs once a day"
                    maxLength: 128
                    type: string
                  retention:
                    description: "How long scheduled backups are kept. A backup is deleted when neither keepLast nor keepDays retains it. The newest backup is always kept. If unset, all backups are kept"
                    properties:
                      keepDays:
                        default: 0
                        description: "Number of days to keep each backup, 0 to 36500. The value 0 disables retention by age"
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                        x-kubernetes-validations:
                        - messageExpression: "'keepDays %d is outside 0..36500'.format([self])"
                          rule: self >= 0 && self <= 36500
                      keepLast:
                        default: 0
                        description: "Number of most recent backups to keep, 0 to 10000. The value 0 disables retention by count"
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                        x-kubernetes-validations:
                        - messageExpression: "'keepLast %d is outside 0..10000'.format([self])"
                          rule: self >= 0 && self <= 10000
                    type: object
                  schedule:
                    description: "Backup schedule in cron format: minute, hour, day of month, month, day of week. For example, 0 3 * * * runs every day at 03:00. If unset, backups are taken only on demand"
                    maxLength: 128
                    type: string
                  timeZone:
                    default: UTC
                    description: "Time zone of the schedule, for example Europe/Berlin"
                    maxLength: 64
                    type: string
                required:
                - destination
                type: object
              clientService:
                description: Type and annotations of the Service NAME-client
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: "Annotations for this Service only, such as the settings of a load balancer. They take precedence over spec.annotations"
                    type: object
                  behindGateway:
                    description: "Leaves out appProtocol: tcp, because an HTTPRoute or GRPCRoute refuses such a backend. Turn off the retries of the Gateway and of any service mesh, which may otherwise repeat writes"
                    type: boolean
                  type:
                    default: ClusterIP
                    description: "Type of the Service. NodePort and LoadBalancer admit clients from outside Kubernetes, so enable TLS and authentication first"
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
              electionTimeoutMs:
                default: 300
                description: "Raft's election timeout in milliseconds, 100 to 10000"
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'electionTimeoutMs %d is outside 100..10000'.format([self])"
                  rule: self >= 100 && self <= 10000
              env:
                description: Additional environment variables for the member container
                items:
                  properties:
                    name:
                      type: string
                    value:
                      type: string
                    valueFrom:
                      properties:
                        configMapKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              type: string
                            optional:
                              type: boolean
                          type: object
                        fieldRef:
                          properties:
                            apiVersion:
                              type: string
                            fieldPath:
                              type: string
                          type: object
                        fileKeyRef:
                          properties:
                            key:
                              type: string
                            optional:
                              type: boolean
                            path:
                              type: string
                            volumeName:
                              type: string
                          type: object
                        resourceFieldRef:
                          properties:
                            containerName:
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: "^[+-]?([0-9]{1,24}([.][0-9]{0,24})?|[.][0-9]{1,24})([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,2})?$"
                              x-kubernetes-int-or-string: true
                            resource:
                              type: string
                          type: object
                        secretKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              type: string
                            optional:
                              type: boolean
                          type: object
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: "env must not set RAFT_NAME, RAFT_PLACE, RAFT_BIND_ADDRESS, RAFT_DATA_DIR, RAFT_PEER_HOST, RAFT_CLIENT_PORT, RAFT_ETCD_PORT, RAFT_PEER_PORT, RAFT_ADMIN_PORT, RAFT_ADMIN_SECRETS, RAFT_TLS_DIR, RAFT_ELECTION_TIMEOUT_MILLIS, RAFT_SNAPSHOT_INTERVAL, RAFT_HISTORY_RETENTION, RAFT_SAFETY_MODE, RAFT_READ_REPLICA: the operator sets them"
                  rule: "self.all(e, !(e.name in 'RAFT_NAME, RAFT_PLACE, RAFT_BIND_ADDRESS, RAFT_DATA_DIR, RAFT_PEER_HOST, RAFT_CLIENT_PORT, RAFT_ETCD_PORT, RAFT_PEER_PORT, RAFT_ADMIN_PORT, RAFT_ADMIN_SECRETS, RAFT_TLS_DIR, RAFT_ELECTION_TIMEOUT_MILLIS, RAFT_SNAPSHOT_INTERVAL, RAFT_HISTORY_RETENTION, RAFT_SAFETY_MODE, RAFT_READ_REPLICA'.split(', ')))"
                - message: "RAFT_LOG_LEVEL in env is not one of error, warn, info, debug"
                  rule: "self.all(e, e.name != 'RAFT_LOG_LEVEL' || !has(e.value) || e.value in 'error, warn, info, debug'.split(', '))"
                - message: "RAFT_LOG_FORMAT in env is not one of text, json"
                  rule: "self.all(e, e.name != 'RAFT_LOG_FORMAT' || !has(e.value) || e.value in 'text, json'.split(', '))"
                - message: RAFT_FAULT_INJECTION in env must be true or false
                  rule: "self.all(e, e.name != 'RAFT_FAULT_INJECTION' || !has(e.value) || e.value in ['true', 'false'])"
                - message: RAFT_HISTORY_REVISIONS in env is not a number from 0 to 10000000
                  rule: "self.all(e, e.name != 'RAFT_HISTORY_REVISIONS' || !has(e.value) || (int(e.value) >= 0 && int(e.value) <= 10000000))"
              grants:
                description: "Other namespaces that may have RaftUsers of this cluster, and the keys that they get. The first grant that matches a namespace applies. The cluster must require a login"
                items:
                  properties:
                    namespaceLabels:
                      additionalProperties:
                        type: string
                      description: Labels that a namespace must all have. Whoever may label a namespace can get this grant
                      type: object
                      x-kubernetes-validations:
                      - message: namespaceLabels needs at least one label
                        rule: size(self) > 0
                      - message: namespaceLabels needs at least one label
                        rule: size(self) > 0
                    namespaces:
                      description: Names of the namespaces
                      items:
                        type: string
                      maxItems: 1000
                      minItems: 1
                      type: array
                    prefix:
                      default: "teams/{namespace}/"
                      description: "The beginning of the keys that a namespace may read and write. It ends with a slash, and may contain {namespace} once"
                      maxLength: 256
                      type: string
                      x-kubernetes-validations:
                      - message: "the prefix must end with a slash, and may contain {namespace} once"
                        rule: "self.matches('^[^{}]*([{]namespace[}])?[^{}]*/$')"
                      - message: "the prefix must end with a slash, and may contain {namespace} once"
                        rule: "self.matches('^[^{}]*([{]namespace[}])?[^{}]*/$')"
                    quota:
                      description: "Limits what the prefix holds, for all users together"
                      properties:
                        bytes:
                          description: "The most bytes of keys and values together, such as 100Mi or 500MB"
                          pattern: "^(0{0,14}[1-9][0-9]{0,14}([.][0-9]{1,9})?|0[.]0{0,8}[1-9][0-9]{0,8}) ?([kKmMgGtT][iI]?)?[bB]?$"
                          type: string
                        keys:
                          description: The most keys
                          minimum: 1.0
                          type: integer
                      type: object
                    readPrefixes:
                      description: Further prefixes that it may read. Each ends with a slash
                      items:
                        type: string
                      maxItems: 15
                      type: array
                      x-kubernetes-validations:
                      - message: each prefix must end with a slash
                        rule: "self.all(p, p.endsWith('/'))"
                      - message: each prefix must end with a slash
                        rule: "self.all(p, p.endsWith('/'))"
                  type: object
                  x-kubernetes-validations:
                  - message: a grant needs either namespaces or namespaceLabels
                    rule: has(self.namespaces) != has(self.namespaceLabels)
                maxItems: 64
                type: array
              healing:
                description: "Lets the operator replace a member whose Kubernetes node stays down, and move voters out of a node or zone that holds a majority. Off if unset. A member whose volume was deleted, or was local to a deleted node, is replaced in any case"
                properties:
                  afterSeconds:
                    default: 600
                    description: "Seconds for which a member's Kubernetes node must be unavailable before the member is replaced, 1 to 604800. A node must be ready for as long before a healthy voter moves to it"
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                    x-kubernetes-validations:
                    - messageExpression: "'afterSeconds %d is outside 1..604800'.format([self])"
                      rule: self >= 1 && self <= 604800
                type: object
              historyRetention:
                description: "How long the members keep past revisions for reads and watches, within a quarter of their memory for data. If unset, 10m. A change restarts the members one by one"
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - messageExpression: "'historyRetention ' + self + ' is not a number with one of the units s, m, h in 0s..24h, for example 10m'"
                  rule: "self.matches('^[0-9]{1,5}(s|m|h)$') && duration(self) <= duration('24h')"
              image:
                description: "Container image of the members, for example local/raft-node:latest"
                maxLength: 512
                minLength: 1
                type: string
              imagePullSecrets:
                description: Secrets with the credentials for pulling the image
                items:
                  properties:
                    name:
                      type: string
                  type: object
                type: array
              labels:
                additionalProperties:
                  type: string
                description: Labels for every object that the operator creates. The operator's own labels take precedence
                type: object
              maxTxnOps:
                description: "Maximum number of comparisons, and of operations in each branch, in a transaction of the etcd API. If unset, 128. A change restarts the members one by one"
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'maxTxnOps %d is outside 1..65536'.format([self])"
                  rule: self >= 1 && self <= 65536
              metricsPort:
                description: "Extra port of each pod, named metrics, for /livez, /readyz and /metrics without TLS and logins. Off if unset. A change restarts the members one by one"
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'metricsPort %d is outside 1024..65535'.format([self])"
                  rule: self >= 1024 && self <= 65535
                - messageExpression: "'metricsPort %d is used by another API of the members: choose another port, such as 2381'.format([self])"
                  rule: "!(self in [2379, 8080, 9000, 9090])"
              paused:
                default: false
                description: The operator changes nothing while this is true
                type: boolean
              podAnnotations:
                additionalProperties:
                  type: string
                description: Additional annotations for the pods
                type: object
              podLabels:
                additionalProperties:
                  type: string
                description: Additional labels for the pods. The operator's own labels take precedence
                type: object
              podSecurityContext:
                description: "Security context of the pods. Replaces the default, which runs as user and group 65532"
                properties:
                  appArmorProfile:
                    properties:
                      localhostProfile:
                        type: string
                      type:
                        type: string
                    type: object
                  fsGroup:
                    type: integer
                  fsGroupChangePolicy:
                    type: string
                  runAsGroup:
                    type: integer
                  runAsNonRoot:
                    type: boolean
                  runAsUser:
                    type: integer
                  seLinuxChangePolicy:
                    type: string
                  seLinuxOptions:
                    properties:
                      level:
                        type: string
                      role:
                        type: string
                      type:
                        type: string
                      user:
                        type: string
                    type: object
                  seccompProfile:
                    properties:
                      localhostProfile:
                        type: string
                      type:
                        type: string
                    type: object
                  supplementalGroups:
                    items:
                      type: integer
                    type: array
                  supplementalGroupsPolicy:
                    type: string
                  sysctls:
                    items:
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                      type: object
                    type: array
                  windowsOptions:
                    properties:
                      gmsaCredentialSpec:
                        type: string
                      gmsaCredentialSpecName:
                        type: string
                      hostProcess:
                        type: boolean
                      runAsUserName:
                        type: string
                    type: object
                type: object
              priorityClassName:
                description: Priority class of the pods
                maxLength: 253
                type: string
              readReplicas:
                default: 0
                description: "Number of read replicas, 0 to 32. A read replica serves reads and never votes. The Service NAME-read routes to the read replicas"
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'readReplicas %d is outside 0..32'.format([self])"
                  rule: self >= 0 && self <= 32
              reconfig:
                default: {}
                description: Limits on membership changes
                properties:
                  cooldownSeconds:
                    default: 60
                    description: "Seconds to wait after a membership change before the next one starts, 0 to 86400"
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                    x-kubernetes-validations:
                    - messageExpression: "'cooldownSeconds %d is outside 0..86400'.format([self])"
                      rule: self >= 0 && self <= 86400
                  maxParallel:
                    default: 1
                    description: "Maximum number of learners that catch up at the same time, 1 to 8"
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                    x-kubernetes-validations:
                    - messageExpression: "'maxParallel %d is outside 1..8'.format([self])"
                      rule: self >= 1 && self <= 8
                  rateLimit:
                    default: 1/min
                    description: "Maximum number of membership changes that can start per second, minute or hour, for example 1/min"
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: "'rateLimit ' + self + ' is not a number of changes per s, min or h, for example 1/min'"
                      rule: "self.matches('^[1-9][0-9]{0,3}/(s|min|h)$')"
                type: object
              replaceVolumes:
                description: Permits a change of storageClassName and a smaller storageSize. The operator then replaces the members and their volumes one at a time. Off if unset
                type: boolean
              replicaOf:
                description: "Makes the cluster a read-only standby that copies another cluster, the primary. Remove the field to promote the standby"
                properties:
                  endpoints:
                    description: "URLs of the primary's client port, for example https://eu.example:8080, or http://etcd:2379 for an etcd"
                    items:
                      maxLength: 300
                      type: string
                    maxItems: 9
                    minItems: 1
                    type: array
                    x-kubernetes-validations:
                    - message: "each endpoint of replicaOf must have the form https://HOST:PORT or http://HOST:PORT: put credentials in the Secret that secretName names"
                      rule: "self.all(e, e.matches(r'^https?://(([a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?[.])*[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?[.]?|((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])|\\[[0-9a-fA-F:.]+\\])(:[0-9]{1,5})?/?$'))"
                  kind:
                    description: "What the primary is: raftcluster (the default), or etcd for a move from a running etcd 3.4 or later. With etcd, removing replicaOf stops etcd's writes, and the cluster takes over once etcd is shut down. Until then, setting replicaOf again undoes the switch"
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: "'kind ' + self + ' is unknown: use raftcluster or etcd'"
                      rule: "self in ['', 'raftcluster', 'etcd']"
                  promotion:
                    description: "What happens when replicaOf is removed and the primary does not hand over. planned (the default): the standby waits until you confirm the code in the condition Promoted. automatic: it takes over once the primary has not answered for 10 s, although that may still accept writes. forced: the standby takes over after 10 s, even from a primary that answers. With kind etcd, automatic is the same as planned, and forced takes over even from an etcd that is lost or still runs"
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: "'promotion ' + self + ' is unknown: use automatic, planned or forced'"
                      rule: "self in ['', 'automatic', 'planned', 'forced']"
                  secretName:
                    description: "Name of a Secret in the same namespace with the credentials for the primary. It may contain username and password (a user with the role root), ca.crt (the CA to trust), and tls.crt and tls.key (a client certificate)"
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: '''secretName '' + self + '' is not the name of a Secret in the same namespace'''
                      rule: "self.matches('^([a-z0-9]([-.a-z0-9]*[a-z0-9])?)?$')"
                required:
                - endpoints
                type: object
              replicas:
                default: 3
                description: "Number of voting members, 1 to 9. The value 0 hibernates the cluster: its pods are deleted, and its volumes and membership are kept"
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'replicas %d is outside 0..9'.format([self])"
                  rule: self >= 0 && self <= 9
              resources:
                description: Resource requests and limits of the member container
                properties:
                  claims:
                    items:
                      properties:
                        name:
                          type: string
                        request:
                          type: string
                      type: object
                    type: array
                  limits:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: "^[+-]?([0-9]{1,24}([.][0-9]{0,24})?|[.][0-9]{1,24})([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,2})?$"
                      x-kubernetes-int-or-string: true
                    type: object
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: "^[+-]?([0-9]{1,24}([.][0-9]{0,24})?|[.][0-9]{1,24})([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,2})?$"
                      x-kubernetes-int-or-string: true
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "resources contains an invalid quantity: use values such as 500m for cpu or 512Mi for memory"
                  rule: "['cpu', 'memory', 'ephemeral-storage'].all(r, (!has(self.limits) || !(r in self.limits) || isQuantity(string(self.limits[r]))) && (!has(self.requests) || !(r in self.requests) || isQuantity(string(self.requests[r]))))"
                - messageExpression: "'a memory limit of ' + string(self.limits['memory']) + ' is less than a mebibyte: use the unit Mi, as in 512Mi'"
                  rule: "!has(self.limits) || !('memory' in self.limits) || !isQuantity(string(self.limits['memory'])) || !quantity(string(self.limits['memory'])).isLessThan(quantity('1Mi'))"
              restoreFrom:
                description: "Backup from which a new cluster is restored. Used only once, when the cluster is created"
                properties:
                  backup:
                    description: "Name of a RaftBackup in the same namespace. Without time or etcdRevision, later writes are not restored"
                    maxLength: 253
                    type: string
                  cluster:
                    description: "Name of the old RaftCluster, which need not exist any more. Without time or etcdRevision, its latest archived state is restored. Without destination, its files are sought where it stores them, or else in this cluster's backup.destination"
                    maxLength: 253
                    minLength: 1
                    type: string
                  destination:
                    description: Where the files are stored. Use it together with cluster or name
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
                  etcdRevision:
                    description: "Replay the archived log up to this revision, as etcdctl, changes and rewind print it"
                    minimum: 1.0
                    type: integer
                  name:
                    description: "Name of the backup within the destination, including its folder, for example demo-1b2c3d4e/monday. A RaftBackup shows this value in status.name. The folder alone means the latest archived state"
                    maxLength: 512
                    type: string
                  revision:
                    description: "No new restore accepts this field, which counted one lower than etcdctl. Use etcdRevision"
                    type: integer
                  time:
                    description: "After restoring the backup, replay the archived log up to this time, for example 2026-12-23T10:15:00Z"
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: '''time '' + self + '' is not a time like 2026-12-23T10:15:00Z'''
                      rule: "self == '' || self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?Z$')"
                type: object
                x-kubernetes-validations:
                - message: "restoreFrom needs exactly one of cluster, backup (a RaftBackup in the same namespace), and destination with name"
                  rule: "[has(self.backup) && self.backup != '', has(self.cluster), has(self.destination) && has(self.name) && self.name != ''].exists_one(given, given)"
                - message: "restoreFrom takes a time or an etcdRevision, not both"
                  rule: "[has(self.time) && self.time != '', has(self.etcdRevision), has(self.revision) && self.revision != 0].filter(given, given).size() <= 1"
              retainStorage:
                default: false
                description: "Keep the PersistentVolumeClaims of removed members, which you must then delete before a scale-out. Healing and replaceVolumes delete a replaced member's claim, but keep its PersistentVolume. Deleting the cluster keeps the claims in any case"
                type: boolean
              safetyMode:
                default: safe
                description: "How membership changes are performed. The mode safe uses learners and joint consensus. Each unsafe mode breaks one safety rule, to demonstrate why the rule is needed"
                enum:
                - safe
                - unsafe-early-vote
                - unsafe-identity-reuse
                - unsafe-no-joint
                type: string
                x-kubernetes-validations:
                - messageExpression: "'safetyMode is ' + oldSelf + ' and cannot be changed to ' + self + ': create a new RaftCluster instead'"
                  rule: self == oldSelf
              securityContext:
                description: "Security context of the member container. Replaces the default: no privileges, no capabilities and a read-only root file system"
                properties:
                  allowPrivilegeEscalation:
                    type: boolean
                  appArmorProfile:
                    properties:
                      localhostProfile:
                        type: string
                      type:
                        type: string
                    type: object
                  capabilities:
                    properties:
                      add:
                        items:
                          type: string
                        type: array
                      drop:
                        items:
                          type: string
                        type: array
                    type: object
                  privileged:
                    type: boolean
                  procMount:
                    type: string
                  readOnlyRootFilesystem:
                    type: boolean
                  runAsGroup:
                    type: integer
                  runAsNonRoot:
                    type: boolean
                  runAsUser:
                    type: integer
                  seLinuxOptions:
                    properties:
                      level:
                        type: string
                      role:
                        type: string
                      type:
                        type: string
                      user:
                        type: string
                    type: object
                  seccompProfile:
                    properties:
                      localhostProfile:
                        type: string
                      type:
                        type: string
                    type: object
                  windowsOptions:
                    properties:
                      gmsaCredentialSpec:
                        type: string
                      gmsaCredentialSpecName:
                        type: string
                      hostProcess:
                        type: boolean
                      runAsUserName:
                        type: string
                    type: object
                type: object
              snapshotInterval:
                default: 30s
                description: "Interval between a member's snapshots, for example 30s. A store above 32 MiB saves less often"
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - messageExpression: "'snapshotInterval ' + self + ' is not a number with one of the units ms, s, m, h, for example 30s'"
                  rule: "self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$')"
                - messageExpression: '''snapshotInterval '' + self + '' is outside 100ms..24h'''
                  rule: "!self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$') || (duration(self) >= duration('100ms') && duration(self) <= duration('24h'))"
              storageClassName:
                description: "Storage class of the volumes. If unset, new volumes get the default class, and existing ones keep theirs. A move to another class needs replaceVolumes"
                maxLength: 253
                type: string
              storageSize:
                default: 1Gi
                description: "Size of each member's volume, for example 1Gi. A smaller size needs replaceVolumes"
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - messageExpression: '''storageSize '' + self + '' is not a size like 1Gi'''
                  rule: isQuantity(self) && !quantity(self).isLessThan(quantity('1Ki'))
              tls:
                description: "The certificate for member and client connections. If unset, the operator issues one for a closed cluster, and an open one uses plain text. It can change while the cluster is running"
                properties:
                  clientCertificates:
                    default: false
                    description: Require clients to present a certificate signed by a trusted CA. Health and readiness checks need no certificate
                    type: boolean
                  secretName:
                    description: "Name of a Secret in the same namespace that contains tls.crt, tls.key and ca.crt, as created by cert-manager. The operator validates new files before it passes them to the members"
                    maxLength: 253
                    type: string
                  selfSigned:
                    default: false
                    description: "The operator acts as the certificate authority (CA) of this cluster: it issues and renews the members' certificate"
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: "tls needs exactly one of secretName (a Secret with tls.crt, tls.key and ca.crt) and selfSigned: true (the operator issues the certificate)"
                  rule: (has(self.secretName) && self.secretName != '') != self.selfSigned
              tolerations:
                description: Tolerations of the pods
                items:
                  properties:
                    effect:
                      type: string
                    key:
                      type: string
                    operator:
                      type: string
                    tolerationSeconds:
                      type: integer
                    value:
                      type: string
                  type: object
                type: array
              topologySpreadConstraints:
                description: Topology spread constraints of the pods
                items:
                  properties:
                    labelSelector:
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                            type: object
                          type: array
                        matchLabels:
                          additionalProperties:
                            type: string
                          type: object
                      type: object
                    matchLabelKeys:
                      items:
                        type: string
                      type: array
                    maxSkew:
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    minDomains:
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    nodeAffinityPolicy:
                      type: string
                    nodeTaintsPolicy:
                      type: string
                    topologyKey:
                      type: string
                    whenUnsatisfiable:
                      type: string
                  type: object
                type: array
              watchProgressNotifyInterval:
                description: "Interval between progress notifications to etcd watches that ask for them. If unset, 10m. A change restarts the members one by one"
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - messageExpression: "'watchProgressNotifyInterval ' + self + ' is not a number with one of the units ms, s, m, h in 100ms..24h, for example 5s'"
                  rule: "self.matches('^[0-9]{1,5}(ms|s|m|h)$') && duration(self) >= duration('100ms') && duration(self) <= duration('24h')"
            required:
            - image
            type: object
            x-kubernetes-validations:
            - fieldPath: .acknowledgeUnsafe
              messageExpression: "'safetyMode ' + self.safetyMode + ' loses acknowledged writes by design: set acknowledgeUnsafe: true to run it, or use safetyMode: safe'"
              rule: self.safetyMode == 'safe' || self.acknowledgeUnsafe
            - fieldPath: .replicaOf
              messageExpression: "'replicaOf cannot be used with safetyMode ' + self.safetyMode + ': a standby needs safetyMode: safe'"
              rule: self.safetyMode == 'safe' || !has(self.replicaOf)
          status:
            default:
              observedGeneration: -1
            properties:
              access:
                description: "The value of spec.access that is in effect: closed or open. The condition Closed says whether the members keep strangers out"
                type: string
              caConfigMap:
                description: "With TLS, the ConfigMap whose ca.crt verifies the members. It holds nothing else"
                type: string
              clusterId:
                description: Unique ID of the Raft cluster. The operator records it before it bootstraps the cluster
                type: string
              conditions:
                description: Current conditions of the cluster. docs/reference/conditions.md lists them all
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
              configurationIndex:
                description: Log index of the current configuration
                type: integer
              currentReconfigStep:
                description: Current step of the membership change in progress
                enum:
                - ""
                - AddLearner
                - CatchUp
                - CommitNew
                - EnterJoint
                - LeaderTransfer
                - LeaveJoint
                - UnsafeConfiguration
                - UnsafePeers
                type: string
              dataMiB:
                description: "MiB of memory that the data takes on each member, rounded up by a few percent. The operator refuses an update that leaves less"
                type: integer
              endpoint:
                description: URL of the etcd API for clients in this Kubernetes cluster
                type: string
              failureTolerance:
                description: Number of healthy members that can fail without stopping writes
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              image:
                description: Newest image with which a member has been ready. Backups and the archive use it
                type: string
              jointState:
                description: "State of the joint consensus change, during which decisions need a majority of both the old and the new voters"
                enum:
                - committed
                - entering
                - leaving
                - none
                type: string
              lastReconfigAt:
                description: When the last membership change started
                type: string
              lastReconfigEndedAt:
                description: When the last membership change ended
                type: string
              leader:
                description: Name of the current leader
                type: string
              members:
                description: "Current members, and the pods of joining or removed members"
                items:
                  properties:
                    caughtUp:
                      description: Whether the member has durably stored the leader's log
                      type: boolean
                    incarnation:
                      description: Unique ID of the member's data directory. Empty until it is known
                      type: string
                    kubernetesNode:
                      description: Kubernetes node of the member's pod. Empty if the pod has none
                      type: string
                    lag:
                      description: "Number of log entries by which the member lags behind the leader, rounded up to a power of two. Sampled at the last status change"
                      type: integer
                    lastHeartbeat:
                      description: When the leader last heard from the member. Sampled at the last status change
                      type: string
                    nodeID:
                      description: Name of the member's pod
                      type: string
                    role:
                      description: Role of the member in the current configuration
                      enum:
                      - leader
                      - learner
                      - leaving
                      - outside
                      - read-replica
                      - voter
                      type: string
                    transfer:
                      description: "Bytes, rate and time left of the snapshot that the member is receiving. Empty if it receives none"
                      type: string
                    votesIn:
                      description: "In a joint configuration, the voters to which the member belongs: old, new or both. Otherwise empty"
                      type: string
                    zone:
                      description: Zone of that Kubernetes node. Empty if it is unknown
                      type: string
                  required:
                  - nodeID
                  - incarnation
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - nodeID
                - incarnation
                x-kubernetes-list-type: map
              mode:
                description: "Either safe, or UNSAFE followed by the safety rule that the mode breaks"
                type: string
              observedGeneration:
                description: Generation of the spec that this status reflects
                type: integer
              phase:
                description: One-word summary of the cluster's state. See the conditions for details
                enum:
                - Degraded
                - Hibernated
                - Pending
                - QuorumLost
                - Ready
                - Reconfiguring
                type: string
              readyReadReplicas:
                description: Number of read replicas whose pod is ready
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              readyReplicas:
                description: Number of voting members whose pod is ready
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                description: Number of pods
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              rootSecret:
                description: "The Secret with root's password, if the operator sets that password"
                type: string
              selector:
                description: Label selector of the pods
                type: string
              standby:
                description: "Role and delay of a cluster that is a standby, was one, or has had one"
                properties:
                  confirmation:
                    description: "During a move from etcd, the code of a question that only a person can answer. The conditions give the question. To confirm it, copy the code into the annotation storage.sys/confirm"
                    type: string
                  delayRevisions:
                    description: "How far a standby is behind its primary, in revisions, or -1 if that is unknown. A delay of less than a second counts as 0"
                    type: integer
                  delaySeconds:
                    description: "How far a standby is behind its primary, in whole seconds, or -1 if that is unknown. Updated at most every 10 seconds"
                    type: integer
                  epoch:
                    description: Increases with each promotion
                    type: integer
                  promotedAtRevision:
                    description: "A promoted cluster has every write of the former primary up to this revision of the HTTP API, which is one lower than that of etcdctl"
                    type: integer
                  role:
                    description: "One of primary, standby, promoting and fenced. Only a primary accepts writes"
                    type: string
                  updatedAt:
                    description: "When the reported delay, or the message of the Replicating condition, last changed"
                    type: string
                type: object
              storageSize:
                description: Size that every member's volume has reached. spec.storageSize cannot be set below this value without spec.replaceVolumes
                maxLength: 32
                type: string
              term:
                description: Raft term of the leader
                type: integer
              violations:
                description: Safety violations that the members detected in an unsafe mode
                items:
                  type: string
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - messageExpression: "'the name ' + self.metadata.name + ' must start with a letter, consist of a-z, 0-9 and -, and have at most 40 characters: pods and services are named after it'"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"
        - fieldPath: .spec.tls.secretName
          messageExpression: "'secretName ' + self.spec.tls.secretName + ' is reserved for the operator: give the Secret another name'"
          rule: "!has(self.spec.tls) || !has(self.spec.tls.secretName) || !(self.spec.tls.secretName in [self.metadata.name + '-raft-tls', self.metadata.name + '-raft-authority', self.metadata.name + '-raft-admin'])"
        - fieldPath: .spec.storageSize
          messageExpression: "'storageSize ' + self.spec.storageSize + ' is smaller than ' + self.status.storageSize + ', the current size of the volumes: set replaceVolumes: true to move the members to smaller volumes'"
          rule: self.spec.storageSize == oldSelf.spec.storageSize || !has(self.status) || !has(self.status.storageSize) || !isQuantity(self.status.storageSize) || (has(self.spec.replaceVolumes) && self.spec.replaceVolumes) || (has(oldSelf.spec.replaceVolumes) && oldSelf.spec.replaceVolumes) || !isQuantity(self.spec.storageSize) || quantity(self.spec.storageSize).compareTo(quantity(self.status.storageSize)) >= 0
        - fieldPath: .spec.restoreFrom
          message: "restoreFrom can be set only on a cluster that has no data yet: create a new RaftCluster to restore a backup"
          rule: '!has(self.spec.restoreFrom) || (has(oldSelf.spec.restoreFrom) && self.spec.restoreFrom == oldSelf.spec.restoreFrom) || !has(self.status) || !has(self.status.configurationIndex) || self.status.configurationIndex == 0'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
