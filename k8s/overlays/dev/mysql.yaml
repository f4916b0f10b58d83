# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/trial/mysql-init.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: dao-mysql-init
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
data:
  primary.sh: |
    # Runs when the data folder is new. Sourced or executed, depending on the image. It can run again, to add the schema and the
    # accounts of a new service.
    as_root() { mysql --no-defaults --socket="${MYSQL_SOCKET:-/var/run/mysqld/mysqld.sock}" -uroot --password="$MYSQL_ROOT_PASSWORD" "$@"; }
    if [ -z "$(as_root -N -e "SELECT user FROM mysql.user WHERE user = 'replicator'")" ]; then
        as_root <<SQL
    -- What was done while the server was made is its own affair; replicas start from here.
    RESET BINARY LOGS AND GTIDS;
    CREATE USER 'replicator'@'%' IDENTIFIED BY '$REPLICATOR_PASSWORD';
    GRANT REPLICATION SLAVE ON *.* TO 'replicator'@'%';
    SQL
    fi
    for schema in users proposals voting notifications media; do
        for role in owner app read; do
            case $role in
                owner) privileges='ALL PRIVILEGES' ;;
                app) privileges='SELECT, INSERT, UPDATE, DELETE' ;;
                read) privileges='SELECT' ;;
            esac
            variable=$(printf '%s_%s_PASSWORD' "$schema" "$role" | tr '[:lower:]' '[:upper:]')
            as_root <<SQL
    CREATE DATABASE IF NOT EXISTS $schema CHARACTER SET utf8mb4;
    CREATE USER IF NOT EXISTS '${schema}_$role'@'%' IDENTIFIED BY '${!variable}';
    GRANT $privileges ON $schema.* TO '${schema}_$role'@'%';
    SQL
        done
    done
    
  replica.sh: |
    # Runs once, when the data folder is new. What it sets is stored by the server, so replication goes on after every start.
    mysql --no-defaults --socket="${MYSQL_SOCKET:-/var/run/mysqld/mysqld.sock}" -uroot --password="$MYSQL_ROOT_PASSWORD" <<SQL
    RESET BINARY LOGS AND GTIDS;
    CHANGE REPLICATION SOURCE TO SOURCE_HOST='$PRIMARY_HOST', SOURCE_PORT=3306,
        SOURCE_USER='replicator', SOURCE_PASSWORD='$REPLICATOR_PASSWORD', SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1,
        SOURCE_CONNECT_RETRY=1, SOURCE_RETRY_COUNT=864000, SOURCE_HEARTBEAT_PERIOD=1;
    SET PERSIST super_read_only = ON;
    SQL
---
# Source: rechain-dao/templates/trial/mysql.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dao-mysql-primary
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-primary
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  serviceName: dao-mysql-primary
  replicas: 1
  revisionHistoryLimit: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mysql-primary
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mysql
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: mysql-primary
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: rechain-dao-0.0.0-dev
      annotations:
        checksum/init: 6bfa0ebff3ed3ab8585d12ccefd0e5c812b41bc12344ee2569dc255c7d666c27
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: mysql
                    app.kubernetes.io/instance: dao
      containers:
        - name: mysql
          image: mysql:9.7
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          args:
            - mysqld
            - --server-id=1
            - --gtid-mode=ON
            - --enforce-gtid-consistency=ON
            - --log-bin=binlog
            - --log-bin-trust-function-creators=ON
            - --relay-log=relay
            - --relay-log-recovery=ON
            - --transaction-isolation=READ-COMMITTED
            - --default-time-zone=+00:00
            - --skip-name-resolve
            - --mysqlx=0
            - --max-connections=300
            - --innodb-buffer-pool-size=128M
            - --plugin-load-add=semisync_source.so
            - --loose-rpl-semi-sync-source-enabled=ON
            - --loose-rpl-semi-sync-source-timeout=1000
            - --loose-rpl-semi-sync-source-wait-no-replica=OFF
          env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "mysql-root"}
            - name: REPLICATOR_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "mysql-replicator"}
            - {name: MYSQL_INITDB_SKIP_TZINFO, value: "1"}
            - name: USERS_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-owner"}
            - name: USERS_APP_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-app"}
            - name: USERS_READ_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-read"}
            - name: PROPOSALS_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "proposals-owner"}
            - name: PROPOSALS_APP_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "proposals-app"}
            - name: PROPOSALS_READ_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "proposals-read"}
            - name: VOTING_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "voting-owner"}
            - name: VOTING_APP_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "voting-app"}
            - name: VOTING_READ_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "voting-read"}
            - name: NOTIFICATIONS_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "notifications-owner"}
            - name: NOTIFICATIONS_APP_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "notifications-app"}
            - name: NOTIFICATIONS_READ_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "notifications-read"}
            - name: MEDIA_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-owner"}
            - name: MEDIA_APP_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-app"}
            - name: MEDIA_READ_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-read"}
          ports:
            - {name: mysql, containerPort: 3306}
          # The first start creates the data folder, without a network. Do not restart it meanwhile.
          startupProbe:
            exec: &ping {command: [mysqladmin, --no-defaults, --host=127.0.0.1, --connect-timeout=2, ping]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          readinessProbe:
            exec: *ping
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            exec: *ping
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/mysql, subPath: mysql}
            - {name: init, mountPath: /docker-entrypoint-initdb.d/primary.sh, subPath: primary.sh}
            - {name: run, mountPath: /var/run/mysqld}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: init
          configMap: {name: dao-mysql-init, defaultMode: 0555}
        - name: run
          emptyDir: {sizeLimit: 16Mi}
        - name: tmp
          emptyDir: {sizeLimit: 512Mi}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
---
# Source: rechain-dao/templates/trial/mysql.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dao-mysql-replica
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-replica
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  serviceName: dao-mysql-replica
  replicas: 1
  revisionHistoryLimit: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mysql-replica
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mysql
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: mysql-replica
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: rechain-dao-0.0.0-dev
      annotations:
        checksum/init: 6bfa0ebff3ed3ab8585d12ccefd0e5c812b41bc12344ee2569dc255c7d666c27
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: mysql
                    app.kubernetes.io/instance: dao
      containers:
        - name: mysql
          image: mysql:9.7
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          args:
            - mysqld
            - --server-id=2
            - --gtid-mode=ON
            - --enforce-gtid-consistency=ON
            - --log-bin=binlog
            - --log-bin-trust-function-creators=ON
            - --relay-log=relay
            - --relay-log-recovery=ON
            - --transaction-isolation=READ-COMMITTED
            - --default-time-zone=+00:00
            - --skip-name-resolve
            - --mysqlx=0
            - --max-connections=300
            - --innodb-buffer-pool-size=128M
            - --replica-net-timeout=5
            - --plugin-load-add=semisync_replica.so
            - --loose-rpl-semi-sync-replica-enabled=ON
          env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "mysql-root"}
            - name: REPLICATOR_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "mysql-replicator"}
            - {name: MYSQL_INITDB_SKIP_TZINFO, value: "1"}
            - {name: PRIMARY_HOST, value: dao-mysql-primary}
          ports:
            - {name: mysql, containerPort: 3306}
          # The first start creates the data folder, without a network. Do not restart it meanwhile.
          startupProbe:
            exec: &ping {command: [mysqladmin, --no-defaults, --host=127.0.0.1, --connect-timeout=2, ping]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          readinessProbe:
            exec: *ping
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            exec: *ping
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/mysql, subPath: mysql}
            - {name: init, mountPath: /docker-entrypoint-initdb.d/replica.sh, subPath: replica.sh}
            - {name: run, mountPath: /var/run/mysqld}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: init
          configMap: {name: dao-mysql-init, defaultMode: 0555}
        - name: run
          emptyDir: {sizeLimit: 16Mi}
        - name: tmp
          emptyDir: {sizeLimit: 512Mi}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
---
# Source: rechain-dao/templates/trial/mysql.yaml
apiVersion: v1
kind: Service
metadata:
  name: dao-mysql-primary
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-primary
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-primary
  ports:
    - {name: mysql, port: 3306, targetPort: mysql}
---
# Source: rechain-dao/templates/trial/mysql.yaml
apiVersion: v1
kind: Service
metadata:
  name: dao-mysql-replica
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-replica
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-replica
  ports:
    - {name: mysql, port: 3306, targetPort: mysql}
---
# Source: rechain-dao/templates/trial/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-mysql-primary
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-primary
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mysql-primary
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: 3306}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [user-service, proposal-service, voting-service, notification-service, media-service]}
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: mysql-replica
---
# Source: rechain-dao/templates/trial/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-mysql-replica
  namespace: dao
  labels:
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mysql-replica
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mysql-replica
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: 3306}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [user-service, proposal-service, voting-service, notification-service, media-service]}
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
      ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: mysql-primary
      ports: [{protocol: TCP, port: 3306}]
