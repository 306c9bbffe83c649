# What the model classes do not tell of the built-in kinds, by class and field.
#   keys: the list is a map with these key fields    list: set    map: atomic    merge: key of a strategic merge, where not the first of keys
#   required, default, enum, minimum, maximum: as in JSON schema                this: keywords of the class itself
ObjectMeta:
  finalizers: {list: set}
  ownerReferences: {keys: [uid]}
OwnerReference:
  this: {x-kubernetes-map-type: atomic}
  apiVersion: {required: true}
  kind: {required: true}
  name: {required: true}
  uid: {required: true}
LabelSelector: {this: {x-kubernetes-map-type: atomic}}
LocalObjectReference: {this: {x-kubernetes-map-type: atomic}}
ObjectReference: {this: {x-kubernetes-map-type: atomic}}
TypedLocalObjectReference: {this: {x-kubernetes-map-type: atomic}}
SecretReference: {this: {x-kubernetes-map-type: atomic}}
NodeSelector: {this: {x-kubernetes-map-type: atomic}}
NodeSelectorTerm: {this: {x-kubernetes-map-type: atomic}}
TopologySelectorTerm: {this: {x-kubernetes-map-type: atomic}}
EndpointAddress: {this: {x-kubernetes-map-type: atomic}}
EndpointPort: {this: {x-kubernetes-map-type: atomic}}
RoleRef: {this: {x-kubernetes-map-type: atomic}}
Subject: {this: {x-kubernetes-map-type: atomic}}
ResourceFieldSelector: {this: {x-kubernetes-map-type: atomic}}
ObjectFieldSelector:
  this: {x-kubernetes-map-type: atomic}
  apiVersion: {default: v1}
  fieldPath: {required: true}
ConfigMapKeySelector:
  this: {x-kubernetes-map-type: atomic}
  key: {required: true}
SecretKeySelector:
  this: {x-kubernetes-map-type: atomic}
  key: {required: true}
PodTemplateSpec: {}
PodSpec:
  containers: {keys: [name], required: true}
  initContainers: {keys: [name]}
  ephemeralContainers: {keys: [name]}
  volumes: {keys: [name]}
  hostAliases: {keys: [ip]}
  imagePullSecrets: {keys: [name]}
  resourceClaims: {keys: [name]}
  schedulingGates: {keys: [name]}
  topologySpreadConstraints: {keys: [topologyKey, whenUnsatisfiable], merge: topologyKey}
  nodeSelector: {map: atomic}
  restartPolicy: {default: Always, enum: [Always, OnFailure, Never]}
  terminationGracePeriodSeconds: {default: 30}
  dnsPolicy: {default: ClusterFirst, enum: [ClusterFirst, ClusterFirstWithHostNet, Default, None]}
  securityContext: {default: {}}
  schedulerName: {default: default-scheduler}
Container:
  name: {required: true}
  env: {keys: [name]}
  ports: {keys: [containerPort, protocol], merge: containerPort}
  volumeMounts: {keys: [mountPath]}
  volumeDevices: {keys: [devicePath]}
  resources: {default: {}}
  imagePullPolicy: {enum: [Always, IfNotPresent, Never]}
  terminationMessagePath: {default: /dev/termination-log}
  terminationMessagePolicy: {default: File, enum: [File, FallbackToLogsOnError]}
ResourceRequirements: {claims: {keys: [name]}}
ContainerPort:
  containerPort: {required: true, minimum: 1, maximum: 65535}
  protocol: {default: TCP, enum: [SCTP, TCP, UDP]}
EnvVar: {name: {required: true}}
VolumeMount: {mountPath: {required: true}, name: {required: true}}
Volume: {name: {required: true}}
PersistentVolumeClaimVolumeSource: {claimName: {required: true}}
ConfigMapVolumeSource: {defaultMode: {default: 420}}
SecretVolumeSource: {defaultMode: {default: 420}}
DownwardAPIVolumeSource: {defaultMode: {default: 420}}
ProjectedVolumeSource: {defaultMode: {default: 420}}
Probe:
  timeoutSeconds: {default: 1}
  periodSeconds: {default: 10}
  successThreshold: {default: 1}
  failureThreshold: {default: 3}
HTTPGetAction:
  port: {required: true}
  path: {default: /}
  scheme: {default: HTTP, enum: [HTTP, HTTPS]}
HTTPHeader: {name: {required: true}, value: {required: true}}
TCPSocketAction: {port: {required: true}}
TopologySpreadConstraint:
  maxSkew: {required: true, minimum: 1}
  topologyKey: {required: true}
  whenUnsatisfiable: {required: true, enum: [DoNotSchedule, ScheduleAnyway]}
PodAffinityTerm: {topologyKey: {required: true}}
WeightedPodAffinityTerm: {weight: {required: true}, podAffinityTerm: {required: true}}
PodStatus:
  conditions: {keys: [type]}
  podIPs: {keys: [ip]}
  hostIPs: {list: atomic}
PodCondition: {type: {required: true}, status: {required: true}}
ServiceSpec:
  ports: {keys: [port, protocol], merge: port}
  selector: {map: atomic}
  type: {default: ClusterIP, enum: [ClusterIP, ExternalName, LoadBalancer, NodePort]}
  sessionAffinity: {default: None, enum: [ClientIP, None]}
ServicePort:
  port: {required: true, minimum: 1, maximum: 65535}
  protocol: {default: TCP, enum: [SCTP, TCP, UDP]}
ServiceStatus: {conditions: {keys: [type]}, loadBalancer: {default: {}}}
ServiceAccount: {secrets: {keys: [name]}}
StatefulSet: {spec: {default: {}}}
StatefulSetSpec:
  replicas: {default: 1, minimum: 0}
  selector: {required: true}
  template: {required: true}
  podManagementPolicy: {default: OrderedReady, enum: [OrderedReady, Parallel]}
  revisionHistoryLimit: {default: 10}
  updateStrategy: {default: {type: RollingUpdate}}
  persistentVolumeClaimRetentionPolicy: {default: {}}
StatefulSetPersistentVolumeClaimRetentionPolicy:
  whenDeleted: {default: Retain, enum: [Retain, Delete]}
  whenScaled: {default: Retain, enum: [Retain, Delete]}
StatefulSetUpdateStrategy: {type: {default: RollingUpdate, enum: [OnDelete, RollingUpdate]}}
RollingUpdateStatefulSetStrategy: {partition: {default: 0}}
StatefulSetStatus: {conditions: {keys: [type]}}
DeploymentSpec:
  replicas: {default: 1, minimum: 0}
  selector: {required: true}
  template: {required: true}
  revisionHistoryLimit: {default: 10}
  progressDeadlineSeconds: {default: 600}
  strategy: {default: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}}
DeploymentStrategy: {type: {enum: [Recreate, RollingUpdate]}}
DeploymentStatus: {conditions: {keys: [type]}}
PersistentVolumeClaimSpec: {volumeMode: {default: Filesystem, enum: [Block, Filesystem]}}
PersistentVolumeClaimStatus:
  phase: {enum: [Bound, Lost, Pending]}
  conditions: {keys: [type]}
PersistentVolumeSpec: {volumeMode: {default: Filesystem}, persistentVolumeReclaimPolicy: {default: Retain, enum: [Delete, Recycle, Retain]}}
PodDisruptionBudgetStatus: {conditions: {keys: [type]}}
NodeStatus: {addresses: {keys: [type]}, conditions: {keys: [type]}}
NamespaceStatus: {conditions: {keys: [type]}}
NamespaceSpec: {finalizers: {list: set}}
StorageClass:
  provisioner: {required: true}
  reclaimPolicy: {default: Delete, enum: [Delete, Recycle, Retain]}
  volumeBindingMode: {default: Immediate, enum: [Immediate, WaitForFirstConsumer]}
Secret: {type: {default: Opaque}}
RoleBinding: {roleRef: {required: true}}
ClusterRoleBinding: {roleRef: {required: true}}
PolicyRule: {verbs: {required: true}}
EndpointSlice: {addressType: {required: true}}
Endpoint: {addresses: {list: set, required: true}}
CustomResourceDefinition: {spec: {required: true}}
CustomResourceDefinitionSpec:
  group: {required: true}
  names: {required: true}
  scope: {required: true, enum: [Cluster, Namespaced]}
  versions: {required: true}
  conversion: {default: {strategy: None}}
CustomResourceDefinitionNames: {plural: {required: true}, kind: {required: true}}
CustomResourceDefinitionVersion: {name: {required: true}, served: {required: true}, storage: {required: true}}
CustomResourceDefinitionStatus: {conditions: {keys: [type]}}
