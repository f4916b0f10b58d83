# The whole platform in containers: a MySQL primary with a semi-synchronous replica, Redis, Kafka, and the services.
#   ./dao images            builds the images and writes the passwords into .env, once; with a release, follow its INSTALL.md
#   docker compose up       then http://localhost:8080
# Every service twice, the gateways at 8080 and 8081: DAO_INSTANCES=2 DAO_PORTS=8080-8081 docker compose up
# Mail is sent if an SMTP server is named: DAO_MAIL_ENABLED=true DAO_SMTP_HOST=smtp.example.org DAO_MAIL_FROM=dao@example.org
# People can sign in with an OpenID Connect provider if one is named by DAO_OIDC_ISSUER, DAO_OIDC_CLIENT_ID and
# DAO_OIDC_CLIENT_SECRET: docs/sign-in-provider.md.
# Wallets and token communities need a chain and its nodes: docs/chains.md.
# Name, colour, logo and legal texts of the web app: DAO_BRAND_NAME, DAO_BRAND_COLOR and DAO_BRAND_FOLDER, docs/brand.md.
# A variable without a value is passed on from the shell or .env if it is set there: docs/operators.md.
# Only the gateways have ports, on the loopback interface. For production: docs/one-machine.md, or the Helm chart.
# Backups (docs/runbooks/restore-a-backup.md): docker compose run --rm backup
# After an update that brings a new service, create its accounts in a database that is there already:
#   docker compose up -d --wait mysql-primary
#   docker compose exec mysql-primary bash /docker-entrypoint-initdb.d/accounts.sh
name: rechain-dao

x-service: &service
  read_only: true
  tmpfs: ["/tmp:exec,mode=1777,size=64m"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
  stop_grace_period: 40s
  restart: unless-stopped
  deploy: {replicas: "${DAO_INSTANCES:-1}"}
  healthcheck:
    # A container is asked seldom, since every question starts a process in it. So that it is healthy as soon as it is ready, the
    # first question waits for that; later ones do not. (start_interval would do the same, but stops Docker before version 25.)
    test:
      - CMD
      - bash
      - -c
      - |
        until /app/bin/probe 127.0.0.1 9000 /q/health/ready; do
            [ ! -e /tmp/healthy ] || exit 1
            sleep 1
        done 2>/dev/null
        touch /tmp/healthy
    interval: 10s
    timeout: 60s
    retries: 5

x-common: &common
  DAO_REDIS_URL: redis://redis:6379
  DAO_USER_SERVICE_URL: http://user-service:8080
  # The platform's name and colour in the app, in mails and for passkeys.
  DAO_BRAND_NAME: ${DAO_BRAND_NAME:-}
  DAO_BRAND_COLOR: ${DAO_BRAND_COLOR:-}
  # So long it rehearses and reads from itself before it is ready: the first callers are served like any other.
  DAO_WARM_UP_TIME: ${DAO_WARM_UP_TIME:-10s}
  # Time for the gateways to notice that an instance leaves.
  DAO_SHUTDOWN_DELAY: 5s
  DAO_SHUTDOWN_TIMEOUT: 20s
  DAO_LOG_JSON: "true"
  JAVA_OPTS_APPEND: ${DAO_JAVA_OPTS:-}
  DAO_OTEL_ENABLED:
  DAO_OTEL_ENDPOINT:
  DAO_OTEL_HEADERS:
  DAO_OTEL_SAMPLE_RATIO:
  DAO_METRICS_OTLP_ENABLED:
  DAO_METRICS_OTLP_URL:
  DAO_METRICS_OTLP_HEADERS:
  DAO_METRICS_OTLP_EVERY:
  DAO_METRICS_OTLP_TEMPORALITY:
  DAO_NETWORK_LINK_MEGABITS:

x-backed: &backed
  <<: *common
  DAO_KAFKA_BOOTSTRAP: kafka:9092
  DAO_INTERNAL_SECRET: ${DAO_INTERNAL_SECRET:?run docker/secrets first, which writes it into .env}
  # The links in mails begin with it. Passkeys need a name, not an IP address.
  DAO_PUBLIC_URL: ${DAO_PUBLIC_URL:-http://localhost:8080}
  DAO_DB_POOL:
  DAO_DB_REPLICA_POOL:

x-users: &users
  DAO_DB_PRIMARY_URL: jdbc:mysql://mysql-primary:3306/users
  DAO_DB_USERNAME: users_app
  DAO_DB_PASSWORD: ${DAO_DB_USERS_APP_PASSWORD}
  DAO_DB_REPLICA_URL: jdbc:mysql://mysql-replica:3306/users
  DAO_DB_REPLICA_USERNAME: users_read
  DAO_DB_REPLICA_PASSWORD: ${DAO_DB_USERS_READ_PASSWORD}
  DAO_TOKENS_KEY_ENCRYPTION_KEY: ${DAO_TOKENS_KEY_ENCRYPTION_KEY:?}
  # They add their parts when people download their data.
  DAO_PROPOSAL_SERVICE_URL: http://proposal-service:8080
  DAO_VOTING_SERVICE_URL: http://voting-service:8080
  DAO_NOTIFICATION_SERVICE_URL: http://notification-service:8080
  DAO_MEDIA_SERVICE_URL: http://media-service:8080
  # Plain http here: a cookie marked Secure would never be sent back.
  DAO_SESSIONS_SECURE_COOKIE: "false"
  # The operators: handles or confirmed addresses, separated by commas (docs/operators.md).
  DAO_OPERATORS: ${DAO_OPERATORS:-}
  # "false" switches off the sign-in by a link or a code from a mail.
  DAO_LOGIN_BY_MAIL:
  # Limits of one caller (docs/rate-limits.md).
  DAO_LOGIN_PER_ACCOUNT_AND_CLIENT:
  DAO_LOGIN_PER_ACCOUNT:
  DAO_LOGIN_PER_CLIENT:
  DAO_LOGIN_CODES_PER_CLIENT:
  DAO_LOGIN_MAILS_PER_ADDRESS_AND_CLIENT:
  DAO_LOGIN_MAILS_PER_ADDRESS:
  DAO_LOGIN_MAILS_PER_CLIENT:
  DAO_LOGIN_DOWNLOADS_PER_ACCOUNT:
  # Without an issuer, no provider is offered.
  DAO_OIDC_ISSUER: ${DAO_OIDC_ISSUER:-}
  DAO_OIDC_CLIENT_ID: ${DAO_OIDC_CLIENT_ID:-}
  DAO_OIDC_CLIENT_SECRET: ${DAO_OIDC_CLIENT_SECRET:-}
  DAO_OIDC_NAME: ${DAO_OIDC_NAME:-}
  DAO_PASSWORDS_PEPPER:
  DAO_AUDIT_KEPT:
  DAO_LIMITS_MEMBERS:
  DAO_LIMITS_OPEN_PROPOSALS:
  DAO_LIMITS_INVITATIONS_PER_DAY:

x-proposals: &proposals
  DAO_DB_PRIMARY_URL: jdbc:mysql://mysql-primary:3306/proposals
  DAO_DB_USERNAME: proposals_app
  DAO_DB_PASSWORD: ${DAO_DB_PROPOSALS_APP_PASSWORD}
  DAO_DB_REPLICA_URL: jdbc:mysql://mysql-replica:3306/proposals
  DAO_DB_REPLICA_USERNAME: proposals_read
  DAO_DB_REPLICA_PASSWORD: ${DAO_DB_PROPOSALS_READ_PASSWORD}
  DAO_PROPOSAL_MIN_VOTING_PERIOD: ${DAO_PROPOSAL_MIN_VOTING_PERIOD:-PT10S}
  # Without it proposals send no webhooks.
  DAO_PROPOSAL_WEBHOOK_SECRET: ${DAO_PROPOSAL_WEBHOOK_SECRET:-}
  DAO_PROPOSAL_WEBHOOK_PLAIN_HOSTS:
  DAO_PROPOSAL_WEBHOOK_PRIVATE_HOSTS:
  DAO_PROPOSAL_CACHE_MAXIMUM_BYTES:

x-voting: &voting
  DAO_SIGNATURES_DEADLINE:
  DAO_DB_PRIMARY_URL: jdbc:mysql://mysql-primary:3306/voting
  DAO_DB_USERNAME: voting_app
  DAO_DB_PASSWORD: ${DAO_DB_VOTING_APP_PASSWORD}
  DAO_DB_REPLICA_URL: jdbc:mysql://mysql-replica:3306/voting
  DAO_DB_REPLICA_USERNAME: voting_read
  DAO_DB_REPLICA_PASSWORD: ${DAO_DB_VOTING_READ_PASSWORD}
  DAO_PROPOSAL_SERVICE_URL: http://proposal-service:8080
  # How many people can watch votes live at one instance. Beyond that, raise the memory limits too.
  DAO_STREAMS_MAX:
  DAO_STREAMS_MAX_PER_ACCOUNT:
  DAO_STREAMS_MAX_PER_ADDRESS:
  DAO_STREAMS_MOST: ${DAO_STREAMS_MOST:-5000}
  DAO_BALLOTS_COMPANY_WAIT:
  DAO_BALLOTS_WRITERS:
  DAO_OUTBOX_RELAYS:
  DAO_PUBLIC_LOG_SECRET: ${DAO_PUBLIC_LOG_SECRET:-}
  DAO_PUBLIC_LOG_WITNESSES:
  DAO_SECRET_BALLOTS_SECRETS: ${DAO_SECRET_BALLOTS_SECRETS:-}
  DAO_SECRET_BALLOTS_CHECKERS:

x-notifications: &notifications
  DAO_DB_PRIMARY_URL: jdbc:mysql://mysql-primary:3306/notifications
  DAO_DB_USERNAME: notifications_app
  DAO_DB_PASSWORD: ${DAO_DB_NOTIFICATIONS_APP_PASSWORD}
  DAO_DB_REPLICA_URL: jdbc:mysql://mysql-replica:3306/notifications
  DAO_DB_REPLICA_USERNAME: notifications_read
  DAO_DB_REPLICA_PASSWORD: ${DAO_DB_NOTIFICATIONS_READ_PASSWORD}
  DAO_PROPOSAL_SERVICE_URL: http://proposal-service:8080
  DAO_VOTING_SERVICE_URL: http://voting-service:8080
  # The same as for proposal-service. Without it spaces send no webhooks.
  DAO_PROPOSAL_WEBHOOK_SECRET: ${DAO_PROPOSAL_WEBHOOK_SECRET:-}
  # As long as this is false, people are notified in the app only, and no address can be confirmed.
  DAO_MAIL_ENABLED: ${DAO_MAIL_ENABLED:-false}
  DAO_MAIL_FROM: ${DAO_MAIL_FROM:-no-reply@localhost}
  DAO_SMTP_HOST: ${DAO_SMTP_HOST:-localhost}
  DAO_SMTP_PORT: ${DAO_SMTP_PORT:-587}
  DAO_SMTP_USER: ${DAO_SMTP_USER:-}
  DAO_SMTP_PASSWORD: ${DAO_SMTP_PASSWORD:-}
  # REQUIRED, OPTIONAL, DISABLED or IMPLICIT
  DAO_SMTP_TLS: ${DAO_SMTP_TLS:-REQUIRED}
  DAO_SMTP_HELO_NAME:
  # OAuth instead of the password, for Microsoft 365 and Gmail (docs/mail-server.md).
  DAO_SMTP_OAUTH_TOKEN_URL:
  DAO_SMTP_OAUTH_CLIENT_ID:
  DAO_SMTP_OAUTH_CLIENT_SECRET:
  DAO_SMTP_OAUTH_REFRESH_TOKEN:
  DAO_SMTP_OAUTH_SCOPE:
  DAO_MAIL_CONNECTIONS:
  DAO_MAIL_PER_MINUTE:
  DAO_WEBHOOK_PLAIN_HOSTS:
  DAO_WEBHOOK_PRIVATE_HOSTS:

# Pictures and files are in a volume. To keep them in a bucket: DAO_MEDIA_STORE=s3 DAO_MEDIA_S3_BUCKET=…
x-files: &files
  DAO_MEDIA_STORE: ${DAO_MEDIA_STORE:-folder}
  DAO_MEDIA_FOLDER: /media
  DAO_MEDIA_S3_BUCKET: ${DAO_MEDIA_S3_BUCKET:-}
  DAO_MEDIA_S3_PREFIX: ${DAO_MEDIA_S3_PREFIX:-}
  DAO_MEDIA_S3_REGION: ${DAO_MEDIA_S3_REGION:-us-east-1}
  DAO_MEDIA_S3_ENDPOINT: ${DAO_MEDIA_S3_ENDPOINT:-}
  DAO_MEDIA_S3_PATH_STYLE: ${DAO_MEDIA_S3_PATH_STYLE:-false}
  DAO_MEDIA_S3_ACCESS_KEY: ${DAO_MEDIA_S3_ACCESS_KEY:-}
  DAO_MEDIA_S3_SECRET_KEY: ${DAO_MEDIA_S3_SECRET_KEY:-}

x-media: &media
  <<: *files
  DAO_DB_PRIMARY_URL: jdbc:mysql://mysql-primary:3306/media
  DAO_DB_USERNAME: media_app
  DAO_DB_PASSWORD: ${DAO_DB_MEDIA_APP_PASSWORD}
  DAO_DB_REPLICA_URL: jdbc:mysql://mysql-replica:3306/media
  DAO_DB_REPLICA_USERNAME: media_read
  DAO_DB_REPLICA_PASSWORD: ${DAO_DB_MEDIA_READ_PASSWORD}
  DAO_PROPOSAL_SERVICE_URL: http://proposal-service:8080
  # One picture at a time. The process that decodes it has most of the memory, and what is being received is in /tmp.
  DAO_MEDIA_DECODERS_PROCESSES: ${DAO_MEDIA_DECODERS_PROCESSES:-1}
  DAO_MEDIA_UPLOADS_AT_ONCE: ${DAO_MEDIA_UPLOADS_AT_ONCE:-20}
  DAO_MEDIA_MEGABYTES_PER_DAY:
  DAO_MEDIA_MEGABYTES_PER_SPACE:
  DAO_MEDIA_CLAMD_HOST:
  DAO_MEDIA_CLAMD_PORT:
  DAO_MEDIA_SIGNING_SECRET:
  JAVA_OPTS_APPEND: -XX:MaxRAMPercentage=20 ${DAO_JAVA_OPTS:-}

# Changes the tables and ends.
x-migration: &migration
  QUARKUS_INIT_AND_EXIT: "true"
  DAO_WARM_UP_TIME: 0s
  DAO_DB_MIGRATE_AT_START: "true"

# The services start after these and stop before them. They also run without Kafka and without the replica.
x-servers: &servers
  create-topics: {condition: service_completed_successfully, required: false}
  mysql-replica: {condition: service_healthy, required: false}
  redis: {condition: service_started}

services:
  mysql-primary:
    image: mysql:9.7
    restart: unless-stopped
    command:
      - --character-set-server=utf8mb4
      - --transaction-isolation=READ-COMMITTED
      - --default-time-zone=+00:00
      - --gtid-mode=ON
      - --enforce-gtid-consistency=ON
      - --log-bin=binlog
      - --binlog-expire-logs-seconds=86400
      - --sync-binlog=1
      - --innodb-flush-log-at-trx-commit=1
      - --innodb-buffer-pool-size=256M
      - --max-connections=300
      - --plugin-load-add=semisync_source.so
      - --plugin-load-add=semisync_replica.so
      - --loose-rpl-semi-sync-source-enabled=ON
      - --loose-rpl-semi-sync-source-timeout=1000
      - --loose-rpl-semi-sync-replica-enabled=ON
      - --loose-rpl-semi-sync-source-wait-no-replica=OFF
      - --server-id=1
      # A container may not do that, and MySQL would warn at every start.
      - --loose-innodb-numa-interleave=OFF
      # Warnings about what is intended here. While a new data folder is filled: the empty password (10453), the missing plugins
      # (13501) and their options (67). Always: the server's own certificate (10068) and the image's folder for the pid file
      # (11810). On the replica: the stored password (10897), and the recovery of the relay log (10533, 10539, 13504).
      - &expected-warnings --log-error-suppression-list=10453,13501,67,10068,11810,10897,10533,10539,13504
    environment: &mysql-environment
      MYSQL_ROOT_PASSWORD: ${DAO_DB_ROOT_PASSWORD:?}
      MYSQL_INITDB_SKIP_TZINFO: "1"
      DAO_PRIMARY_HOST: mysql-primary
      DAO_DB_REPLICATOR_PASSWORD: ${DAO_DB_REPLICATOR_PASSWORD:?}
      DAO_DB_USERS_OWNER_PASSWORD: ${DAO_DB_USERS_OWNER_PASSWORD:?}
      DAO_DB_USERS_APP_PASSWORD: ${DAO_DB_USERS_APP_PASSWORD:?}
      DAO_DB_USERS_READ_PASSWORD: ${DAO_DB_USERS_READ_PASSWORD:?}
      DAO_DB_PROPOSALS_OWNER_PASSWORD: ${DAO_DB_PROPOSALS_OWNER_PASSWORD:?}
      DAO_DB_PROPOSALS_APP_PASSWORD: ${DAO_DB_PROPOSALS_APP_PASSWORD:?}
      DAO_DB_PROPOSALS_READ_PASSWORD: ${DAO_DB_PROPOSALS_READ_PASSWORD:?}
      DAO_DB_VOTING_OWNER_PASSWORD: ${DAO_DB_VOTING_OWNER_PASSWORD:?}
      DAO_DB_VOTING_APP_PASSWORD: ${DAO_DB_VOTING_APP_PASSWORD:?}
      DAO_DB_VOTING_READ_PASSWORD: ${DAO_DB_VOTING_READ_PASSWORD:?}
      DAO_DB_NOTIFICATIONS_OWNER_PASSWORD: ${DAO_DB_NOTIFICATIONS_OWNER_PASSWORD:?}
      DAO_DB_NOTIFICATIONS_APP_PASSWORD: ${DAO_DB_NOTIFICATIONS_APP_PASSWORD:?}
      DAO_DB_NOTIFICATIONS_READ_PASSWORD: ${DAO_DB_NOTIFICATIONS_READ_PASSWORD:?}
      DAO_DB_MEDIA_OWNER_PASSWORD: ${DAO_DB_MEDIA_OWNER_PASSWORD:?}
      DAO_DB_MEDIA_APP_PASSWORD: ${DAO_DB_MEDIA_APP_PASSWORD:?}
      DAO_DB_MEDIA_READ_PASSWORD: ${DAO_DB_MEDIA_READ_PASSWORD:?}
    volumes:
      - primary:/var/lib/mysql
      - ./docker/mysql/accounts.sh:/docker-entrypoint-initdb.d/accounts.sh:ro
    healthcheck: &mysql-up
      # Over TCP: the server that fills an empty data folder has none. It waits, so one probe is enough.
      test:
        - CMD-SHELL
        - export MYSQL_PWD=$$MYSQL_ROOT_PASSWORD;
          until mysqladmin --no-defaults --protocol=TCP -h 127.0.0.1 -uroot ping; do sleep 1; done
      interval: 10s
      timeout: 60s
      retries: 5

  mysql-replica:
    image: mysql:9.7
    restart: unless-stopped
    command:
      - --character-set-server=utf8mb4
      - --transaction-isolation=READ-COMMITTED
      - --default-time-zone=+00:00
      - --gtid-mode=ON
      - --enforce-gtid-consistency=ON
      - --log-bin=binlog
      - --relay-log=relay
      - --relay-log-recovery=ON
      - --replica-net-timeout=5
      - --innodb-flush-log-at-trx-commit=2
      - --innodb-buffer-pool-size=256M
      - --max-connections=300
      - --plugin-load-add=semisync_source.so
      - --plugin-load-add=semisync_replica.so
      - --loose-rpl-semi-sync-replica-enabled=ON
      - --server-id=2
      - --loose-innodb-numa-interleave=OFF
      - *expected-warnings
    environment: *mysql-environment
    volumes:
      - replica:/var/lib/mysql
      - ./docker/mysql/follow.sh:/docker-entrypoint-initdb.d/follow.sh:ro
    healthcheck: *mysql-up
    depends_on:
      mysql-primary: {condition: service_healthy}

  redis:
    image: redis:8.2
    restart: unless-stopped
    command: [redis-server, --save, "", --maxmemory, 128mb, --maxmemory-policy, allkeys-lru]

  # A new volume belongs to root, and the broker does not run as root.
  kafka-volume:
    image: apache/kafka:4.1.1
    user: root
    command: [chown, "1000:1000", /var/lib/kafka/data]
    volumes: ["kafka:/var/lib/kafka/data"]

  kafka:
    image: apache/kafka:4.1.1
    restart: unless-stopped
    depends_on:
      kafka-volume: {condition: service_completed_successfully}
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_NUM_PARTITIONS: "6"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_HEAP_OPTS: -Xms128m -Xmx384m
    volumes: ["kafka:/var/lib/kafka/data"]

  # Ends "up" at once if DAO_PUBLIC_URL has a path. "docker compose logs check-public-url" says why.
  check-public-url: &task
    <<: *service
    image: rechain-dao/user-service:${DAO_VERSION:-dev}
    healthcheck: {disable: true}
    deploy: {replicas: 1}
    restart: "no"
    command: [check-public-url]
    environment:
      DAO_PUBLIC_URL: ${DAO_PUBLIC_URL:-http://localhost:8080}

  # Waits for Kafka, so that the services find it and their topics.
  create-topics:
    <<: *task
    command: [create-topics, user-events, proposal-events, voting-events, media-events]
    environment: {DAO_KAFKA_BOOTSTRAP: "kafka:9092"}
    depends_on:
      kafka: {condition: service_started}

  migrate-users: &migrate
    <<: *task
    command: []
    environment:
      <<: [*migration, *users, *backed]
      DAO_DB_OWNER_USERNAME: users_owner
      DAO_DB_OWNER_PASSWORD: ${DAO_DB_USERS_OWNER_PASSWORD}
    depends_on:
      check-public-url: {condition: service_completed_successfully}
      mysql-primary: {condition: service_healthy}

  migrate-proposals:
    <<: *migrate
    image: rechain-dao/proposal-service:${DAO_VERSION:-dev}
    environment:
      <<: [*migration, *proposals, *backed]
      DAO_DB_OWNER_USERNAME: proposals_owner
      DAO_DB_OWNER_PASSWORD: ${DAO_DB_PROPOSALS_OWNER_PASSWORD}

  migrate-voting:
    <<: *migrate
    image: rechain-dao/voting-service:${DAO_VERSION:-dev}
    environment:
      <<: [*migration, *voting, *backed]
      DAO_DB_OWNER_USERNAME: voting_owner
      DAO_DB_OWNER_PASSWORD: ${DAO_DB_VOTING_OWNER_PASSWORD}

  migrate-notifications:
    <<: *migrate
    image: rechain-dao/notification-service:${DAO_VERSION:-dev}
    environment:
      <<: [*migration, *notifications, *backed]
      DAO_DB_OWNER_USERNAME: notifications_owner
      DAO_DB_OWNER_PASSWORD: ${DAO_DB_NOTIFICATIONS_OWNER_PASSWORD}

  migrate-media:
    <<: *migrate
    image: rechain-dao/media-service:${DAO_VERSION:-dev}
    environment:
      <<: [*migration, *media, *backed]
      DAO_DB_OWNER_USERNAME: media_owner
      DAO_DB_OWNER_PASSWORD: ${DAO_DB_MEDIA_OWNER_PASSWORD}
      JAVA_OPTS_APPEND: ${DAO_JAVA_OPTS:-}

  user-service:
    <<: *service
    image: rechain-dao/user-service:${DAO_VERSION:-dev}
    environment:
      <<: [*users, *backed]
      # Ethereum. Other chains have their id in place of the 1, and go into an override.
      DAO_CHAINS_1_NAME:
      DAO_CHAINS_1_RPC_URLS:
      DAO_CHAINS_1_LEAD_SECONDS:
      DAO_CHAINS_1_CALLS_PER_DAY:
    depends_on:
      <<: *servers
      migrate-users: {condition: service_completed_successfully}

  proposal-service:
    <<: *service
    image: rechain-dao/proposal-service:${DAO_VERSION:-dev}
    environment: {<<: [*proposals, *backed]}
    depends_on:
      <<: *servers
      migrate-proposals: {condition: service_completed_successfully}

  voting-service:
    <<: *service
    image: rechain-dao/voting-service:${DAO_VERSION:-dev}
    environment: {<<: [*voting, *backed]}
    depends_on:
      <<: *servers
      migrate-voting: {condition: service_completed_successfully}

  # The gateway does not wait for it: without it, mail and notifications are late, and nothing else.
  notification-service:
    <<: *service
    image: rechain-dao/notification-service:${DAO_VERSION:-dev}
    environment: {<<: [*notifications, *backed]}
    depends_on:
      <<: *servers
      migrate-notifications: {condition: service_completed_successfully}

  # A new volume belongs to root, and the service does not run as root.
  media-volume:
    image: rechain-dao/media-service:${DAO_VERSION:-dev}
    user: root
    entrypoint: [chown, "10001:10001", /media]
    volumes: ["media:/media"]

  # The gateway does not wait for it either: without it, pictures and files are missing, and nothing else.
  media-service:
    <<: *service
    image: rechain-dao/media-service:${DAO_VERSION:-dev}
    mem_limit: 1536m
    tmpfs: ["/tmp:exec,mode=1777,size=256m"]
    environment: {<<: [*media, *backed]}
    # All instances share it.
    volumes: ["media:/media"]
    depends_on:
      <<: *servers
      migrate-media: {condition: service_completed_successfully}
      media-volume: {condition: service_completed_successfully}

  gateway:
    <<: *service
    image: rechain-dao/gateway:${DAO_VERSION:-dev}
    environment:
      <<: *common
      DAO_INTERNAL_SECRET: ${DAO_INTERNAL_SECRET}
      DAO_GATEWAY_USER_SERVICE: dns:http://user-service:8080
      DAO_GATEWAY_PROPOSAL_SERVICE: dns:http://proposal-service:8080
      DAO_GATEWAY_VOTING_SERVICE: dns:http://voting-service:8080
      DAO_GATEWAY_NOTIFICATION_SERVICE: dns:http://notification-service:8080
      DAO_GATEWAY_MEDIA_SERVICE: dns:http://media-service:8080
      DAO_GATEWAY_RESILIENCE_MAX_STREAMS: ${DAO_STREAMS_MAX:-${DAO_STREAMS_MOST:-5000}}
      # New Relic's agent in browsers, if an application is named (observability/NEW-RELIC.md).
      DAO_GATEWAY_NEW_RELIC_APPLICATION_ID: ${DAO_GATEWAY_NEW_RELIC_APPLICATION_ID:-}
      DAO_GATEWAY_NEW_RELIC_LICENSE_KEY: ${DAO_GATEWAY_NEW_RELIC_LICENSE_KEY:-}
      DAO_GATEWAY_NEW_RELIC_BEACON: ${DAO_GATEWAY_NEW_RELIC_BEACON:-bam.nr-data.net}
      DAO_GATEWAY_NEW_RELIC_AGENT_VERSION:
      DAO_GATEWAY_NEW_RELIC_AGENT_INTEGRITY:
      DAO_GATEWAY_SAFE_APP_ORIGIN:
      DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES:
      DAO_GATEWAY_RATE_LIMITS_FACTOR:
      DAO_GATEWAY_RATE_LIMITS_READS_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_READS_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_SEARCHES_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_SEARCHES_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_FILES_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_FILES_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_WRITES_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_WRITES_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_POSTS_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_POSTS_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_BALLOT_CHANGES_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_BALLOT_CHANGES_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_SPACES_PER_ACCOUNT:
      DAO_GATEWAY_RATE_LIMITS_SPACES_PER_ADDRESS:
      DAO_GATEWAY_RATE_LIMITS_REFUSED_SIGNATURES_PER_ADDRESS:
      DAO_EXPECTED_REQUESTS_PER_SECOND:
      DAO_EXPECTED_USERS:
      DAO_BRAND_FOLDER: /brand
    # Logo, icon and legal texts.
    volumes:
      - {type: bind, source: "${DAO_BRAND_FOLDER:-./docker/brand}", target: /brand, read_only: true}
    ports: ["127.0.0.1:${DAO_PORTS:-8080}:8080"]
    depends_on:
      user-service: {condition: service_healthy}
      proposal-service: {condition: service_healthy}
      voting-service: {condition: service_healthy}

  # Backs up the running platform, or restores a backup to the stopped one. "up" does not start it.
  backup:
    <<: *service
    image: rechain-dao/backup:${DAO_VERSION:-dev}
    profiles: [backup]
    command: [backup, /backups/]
    healthcheck: {disable: true}
    deploy: {replicas: 1}
    restart: "no"
    # Root may write into the folders of others, and gives them the files.
    user: root
    cap_add: [CHOWN, DAC_OVERRIDE]
    environment:
      <<: *files
      DAO_BACKUP_USERS_URL: jdbc:mysql://mysql-primary:3306/users
      DAO_BACKUP_USERS_USERNAME: users_owner
      DAO_BACKUP_USERS_PASSWORD: ${DAO_DB_USERS_OWNER_PASSWORD}
      DAO_BACKUP_PROPOSALS_URL: jdbc:mysql://mysql-primary:3306/proposals
      DAO_BACKUP_PROPOSALS_USERNAME: proposals_owner
      DAO_BACKUP_PROPOSALS_PASSWORD: ${DAO_DB_PROPOSALS_OWNER_PASSWORD}
      DAO_BACKUP_VOTING_URL: jdbc:mysql://mysql-primary:3306/voting
      DAO_BACKUP_VOTING_USERNAME: voting_owner
      DAO_BACKUP_VOTING_PASSWORD: ${DAO_DB_VOTING_OWNER_PASSWORD}
      DAO_BACKUP_NOTIFICATIONS_URL: jdbc:mysql://mysql-primary:3306/notifications
      DAO_BACKUP_NOTIFICATIONS_USERNAME: notifications_owner
      DAO_BACKUP_NOTIFICATIONS_PASSWORD: ${DAO_DB_NOTIFICATIONS_OWNER_PASSWORD}
      DAO_BACKUP_MEDIA_URL: jdbc:mysql://mysql-primary:3306/media
      DAO_BACKUP_MEDIA_USERNAME: media_owner
      DAO_BACKUP_MEDIA_PASSWORD: ${DAO_DB_MEDIA_OWNER_PASSWORD}
      DAO_KAFKA_BOOTSTRAP: kafka:9092
      DAO_REDIS_URL: redis://redis:6379
      # Only for backups in a bucket.
      DAO_BACKUP_S3_REGION: ${DAO_BACKUP_S3_REGION:-}
      DAO_BACKUP_S3_ENDPOINT: ${DAO_BACKUP_S3_ENDPOINT:-}
      DAO_BACKUP_S3_PATH_STYLE: ${DAO_BACKUP_S3_PATH_STYLE:-}
      DAO_BACKUP_S3_ACCESS_KEY: ${DAO_BACKUP_S3_ACCESS_KEY:-}
      DAO_BACKUP_S3_SECRET_KEY: ${DAO_BACKUP_S3_SECRET_KEY:-}
    volumes:
      - media:/media
      - {type: bind, source: "${DAO_BACKUP_FOLDER:-./backups}", target: /backups}
    depends_on:
      mysql-primary: {condition: service_healthy}
      media-volume: {condition: service_completed_successfully}
      redis: {condition: service_started}
      kafka: {condition: service_started}

volumes:
  primary:
  replica:
  kafka:
  media:
