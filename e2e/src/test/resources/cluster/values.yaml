# The chart as the cluster tests install it: databases, cache and broker of its own, everything that watches on.
global:
  trial: {enabled: true}
  # Wallets need one. The tests follow no link to it.
  publicUrl: http://localhost:8080
# All nodes may be one small machine, and at times half of the pods are starting. Under such pressure requests of CPU say who
# goes first: what ballots pass, then the other services; and the quick compiler alone leaves more for others.
user-service:
  # An anvil on the machine of the tests. They create the Secret, and allow its address in the network policy.
  chains: [{id: 31337, name: Local chain, secretName: chain, leadSeconds: 1, callsPerDay: 1000000000}]
  env:
    DAO_SESSIONS_SECURE_COOKIE: "false"
    # The load renews no tokens, and a meeting lasts through an upgrade and the loss of a node.
    DAO_TOKENS_LIFETIME: PT1H
    DAO_DB_ACQUISITION_TIMEOUT: &connection 20s
  javaOpts: &quick -XX:TieredStopAtLevel=1
  resources: {requests: {cpu: 70m}}
  probes: &patient
    # New nodes unpack MySQL last. A pod that is killed while it migrates leaves a half-changed schema.
    startup: {periodSeconds: 3, failureThreshold: 200}
    # A pod that waits for a processor is not dead. Restarting both of user-service leaves new gateways without keys.
    liveness: {timeoutSeconds: 10, failureThreshold: 18}
    readiness: {timeoutSeconds: 10}
proposal-service:
  env:
    # Votes of a second or two, so that a journey sees its end.
    DAO_PROPOSAL_MIN_VOTING_PERIOD: PT1S
    DAO_DB_ACQUISITION_TIMEOUT: *connection
  javaOpts: *quick
  resources: {requests: {cpu: 70m}}
  probes: *patient
voting-service:
  env:
    # Better written late, on a machine as busy as this, than refused after the usual 0.9 s.
    DAO_BALLOTS_DEADLINE: PT25S
    DAO_CLOSING_GRACE: PT27S
    DAO_DB_ACQUISITION_TIMEOUT: *connection
  javaOpts: -XX:TieredStopAtLevel=1 -Dquarkus.datasource.jdbc.additional-jdbc-properties.socketTimeout=25000
  # No cache answers for it while the other services start.
  resources: {requests: {cpu: 200m}}
  probes: *patient
notification-service:
  javaOpts: *quick
  probes: *patient
  resources: {requests: {cpu: 40m}}
media-service:
  probes: *patient
  env: {DAO_MEDIA_DECODERS_PROCESSES: "1"}
  javaOpts: -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=20
  resources: {requests: {cpu: 40m, memory: 1280Mi}, limits: {memory: 1280Mi}}
gateway:
  # A new gateway can stand still for four seconds while the other pods start.
  env: {DAO_GATEWAY_DEADLINE_ANSWER: PT40S, DAO_GATEWAY_DEADLINE_ATTEMPT: PT18S, DAO_GATEWAY_DEADLINE_CONNECT: PT10S}
  javaOpts: *quick
  resources: {requests: {cpu: 230m}}
  probes: *patient
  # The tests come by a load balancer that leaves lost nodes out.
  service: {type: NodePort, externalTrafficPolicy: Local}
trial:
  mysql:
    resources: {requests: {cpu: 200m}}
monitoring:
  serviceMonitor: {enabled: true, interval: 15s}
  prometheusRule: {enabled: true}
