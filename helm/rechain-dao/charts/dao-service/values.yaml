# What one service can be given. The umbrella chart says under each alias what is special to that service; everything
# under `global` comes from the umbrella chart too.

image:
  # -- Repository of the image, without registry
  repository: ""
  # -- Tag; the chart's appVersion if neither this nor global.image.tag is set
  tag: ""
  # -- Digest (sha256:…); wins over the tag
  digest: ""

# -- How many pods, while autoscaling is off
replicas: 2
# -- How many more than `replicas` a rollout may start at once; none is taken away before its successor is ready
maxSurge: 1
# -- How long a new pod has to be ready before a rollout goes on. Longer than DNS answers are remembered in the cluster
# (CoreDNS: 5 to 30 s), so that the gateway knows the new address before the last old one goes
minReadySeconds: 15
# -- How many old ReplicaSets are kept for rollbacks
revisionHistoryLimit: 5

# -- Requests and limits. Autoscaling on CPU is relative to the request. Memory request and limit are equal on purpose
resources:
  requests: {cpu: 250m, memory: 640Mi}
  limits: {cpu: "2", memory: 640Mi}
# -- Options for the JVM on top of the image's
javaOpts: ""
# -- Limit of the writable /tmp; everything else in the pod is read-only
tmpSizeLimit: 256Mi

# -- Plain variables by name; values may use templates
env: {}
# -- More variables in full form, for example from Secrets
extraEnv: []
# -- More volumes of the pod
extraVolumes: []
# -- More mounts of the container
extraVolumeMounts: []

database:
  # -- Whether the service has a schema
  enabled: false
  # -- Name of the schema
  schema: ""
  # -- JDBC URL of the primary
  primaryUrl: ""
  # -- JDBC URL of the replica; the primary's if empty
  replicaUrl: ""
  # -- Connections to the primary, per pod
  pool: 4
  # -- Connections to the replica, per pod
  replicaPool: 4
  # -- The account that changes rows, in an existing Secret
  app: {secretName: "", usernameKey: username, passwordKey: password}
  # -- The account that reads from the replica, in an existing Secret
  read: {secretName: "", usernameKey: username, passwordKey: password}
  # -- The account that changes tables, in an existing Secret; only migrations see it
  owner: {secretName: "", usernameKey: username, passwordKey: password}

# -- Whether the service uses Redis (global.redis)
redis: false
# -- Whether the service uses Kafka (global.kafka)
kafka: false
# -- Whether the service sends mail (global.smtp)
smtp: false
# -- Whether the service takes or makes internal calls (global.internalSecret)
internalSecret: false
# -- Whether it reads the keys public-log and secret-ballots from the Secret of global.internalSecret, if that has them
voteSecrets: false
# -- Whether the service asks user-service
callsUserService: false
# -- Whether the service asks proposal-service
callsProposalService: false
# -- Whether the service asks voting-service
callsVotingService: false
# -- Whether the service asks notification-service
callsNotificationService: false
# -- Whether the service asks media-service
callsMediaService: false
# -- Variable → service: whose instances the service balances over (gateway)
upstreams: {}
# -- Addresses and blocks whose X-Forwarded-* headers are believed; empty leaves the image's default. The gateway's has to name
# the proxy where ingress or gatewayApi is enabled
trustedProxies: []
# -- Handles or confirmed addresses of people who operate the platform, the first ones at least (user-service)
operators: []
keyEncryption:
  # -- Whether the service keeps signing keys, encrypted by a key out of a Secret
  enabled: false
  # -- Existing Secret with 32 random bytes in base64
  secretName: ""
  # -- Its key
  key: key-encryption
# -- Chains for token communities: id, name, secretName, and optionally its key (rpc-urls), leadSeconds and callsPerDay
chains: []
oidc:
  # -- Issuer of the OpenID Connect provider that people can sign in with, as it calls itself; empty for none
  issuer: ""
  # -- Id under which the provider knows the platform
  clientId: ""
  # -- Name on the button to sign in; the host of the issuer if empty
  name: ""
  # -- Existing Secret with the client secret
  secretName: ""
  # -- Its key
  key: client-secret
# -- Origin that may frame the web app as a Safe App; empty for none (gateway)
safeAppOrigin: ""
newRelicBrowser:
  # -- Id of the browser application at New Relic, in quotes; empty for no agent in browsers (gateway)
  applicationId: ""
  # -- Its licence key. Browsers get it, so it is no secret
  licenseKey: ""
  # -- Host that the agent sends to; bam.eu01.nr-data.net in the EU
  beacon: bam.nr-data.net
  # -- Version of the agent, for example 1.324.0; current for the newest one
  agentVersion: current
  # -- Hash of that version (sha384-…); browsers then run nothing else
  agentIntegrity: ""
webhooks:
  # -- Whether the service sends webhooks, which a Secret signs
  enabled: false
  # -- Existing Secret with at least 32 random characters
  secretName: ""
  # -- Its key
  key: webhook

files:
  # -- Whether the service keeps the pictures and files that people upload (media-service)
  enabled: false
  s3:
    # -- Bucket of an S3-compatible store; empty for a volume
    bucket: ""
    # -- What the names of all objects begin with, for example dao/
    prefix: ""
    # -- Region
    region: us-east-1
    # -- Address of the store, if it is not that of AWS
    endpoint: ""
    # -- Whether the bucket is in the path of the address and not in its host name, as MinIO wants it
    pathStyle: false
    # -- Existing Secret with the keys; empty for EKS Pod Identity
    secretName: ""
    # -- Its key with the access key
    accessKeyKey: access-key
    # -- Its key with the secret key
    secretKeyKey: secret-key
  claim:
    # -- Existing claim that all pods mount, if there is no bucket. In a trial, empty for one of the chart's own
    name: ""
    # -- Whether all pods have to be on one node, because the volume is ReadWriteOnce; false for ReadWriteMany
    oneNode: true

# -- Timing of the three probes, all on the management port
probes:
  startup: {periodSeconds: 1, timeoutSeconds: 2, failureThreshold: 180}
  liveness: {periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 3}
  readiness: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}

# -- For how many seconds a new pod reads from itself before it says that it is ready, so that its first callers meet
# compiled code. 0: not at all
warmUpSeconds: 4

shutdown:
  # -- How long a pod serves on as before after it was told to go: until no Service sends to it any more
  preStopSeconds: 5
  # -- How long it then serves on while it says that it is not ready: until the gateway and load balancers have noticed
  delaySeconds: 5
  # -- How long requests in flight may take after that
  timeoutSeconds: 20
  # -- When it is killed at last; more than the three together. 0: their sum and 10
  gracePeriodSeconds: 0

autoscaling:
  # -- Scales by the targets below; `replicas` no longer counts
  enabled: false
  # -- Fewest pods
  minReplicas: 2
  # -- Most pods
  maxReplicas: 6
  # -- Percent of the CPU request; 0 leaves it out
  cpuUtilization: 70
  # -- Requests per second and pod; 0 leaves it out. Needs k8s/monitoring's adapter rules
  requestsPerSecond: 0
  # -- Kafka records a pod may lag behind; 0 leaves it out. Needs the adapter rules
  kafkaLag: 0
  # -- Age of the oldest event not yet sent; 0 leaves it out. Needs the adapter rules
  outboxAgeSeconds: 0
  # -- Up at once and by as much as needed, down slowly
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      selectPolicy: Max
      policies:
        - {type: Percent, value: 100, periodSeconds: 15}
        - {type: Pods, value: 2, periodSeconds: 15}
    scaleDown:
      stabilizationWindowSeconds: 300
      selectPolicy: Min
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}

podDisruptionBudget:
  # -- Keeps node drains from taking too many pods at once
  enabled: true
  # -- Number or percentage that must stay; set this or maxUnavailable
  minAvailable: ""
  # -- Number or percentage that may go; 1 if neither is set
  maxUnavailable: ""

topologySpread:
  # -- Spreads pods evenly
  enabled: true
  # -- Over what
  topologyKeys: [topology.kubernetes.io/zone, kubernetes.io/hostname]
  # -- What to do when that is not possible: ScheduleAnyway or DoNotSchedule
  whenUnsatisfiable: ScheduleAnyway
# -- Whether two pods may share a node: soft (rather not), hard (never), none (no matter)
podAntiAffinity: soft
# -- Labels a node must have
nodeSelector: {}
# -- Taints that are tolerated
tolerations: []
# -- More labels of the pods
podLabels: {}
# -- More annotations of the pods
podAnnotations: {}

serviceAccount:
  # -- Annotations, for example eks.amazonaws.com/role-arn. No token is mounted
  annotations: {}

service:
  # -- ClusterIP, NodePort or LoadBalancer; the management port has a headless Service of its own
  type: ClusterIP
  # -- Port of the Service; 8080 where other services call
  port: 8080
  # -- Port on the nodes, with NodePort; 0 for any
  nodePort: 0
  # -- Cluster or Local, for other types than ClusterIP. Local: a node passes on to its own pods only, so that a load
  # balancer that checks nodes never sends by way of one to another that is lost, and callers keep their addresses
  externalTrafficPolicy: ""
  # -- Annotations
  annotations: {}

networkPolicy:
  # -- Whether callers from outside of the release reach the HTTP port (gateway)
  public: false
  # -- The callers, as network policy peers. Empty allows all
  publicFrom: []
  # -- Services of the release that call this one
  callers: []
  # -- Services of the release that ask this one whether it is ready
  healthCheckers: []
  # -- Services of the release that this one calls
  calls: []
  # -- More peers that reach the management port, for example the load balancer's subnets
  managementFrom: []
  # -- More ingress rules
  extraIngress: []
  # -- More egress rules
  extraEgress: []
