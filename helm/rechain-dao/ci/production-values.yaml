# Any cluster, with managed MySQL, Redis and Kafka outside of it, the Prometheus operator, Grafana and prometheus-adapter.
# requestsPerSecond keeps 70 % of a pod's one core busy; ./dao perf capacity --people N prints it.
global:
  image: {registry: registry.example.org}
  priorityClassName: dao-serving
  redis: {secretName: dao-redis}
  kafka: {bootstrapServers: "kafka-1.example.org:9092,kafka-2.example.org:9092,kafka-3.example.org:9092"}
  internalSecret: {secretName: dao-internal}
  publicUrl: https://dao.example.org
  smtp: {host: smtp.example.org, from: dao@example.org, secretName: dao-smtp}
  networkPolicy:
    database: {to: [{ipBlock: {cidr: 10.20.0.0/24}}]}
    redis: {to: [{ipBlock: {cidr: 10.20.1.0/24}}]}
    kafka: {to: [{ipBlock: {cidr: 10.20.2.0/24}}]}
    telemetry: {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]}
  otel: {enabled: true, endpoint: "http://otel-collector.monitoring:4318", sampleRatio: 0.05}

user-service:
  replicas: 3
  keyEncryption: {secretName: dao-key-encryption}
  database:
    primaryUrl: jdbc:mysql://users-primary.example.org:3306/users
    replicaUrl: jdbc:mysql://users-replica.example.org:3306/users
    app: {secretName: dao-users-app}
    read: {secretName: dao-users-read}
    owner: {secretName: dao-users-owner}
  resources: {requests: {cpu: "1"}}
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 9, requestsPerSecond: 200}

proposal-service:
  database:
    primaryUrl: jdbc:mysql://proposals-primary.example.org:3306/proposals
    replicaUrl: jdbc:mysql://proposals-replica.example.org:3306/proposals
    app: {secretName: dao-proposals-app}
    read: {secretName: dao-proposals-read}
    owner: {secretName: dao-proposals-owner}
  resources: {requests: {cpu: "1"}}
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 9, requestsPerSecond: 80, kafkaLag: 500}

voting-service:
  database:
    primaryUrl: jdbc:mysql://voting-primary.example.org:3306/voting
    replicaUrl: jdbc:mysql://voting-replica.example.org:3306/voting
    app: {secretName: dao-voting-app}
    read: {secretName: dao-voting-read}
    owner: {secretName: dao-voting-owner}
  resources: {requests: {cpu: "1"}}
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 12, requestsPerSecond: 340, kafkaLag: 500, outboxAgeSeconds: 10}
  podDisruptionBudget: {minAvailable: 2}

notification-service:
  database:
    primaryUrl: jdbc:mysql://notifications-primary.example.org:3306/notifications
    replicaUrl: jdbc:mysql://notifications-replica.example.org:3306/notifications
    app: {secretName: dao-notifications-app}
    read: {secretName: dao-notifications-read}
    owner: {secretName: dao-notifications-owner}
  resources: {requests: {cpu: "1"}}
  autoscaling: {enabled: true, minReplicas: 2, maxReplicas: 6, requestsPerSecond: 150, kafkaLag: 1000}

media-service:
  files: {s3: {bucket: dao-media, endpoint: "https://s3.example.org", pathStyle: true, secretName: dao-media-s3}}
  database:
    primaryUrl: jdbc:mysql://media-primary.example.org:3306/media
    replicaUrl: jdbc:mysql://media-replica.example.org:3306/media
    app: {secretName: dao-media-app}
    read: {secretName: dao-media-read}
    owner: {secretName: dao-media-owner}
  autoscaling: {enabled: true, minReplicas: 2, maxReplicas: 8}

gateway:
  trustedProxies: [10.0.0.0/8]
  resources: {requests: {cpu: "1"}}
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 9, requestsPerSecond: 1090}
  topologySpread: {whenUnsatisfiable: DoNotSchedule}
  networkPolicy:
    # The namespace of your Ingress controller.
    publicFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: traefik}}}]

ingress:
  enabled: true
  hosts: [dao.example.org]
  tls: {enabled: true, secretName: dao-tls}

monitoring:
  serviceMonitor: {enabled: true}
  prometheusRule: {enabled: true}
  dashboards: {enabled: true}
