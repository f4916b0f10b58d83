# To try everything out on any cluster, without anything else. Reach it by kubectl port-forward.
global:
  trial: {enabled: true, mailCatcher: true}
  publicUrl: http://localhost:8080
user-service:
  # One pod each. A few people need no warm-up.
  <<: &one
    replicas: 1
    warmUpSeconds: 0
    resources: {requests: {cpu: 50m}}
    # A first start may wait ten minutes for the image of MySQL.
    extraEnv: &retries [{name: DAO_MIGRATION_CONNECT_RETRIES, value: "200"}]
    probes: &patient {startup: {failureThreshold: 600}}
  env: {DAO_SESSIONS_SECURE_COOKIE: "false"}
proposal-service: *one
voting-service: *one
notification-service: *one
media-service:
  replicas: 1
  warmUpSeconds: 0
  extraEnv: *retries
  probes: *patient
  # One picture at a time needs less memory.
  env: {DAO_MEDIA_DECODERS_PROCESSES: "1"}
  resources: {requests: {cpu: 50m, memory: 1280Mi}, limits: {memory: 1280Mi}}
gateway:
  <<: *one
  extraEnv: []
