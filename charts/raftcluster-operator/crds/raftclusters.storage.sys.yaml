# Generated from the classes in crd/: ./mvnw -pl crd test -Dcrd.write=true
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
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              acknowledgeUnsafe:
                default: false
                description: "Must be true for an unsafe mode, which loses acknowledged writes"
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
                description: Annotations of every object that the operator makes
                type: object
              backup:
                description: Where and when backups are made
                properties:
                  archive:
                    default: false
                    description: "Write the log to the destination all the time: a new cluster can then begin at any moment, not only at that of a backup"
                    type: boolean
                  destination:
                    description: Where backups are kept
                    properties:
                      persistentVolumeClaim:
                        description: A volume
                        properties:
                          claimName:
                            description: PersistentVolumeClaim of the same namespace
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - claimName
                        type: object
                      s3:
                        description: "A bucket of AWS, or of a store that speaks the same protocol"
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist"
                            maxLength: 253
                            minLength: 1
                            type: string
                          credentialsSecret:
                            description: Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
                            maxLength: 253
                            type: string
                          endpoint:
                            description: "Address of an S3-compatible store, for example https://minio.example:9000; AWS's own when absent"
                            maxLength: 512
                            type: string
                          prefix:
                            description: "Begins the names of all files, for example raft/production"
                            maxLength: 512
                            type: string
                          region:
                            default: us-east-1
                            description: Region of the bucket
                            maxLength: 64
                            type: string
                          serviceAccountName:
                            description: "Service account with a role for the bucket, in the place of a Secret. It is that of the pods which carry backups, not of the members"
                            maxLength: 253
                            type: string
                        required:
                        - bucket
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a destination needs exactly one of persistentVolumeClaim and s3
                      rule: has(self.persistentVolumeClaim) != has(self.s3)
                  drill:
                    description: "When the newest backup is restored on trial, as schedule writes it; never turns that off. Once a day when absent"
                    maxLength: 128
                    type: string
                  retention:
                    description: "For how long scheduled backups are kept: one goes when neither rule keeps it. The newest is always kept. All are kept when absent"
                    properties:
                      keepDays:
                        default: 0
                        description: "Keeps each for so many days, 0 to 36500; 0: its age keeps none"
                        type: integer
                        x-kubernetes-validations:
                        - messageExpression: "'keepDays %d is outside 0..36500'.format([self])"
                          rule: self >= 0 && self <= 36500
                      keepLast:
                        default: 0
                        description: "Keeps so many of the newest, 0 to 10000; 0: their number keeps none"
                        type: integer
                        x-kubernetes-validations:
                        - messageExpression: "'keepLast %d is outside 0..10000'.format([self])"
                          rule: self >= 0 && self <= 10000
                    type: object
                  schedule:
                    description: "When backups are made, as cron writes it: minute, hour, day of the month, month, day of the week. 0 3 * * * is every night at three. Only on demand when absent"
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
              electionTimeoutMs:
                default: 300
                description: "Raft's election timeout in milliseconds, 100 to 10000"
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'electionTimeoutMs %d is outside 100..10000'.format([self])"
                  rule: self >= 100 && self <= 10000
              env:
                description: More environment variables of the node's container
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
                - message: "env must not set RAFT_NAME, RAFT_PLACE, RAFT_BIND_ADDRESS, RAFT_DATA_DIR, RAFT_PEER_HOST, RAFT_CLIENT_PORT, RAFT_ETCD_PORT, RAFT_PEER_PORT, RAFT_ADMIN_PORT, RAFT_ADMIN_SECRETS, RAFT_TLS_DIR, RAFT_ELECTION_TIMEOUT_MILLIS, RAFT_SNAPSHOT_INTERVAL, RAFT_SAFETY_MODE, RAFT_READ_REPLICA: the operator sets them"
                  rule: "self.all(e, !(e.name in 'RAFT_NAME, RAFT_PLACE, RAFT_BIND_ADDRESS, RAFT_DATA_DIR, RAFT_PEER_HOST, RAFT_CLIENT_PORT, RAFT_ETCD_PORT, RAFT_PEER_PORT, RAFT_ADMIN_PORT, RAFT_ADMIN_SECRETS, RAFT_TLS_DIR, RAFT_ELECTION_TIMEOUT_MILLIS, RAFT_SNAPSHOT_INTERVAL, RAFT_SAFETY_MODE, RAFT_READ_REPLICA'.split(', ')))"
                - message: "RAFT_LOG_LEVEL in env is not one of error, warn, info, debug"
                  rule: "self.all(e, e.name != 'RAFT_LOG_LEVEL' || !has(e.value) || e.value in 'error, warn, info, debug'.split(', '))"
                - message: "RAFT_LOG_FORMAT in env is not one of text, json"
                  rule: "self.all(e, e.name != 'RAFT_LOG_FORMAT' || !has(e.value) || e.value in 'text, json'.split(', '))"
                - message: RAFT_FAULT_INJECTION in env is not true or false
                  rule: "self.all(e, e.name != 'RAFT_FAULT_INJECTION' || !has(e.value) || e.value in ['true', 'false'])"
                - message: RAFT_HISTORY_REVISIONS in env is not a number from 0 to 10000000
                  rule: "self.all(e, e.name != 'RAFT_HISTORY_REVISIONS' || !has(e.value) || (int(e.value) >= 0 && int(e.value) <= 10000000))"
              image:
                description: "Image of the node, for example local/raft-node:latest"
                maxLength: 512
                minLength: 1
                type: string
              imagePullSecrets:
                description: Secrets with the credentials of the image's registry
                items:
                  properties:
                    name:
                      type: string
                  type: object
                type: array
              labels:
                additionalProperties:
                  type: string
                description: Labels of every object that the operator makes; its own labels win
                type: object
              paused:
                default: false
                description: The operator changes nothing while this is true
                type: boolean
              podAnnotations:
                additionalProperties:
                  type: string
                description: More annotations of the pods
                type: object
              podLabels:
                additionalProperties:
                  type: string
                description: More labels of the pods; the operator's own labels win
                type: object
              podSecurityContext:
                description: "Security context of the pods, in the place of the operator's own (user and group 65532)"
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
                description: "Number of members that answer reads and never vote, 0 to 32. The Service NAME-read leads to them"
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
                    description: "Pause after a change before the next one starts, in seconds, 0 to 86400"
                    type: integer
                    x-kubernetes-validations:
                    - messageExpression: "'cooldownSeconds %d is outside 0..86400'.format([self])"
                      rule: self >= 0 && self <= 86400
                  maxParallel:
                    default: 1
                    description: "Learners that may catch up at once, 1 to 8"
                    type: integer
                    x-kubernetes-validations:
                    - messageExpression: "'maxParallel %d is outside 1..8'.format([self])"
                      rule: self >= 1 && self <= 8
                  rateLimit:
                    default: 1/min
                    description: "Changes that may start per second, minute or hour, e.g. 1/min"
                    maxLength: 16
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: "'rateLimit ' + self + ' is not a number of changes per s, min or h, for example 1/min'"
                      rule: "self.matches('^[1-9][0-9]{0,3}/(s|min|h)$')"
                type: object
              replicas:
                default: 3
                description: "Number of voting members, 1 to 9. 0 hibernates the cluster: its pods go, its volumes and its membership stay"
                type: integer
                x-kubernetes-validations:
                - messageExpression: "'replicas %d is outside 0..9'.format([self])"
                  rule: self >= 0 && self <= 9
              resources:
                description: Resources of the node's container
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
                      x-kubernetes-int-or-string: true
                    type: object
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      x-kubernetes-int-or-string: true
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "resources has a quantity that is none; such are 500m of cpu, 512Mi of memory"
                  rule: "['cpu', 'memory', 'ephemeral-storage'].all(r, (!has(self.limits) || !(r in self.limits) || isQuantity(string(self.limits[r]))) && (!has(self.requests) || !(r in self.requests) || isQuantity(string(self.requests[r]))))"
                - messageExpression: "'a memory limit of ' + string(self.limits['memory']) + ' is less than a mebibyte: Mi is the unit, as in 512Mi'"
                  rule: "!has(self.limits) || !('memory' in self.limits) || !isQuantity(string(self.limits['memory'])) || !quantity(string(self.limits['memory'])).isLessThan(quantity('1Mi'))"
              restoreFrom:
                description: "Backup that a new cluster begins with. Read when the cluster is born, and never again"
                properties:
                  backup:
                    description: RaftBackup of the same namespace
                    maxLength: 253
                    type: string
                  destination:
                    description: "Where the backup is kept, when no RaftBackup tells"
                    properties:
                      persistentVolumeClaim:
                        description: A volume
                        properties:
                          claimName:
                            description: PersistentVolumeClaim of the same namespace
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - claimName
                        type: object
                      s3:
                        description: "A bucket of AWS, or of a store that speaks the same protocol"
                        properties:
                          bucket:
                            description: "Name of the bucket, which must exist"
                            maxLength: 253
                            minLength: 1
                            type: string
                          credentialsSecret:
                            description: Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
                            maxLength: 253
                            type: string
                          endpoint:
                            description: "Address of an S3-compatible store, for example https://minio.example:9000; AWS's own when absent"
                            maxLength: 512
                            type: string
                          prefix:
                            description: "Begins the names of all files, for example raft/production"
                            maxLength: 512
                            type: string
                          region:
                            default: us-east-1
                            description: Region of the bucket
                            maxLength: 64
                            type: string
                          serviceAccountName:
                            description: "Service account with a role for the bucket, in the place of a Secret. It is that of the pods which carry backups, not of the members"
                            maxLength: 253
                            type: string
                        required:
                        - bucket
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: a destination needs exactly one of persistentVolumeClaim and s3
                      rule: has(self.persistentVolumeClaim) != has(self.s3)
                  name:
                    description: "Name of the backup there, with its folder: status.name of its RaftBackup, for example demo-1b2c3d4e/monday"
                    maxLength: 512
                    type: string
                  revision:
                    description: "Go on from there to this revision, by the archived log"
                    type: integer
                  time:
                    description: "Go on from there to this time, by the archived log, for example 2026-12-23T10:15:00Z"
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: '''time '' + self + '' is not a time like 2026-12-23T10:15:00Z'''
                      rule: "self == '' || self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?Z$')"
                type: object
                x-kubernetes-validations:
                - message: "restoreFrom needs either backup (a RaftBackup of the same namespace), or destination and name"
                  rule: (has(self.backup) && self.backup != '') != (has(self.destination) && has(self.name) && self.name != '')
                - message: "restoreFrom takes a time or a revision, not both"
                  rule: '!has(self.time) || self.time == '''' || !has(self.revision) || self.revision == 0'
              retainStorage:
                default: false
                description: "Keep the volume claims of members that were removed, and of a deleted cluster"
                type: boolean
              safetyMode:
                default: safe
                description: "How members are changed. safe: learners and joint consensus. The unsafe modes break one rule each, to show what it is for"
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
                description: "Security context of the node's container, in the place of the operator's own (no privileges, no capabilities, a root file system that cannot be written)"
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
                description: "Time between two snapshots of a member, for example 30s"
                maxLength: 16
                type: string
                x-kubernetes-validations:
                - messageExpression: "'snapshotInterval ' + self + ' is not a number with one of the units ms, s, m, h, for example 30s'"
                  rule: "self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$')"
                - messageExpression: '''snapshotInterval '' + self + '' is outside 100ms..24h'''
                  rule: "!self.matches('^[1-9][0-9]{0,5}(ms|s|m|h)$') || (duration(self) >= duration('100ms') && duration(self) <= duration('24h'))"
              storageClassName:
                description: Storage class of the volumes; the cluster's default when absent. Cannot be changed once there is a volume
                maxLength: 253
                type: string
              storageSize:
                default: 1Gi
                description: "Size of each member's volume, for example 1Gi. Volumes may grow, never shrink"
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - messageExpression: '''storageSize '' + self + '' is not a size like 1Gi'''
                  rule: isQuantity(self) && !quantity(self).isLessThan(quantity('1Ki'))
              tls:
                description: Members and clients speak TLS; plain text when absent. May be turned on and off while the cluster runs
                properties:
                  clientCertificates:
                    default: false
                    description: "Clients, too, must show a certificate of the same authority; health and readiness need none"
                    type: boolean
                  secretName:
                    description: "Secret of the same namespace with tls.crt, tls.key and ca.crt, as cert-manager makes it. The operator looks at new files before the members get them"
                    maxLength: 253
                    type: string
                  selfSigned:
                    default: false
                    description: "The operator is the authority of this cluster: it signs the members' certificate and renews it"
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: "tls needs exactly one of secretName (a Secret with tls.crt, tls.key and ca.crt) and selfSigned: true (the operator signs)"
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
                description: How the pods are spread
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
                      type: integer
                    minDomains:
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
            required:
            - image
            type: object
            x-kubernetes-validations:
            - fieldPath: .acknowledgeUnsafe
              messageExpression: "'safetyMode ' + self.safetyMode + ' loses acknowledged writes by design: set acknowledgeUnsafe: true to run it, or use safetyMode: safe'"
              rule: self.safetyMode == 'safe' || self.acknowledgeUnsafe
          status:
            properties:
              clusterId:
                description: "Identity of the Raft cluster, recorded before it is born"
                type: string
              conditions:
                description: What holds and why; docs/conditions.md lists all of them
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
                description: Log index of the configuration in force
                type: integer
              currentReconfigStep:
                description: The step of a membership change that is under way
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
              failureTolerance:
                description: Healthy members that may fail before writes stop
                type: integer
              jointState:
                description: How far a change is that needs two majorities
                enum:
                - committed
                - entering
                - leaving
                - none
                type: string
              lastReconfigAt:
                description: When the last membership change started
                type: string
              leader:
                description: Name of the leading member
                type: string
              members:
                description: "Members, and pods that are to become or were members"
                items:
                  properties:
                    caughtUp:
                      description: Whether it holds the leader's log durably
                      type: boolean
                    incarnation:
                      description: Identity of the member's disk; empty while it is not known
                      type: string
                    lag:
                      description: "Entries behind the leader, rounded up to a power of two; taken when the status last changed"
                      type: integer
                    lastHeartbeat:
                      description: When the leader last heard from it; taken when the status last changed
                      type: string
                    nodeID:
                      description: Name of the member's pod
                      type: string
                    role:
                      description: Its part in the configuration in force
                      enum:
                      - leader
                      - learner
                      - leaving
                      - outside
                      - read-replica
                      - voter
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
                description: "safe, or UNSAFE and the rule that is broken"
                type: string
              observedGeneration:
                description: The generation of the spec that this status answers
                type: integer
              phase:
                description: In one word; the conditions say why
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
                type: integer
              readyReplicas:
                description: Number of voting members whose pod is ready
                type: integer
              replicas:
                description: Number of pods
                type: integer
              selector:
                description: Label selector of the pods
                type: string
              storageSize:
                description: Size that each member's volume has at least; spec.storageSize cannot fall below it
                maxLength: 32
                type: string
              term:
                description: Raft term of the leader
                type: integer
              violations:
                description: "What the nodes saw broken, in the unsafe modes"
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
          messageExpression: "'secretName ' + self.spec.tls.secretName + ' is a name that the operator uses itself: give the Secret another name'"
          rule: "!has(self.spec.tls) || !has(self.spec.tls.secretName) || !(self.spec.tls.secretName in [self.metadata.name + '-raft-tls', self.metadata.name + '-raft-authority', self.metadata.name + '-raft-admin'])"
        - fieldPath: .spec.storageSize
          messageExpression: "'storageSize ' + self.spec.storageSize + ' is smaller than ' + self.status.storageSize + ', which the volumes have: they may grow, never shrink'"
          rule: self.spec.storageSize == oldSelf.spec.storageSize || !has(self.status) || !has(self.status.storageSize) || !isQuantity(self.status.storageSize) || !isQuantity(self.spec.storageSize) || quantity(self.spec.storageSize).compareTo(quantity(self.status.storageSize)) >= 0
        - fieldPath: .spec.storageClassName
          message: "storageClassName cannot be changed: existing volumes would not move. Create a new RaftCluster instead"
          rule: '!has(self.status) || !has(self.status.storageSize) || self.status.storageSize == '''' || (has(self.spec.storageClassName) == has(oldSelf.spec.storageClassName) && (!has(self.spec.storageClassName) || self.spec.storageClassName == oldSelf.spec.storageClassName))'
        - fieldPath: .spec.restoreFrom
          message: "restoreFrom is for a cluster that has no data yet: create a new RaftCluster with it"
          rule: '!has(self.spec.restoreFrom) || (has(oldSelf.spec.restoreFrom) && self.spec.restoreFrom == oldSelf.spec.restoreFrom) || !has(self.status) || !has(self.status.configurationIndex) || self.status.configurationIndex == 0'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
