# REChain DAO. Every value of a service is documented in charts/dao-service/values.yaml and is set here under the
# service's name; what all share is under `global`. README.md says where to begin.

global:
  image:
    # -- Registry, with path if need be; empty for the container runtime's default
    registry: ""
    # -- Tag of all images; the chart's appVersion if empty
    tag: ""
    # -- IfNotPresent, Always or Never
    pullPolicy: IfNotPresent
    # -- Existing pull Secrets, as [{name: …}]
    pullSecrets: []
  # -- Existing PriorityClass of all pods that serve
  priorityClassName: ""
  # -- Logs as JSON
  logJson: true
  # -- More variables of all services in full form, for example KAFKA_SECURITY_PROTOCOL
  extraEnv: []
  # -- Where people reach the platform, for example https://dao.example.org. Links in mails begin with it, and passkeys
  # belong to its name
  publicUrl: ""

  # The look of the web app and of mails: docs/brand.md
  brand:
    # -- What people call the platform; REChain DAO if empty
    name: ""
    # -- Main colour, in quotes, for example "#0057a8"; all others follow from it
    color: ""
    # -- Existing ConfigMap with logo, icon, imprint, privacy and terms
    configMap: ""

  redis:
    # -- standalone: one address; sentinel: those of the sentinels; cluster: those of some nodes
    mode: standalone
    # -- What the sentinels call the primary
    masterName: ""
    # -- URL without password, redis:// or rediss://; of several sentinels or nodes by comma
    url: ""
    # -- Existing Secret that holds the URL, where it contains a password
    secretName: ""
    # -- Its key
    key: url
  kafka:
    # -- host:port of the brokers, by comma
    bootstrapServers: ""
  internalSecret:
    # -- Existing Secret with at least 24 random characters, by which the services know each other
    secretName: ""
    # -- Its key
    key: internal
  smtp:
    # -- Host of the SMTP server. Empty: no mail is sent, so no address can be confirmed and no forgotten password set anew
    host: ""
    # -- Its port
    port: 587
    # -- Whether STARTTLS is used: REQUIRED, OPTIONAL or DISABLED. IMPLICIT begins with TLS, as port 465 does by itself
    tls: REQUIRED
    # -- Name in EHLO. Empty: the host of global.publicUrl
    heloName: ""
    # -- Connections of each pod. Some providers allow three in all
    connections: 1
    # -- Mails a minute, of all pods together; 0 for no limit
    perMinute: 600
    # -- Address that mail is sent from
    from: ""
    # -- Existing Secret with user name and password, if the server asks for them
    secretName: ""
    # -- Its key with the user name
    usernameKey: username
    # -- Its key with the password
    passwordKey: password
    oauth:
      # -- Where Microsoft 365 or Gmail issues access tokens. With it, they replace the password
      tokenUrl: ""
      # -- Id under which the provider knows the platform
      clientId: ""
      # -- Key of the Secret with the client secret. Empty: the client has none
      clientSecretKey: client-secret
      # -- Key of the Secret with a refresh token, which Gmail needs. Empty: client credentials
      refreshTokenKey: ""
      # -- Scope of the tokens. Empty: that of the refresh token, or else that of Microsoft 365
      scope: ""

  migration:
    # -- When schemas are brought up to date: hook (a Job before install and upgrade), initContainer (each pod before it
    # serves), atStart (each service itself) or none (by yourself). Empty: hook, or atStart in a trial (ADR 0023)
    strategy: ""
    # -- How often a failed Job is tried again
    backoffLimit: 3
    # -- When it is given up
    deadlineSeconds: 900
    # -- JVM options of a migration: a heap of its own, small
    javaOpts: -Xmx128m
    # -- Requests and limits of a migration
    resources:
      requests: {cpu: 100m, memory: 384Mi}
      limits: {cpu: "2", memory: 384Mi}

  # Databases, Redis and Kafka inside of the release: to try things out, not for data that matter.
  trial:
    # -- Brings MySQL (primary and replica), Redis and Kafka along; see `trial` below
    enabled: false
    # -- Existing Secret instead of one that is made up once and kept; README.md lists the keys
    existingSecret: ""
    # -- Brings a mail catcher along, which shows all mail and delivers none. Not used if global.smtp.host is set
    mailCatcher: false

  networkPolicy:
    # -- Denies everything that is not listed, in and out
    enabled: true
    dns:
      # -- Peers that answer DNS
      to:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
    # -- Peers and ports of the databases; not used in a trial
    database: {to: [], ports: [3306]}
    # -- Peers and ports of Redis; not used in a trial
    redis: {to: [], ports: [6379]}
    # -- Peers and ports of Kafka; not used in a trial
    kafka: {to: [], ports: [9092]}
    # -- Peers and ports of the collector, of OTLP and New Relic
    telemetry: {to: [], ports: [4317, 4318, 443]}
    # -- Peers and ports that webhooks may go to: as it stands, any address that is not private
    webhooks:
      to:
        - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]}
        - ipBlock: {cidr: "::/0", except: ["fc00::/7", "fe80::/10"]}
      ports: [443]
    # -- Peers and ports that may be the OpenID Connect provider: as it stands, any address at port 443
    oidc:
      to: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]
      ports: [443]
    # -- Peers and ports that may be nodes of user-service.chains: as it stands, any address at port 443
    chains:
      to: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]
      ports: [443]
    # -- Peers and ports that may be the S3-compatible store: as it stands, any address at port 443
    files:
      to: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]
      ports: [443]
    # -- Peers that may be the SMTP server, at global.smtp.port, and the issuer of its OAuth tokens: as it stands, any address
    smtp:
      to: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]
    # -- Peers that scrape metrics on the management ports
    metricsFrom:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

  otel:
    # -- Traces by OTLP
    enabled: false
    # -- Endpoint of the collector, for example http://otel-collector.monitoring:4318
    endpoint: ""
    # -- Share of traces that are kept, 0 to 1
    sampleRatio: 0.1
  otlpMetrics:
    # -- Pushes metrics by OTLP, besides the Prometheus endpoint
    enabled: false
    # -- Endpoint, for example https://otlp.nr-data.net/v1/metrics
    url: ""
    headersSecret:
      # -- Existing Secret with the headers, for example api-key=…
      name: ""
      # -- Its key
      key: headers
  newRelic:
    # -- Adds New Relic's Java agent to every service
    enabled: false
    # -- Image that holds the agent and `cp`
    agentImage: ""
    # -- Where in that image the agent is
    agentPath: /newrelic/newrelic.jar
    # -- Existing Secret with the license key
    secretName: ""
    # -- Its key
    key: license-key
    # -- What the names of the services are shown with
    appNamePrefix: rechain-dao/

# -- Accounts, sessions, spaces, weights.
user-service:
  image: {repository: rechain-dao/user-service}
  database: {enabled: true, schema: users}
  redis: true
  kafka: true
  internalSecret: true
  callsProposalService: true
  callsVotingService: true
  callsNotificationService: true
  callsMediaService: true
  keyEncryption: {enabled: true}
  # -- Who operates the platform, by handle or confirmed address. They can appoint others; see docs/operators.md
  operators: []
  # -- OpenID Connect provider that people can sign in with; README.md says how
  oidc: {issuer: ""}
  # -- Chains for wallets and token communities; README.md says how
  chains: []
  env:
    # -- Cookies only over TLS; "false" where the gateway is reached without
    DAO_SESSIONS_SECURE_COOKIE: "true"
    # -- Sign-in by a link or a code from a mail; "false" switches it off
    DAO_LOGIN_BY_MAIL: "true"
  networkPolicy:
    callers: [gateway, proposal-service, voting-service, notification-service, media-service]
    healthCheckers: [gateway]
    # Their parts of a person's data
    calls: [proposal-service, voting-service, notification-service, media-service]

# -- Proposals, comments.
proposal-service:
  image: {repository: rechain-dao/proposal-service}
  database: {enabled: true, schema: proposals}
  redis: true
  kafka: true
  internalSecret: true
  callsUserService: true
  # -- Webhooks that carry out what was decided; a Secret with 32 random characters signs them
  webhooks: {enabled: false, secretName: ""}
  networkPolicy:
    callers: [gateway, user-service, voting-service, notification-service, media-service]
    healthCheckers: [gateway]
    calls: [user-service]

# -- Electorates, ballots, tallies, results.
voting-service:
  image: {repository: rechain-dao/voting-service}
  database: {enabled: true, schema: voting}
  redis: true
  kafka: true
  internalSecret: true
  voteSecrets: true
  callsUserService: true
  callsProposalService: true
  networkPolicy:
    callers: [gateway, user-service, notification-service]
    healthCheckers: [gateway]
    calls: [user-service, proposal-service]

# -- Notifications in the app and by mail, webhooks of spaces.
notification-service:
  image: {repository: rechain-dao/notification-service}
  database: {enabled: true, schema: notifications}
  redis: true
  kafka: true
  smtp: true
  internalSecret: true
  callsUserService: true
  callsProposalService: true
  callsVotingService: true
  # -- Webhooks that tell of events in a space; the Secret must be that of proposal-service.webhooks
  webhooks: {enabled: false, secretName: ""}
  networkPolicy:
    callers: [gateway, user-service]
    healthCheckers: [gateway]
    calls: [user-service, proposal-service, voting-service]

# -- Pictures and files that people upload.
media-service:
  image: {repository: rechain-dao/media-service}
  database: {enabled: true, schema: media}
  redis: true
  kafka: true
  internalSecret: true
  callsUserService: true
  callsProposalService: true
  # -- Bucket, or claim, that holds them; README.md says how
  files: {enabled: true}
  # -- Two processes decode pictures, each with up to 768 MB; the service itself needs a fifth of the memory
  javaOpts: -XX:MaxRAMPercentage=20
  resources:
    requests: {cpu: 500m, memory: 2304Mi}
    limits: {cpu: "2", memory: 2304Mi}
  # -- Holds what is being received: 10 MB for each upload, of which there are up to 200 at once
  tmpSizeLimit: 2560Mi
  networkPolicy:
    callers: [gateway, user-service]
    healthCheckers: [gateway]
    calls: [user-service, proposal-service]

# -- The only public door.
gateway:
  image: {repository: rechain-dao/gateway}
  upstreams:
    DAO_GATEWAY_USER_SERVICE: user-service
    DAO_GATEWAY_PROPOSAL_SERVICE: proposal-service
    DAO_GATEWAY_VOTING_SERVICE: voting-service
    DAO_GATEWAY_NOTIFICATION_SERVICE: notification-service
    DAO_GATEWAY_MEDIA_SERVICE: media-service
  redis: true
  internalSecret: true
  # -- New Relic's agent in browsers; observability/NEW-RELIC.md says what it sends
  newRelicBrowser: {applicationId: ""}
  # -- https://app.safe.global lets the web app run as a Safe App; docs/wallets.md
  safeAppOrigin: ""
  resources:
    requests: {cpu: 250m, memory: 384Mi}
    limits: {cpu: "2", memory: 384Mi}
  service: {port: 80}
  networkPolicy:
    public: true
    calls: [user-service, proposal-service, voting-service, notification-service, media-service]

ingress:
  # -- Publishes the gateway by an Ingress
  enabled: false
  # -- The IngressClass. If empty: that of the release's Ingress, or else the cluster's default. nginx and alb get the annotations they need
  className: ""
  # -- Host names
  hosts: []
  # -- Annotations on top of, and instead of, those of the class
  annotations: {}
  # -- Largest request body, for nginx
  maxBodySize: 12m
  # -- How long an answer may take, and how long a live stream may be silent, in seconds; streams get a sign of life every 15
  timeoutSeconds: 75
  tls:
    # -- Serves https, and redirects http to it
    enabled: false
    # -- Existing Secret with the certificate; not for alb
    secretName: ""
  alb:
    # -- internet-facing or internal
    scheme: internet-facing
    # -- ARN of the certificate, with tls.enabled; found by host name if empty
    certificateArn: ""
    # -- How long the load balancer waits for requests under way at a target that goes; not longer than the pods' own drain
    deregistrationDelaySeconds: 25

gatewayApi:
  # -- Publishes the gateway by an HTTPRoute of the Gateway API
  enabled: false
  # -- Host names
  hostnames: []
  # -- Existing Gateways, as [{name: …, namespace: …}]; not with gateway.create
  parentRefs: []
  # -- How long a whole answer may take. Set 0s, which is no limit, if your Gateway has a default: it would cut off live streams
  requestTimeout: ""
  gateway:
    # -- Makes a Gateway of the release's own
    create: false
    # -- Its GatewayClass
    className: ""
    # -- Existing Secret with the certificate; plain http if empty
    tlsSecretName: ""

monitoring:
  serviceMonitor:
    # -- Has the Prometheus operator scrape all services
    enabled: false
    # -- How often
    interval: 15s
    # -- Labels by which a Prometheus picks it
    labels: {}
  prometheusRule:
    # -- Loads the alert and recording rules of observability/rules
    enabled: false
    # -- Labels by which a Prometheus picks them
    labels: {}
  dashboards:
    # -- Puts the dashboards of observability/dashboards into ConfigMaps for Grafana's sidecar
    enabled: false
    # -- Label by which the sidecar finds them
    labels: {grafana_dashboard: "1"}
    # -- Folder in Grafana
    folder: REChain DAO

# Backups of databases, files and events that are on their way: docs/runbooks/restore-a-backup.md
backup:
  # -- Makes backups by a CronJob
  enabled: false
  image:
    # -- Image of the backup program
    repository: rechain-dao/backup
    # -- Its tag, if not that of all images
    tag: ""
  # -- When, as cron writes it
  schedule: "30 2 * * *"
  # -- Time zone of the schedule
  timeZone: Etc/UTC
  # -- After how many hours a backup is stopped, so that the next one can begin
  deadlineHours: 20
  # -- How many backups are kept
  keep: 14
  # -- How old the last good backup may be before an alert says so; needs monitoring.prometheusRule.enabled
  alertAfterHours: 30
  # -- Whether uploaded files are part of it; "false" only if your storage has backups or versions of its own
  files: true
  # -- Existing PersistentVolumeClaim that the backups go to; or else s3.url
  claim: ""
  s3:
    # -- Where in S3 the backups go, for example s3://dao-backups/production/
    url: ""
    # -- Region
    region: ""
    # -- Endpoint of a storage that is not Amazon's
    endpoint: ""
    # -- Whether the bucket is in the path, not in the host name
    pathStyle: false
    # -- Existing Secret with the access key; not needed if the ServiceAccount has a role
    secretName: ""
    # -- Its key with the id of the access key
    accessKeyKey: access-key
    # -- Its key with the secret
    secretKeyKey: secret-key
  # -- Existing ServiceAccount with a role for the bucket, by IRSA or EKS Pod Identity
  serviceAccountName: ""
  # -- More variables in full form
  extraEnv: []
  # -- More volumes of the pod, for example a trust store for the databases
  extraVolumes: []
  # -- More mounts of the container
  extraVolumeMounts: []
  # -- Labels a node must have
  nodeSelector: {}
  # -- Taints that are tolerated. Those of media-service are added if only one node can mount its files
  tolerations: []
  networkPolicy:
    # -- Peers and ports that may be S3: as it stands, any address at port 443
    storage:
      to: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}]
      ports: [443]
  # -- Requests and limits
  resources:
    requests: {cpu: 500m, memory: 512Mi}
    limits: {memory: 512Mi}

# What global.trial.enabled brings along.
trial:
  mysql:
    # -- Image, or one that takes the same variables
    image: mysql:9.7
    # -- Number of replicas; reads are balanced over them
    replicas: 1
    # -- Size of each volume
    storage: 2Gi
    # -- StorageClass; the cluster's default if empty
    storageClassName: ""
    # -- innodb_buffer_pool_size
    bufferPool: 128M
    # -- Labels that the nodes must have
    nodeSelector: {}
    # -- Requests and limits
    resources:
      requests: {cpu: 100m, memory: 768Mi}
      limits: {memory: 768Mi}
  redis:
    # -- Image, or one that takes the same arguments
    image: redis:8.2
    # -- Most memory for data; the least recently used go
    maxMemory: 64mb
    # -- Labels that the node must have
    nodeSelector: {}
    # -- Requests and limits
    resources:
      requests: {cpu: 20m, memory: 128Mi}
      limits: {memory: 128Mi}
  kafka:
    # -- Image, or one that takes the same variables
    image: apache/kafka:4.1.1
    # -- Partitions of new topics: how many pods of a service can share the events
    partitions: 6
    # -- Size of the volume
    storage: 1Gi
    # -- StorageClass; the cluster's default if empty
    storageClassName: ""
    # -- Heap options
    heap: -Xms256m -Xmx384m
    # -- Labels that the node must have
    nodeSelector: {}
    # -- Requests and limits
    resources:
      requests: {cpu: 100m, memory: 768Mi}
      limits: {memory: 768Mi}
  media:
    # -- Size of the volume for pictures and files
    storage: 2Gi
    # -- StorageClass; the cluster's default if empty
    storageClassName: ""
  mail:
    image:
      # -- Image of the mail catcher
      repository: rechain-dao/mail-catcher
      # -- Its tag, if not that of all images
      tag: ""
    # -- Requests and limits
    resources:
      requests: {cpu: 10m, memory: 256Mi}
      limits: {memory: 256Mi}
