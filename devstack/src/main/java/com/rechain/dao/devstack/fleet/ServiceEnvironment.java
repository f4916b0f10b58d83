package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.services.Schema;
import com.rechain.dao.services.ServiceName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The environment variables that configure a service. */
final class ServiceEnvironment {
    private final BackingServices backing;
    private final Map<ServiceName, List<InstancePorts>> ports;

    /**
     * @param ports ports of all instances, so that services can call each other
     */
    ServiceEnvironment(BackingServices backing, Map<ServiceName, List<InstancePorts>> ports) {
        this.backing = backing;
        this.ports = ports;
    }

    Map<String, String> variablesFor(ServiceName service, InstancePorts own) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("DAO_HTTP_HOST", "127.0.0.1");
        variables.putAll(portVariables(own));
        variables.put("DAO_REDIS_URL", "redis://" + backing.redis().address());
        variables.put("DAO_USER_SERVICE_URL", url(ServiceName.USER_SERVICE));
        variables.put("DAO_INTERNAL_SECRET", backing.secrets().value("internal"));
        if (service == ServiceName.GATEWAY) {
            variables.putAll(upstreams());
        } else {
            variables.put("DAO_KAFKA_BOOTSTRAP", backing.kafka().address());
            // The base URL of links in mails. Passkeys need a host name, hence localhost.
            variables.put(
                    "DAO_PUBLIC_URL", url(ServiceName.GATEWAY).replace("127.0.0.1", "localhost"));
        }
        if (service == ServiceName.USER_SERVICE) {
            // The platform uses HTTP here, and browsers do not send cookies marked Secure over
            // HTTP.
            variables.put("DAO_SESSIONS_SECURE_COOKIE", "false");
            variables.put(
                    "DAO_TOKENS_KEY_ENCRYPTION_KEY", backing.secrets().value("key-encryption"));
            variables.put("DAO_PROPOSAL_SERVICE_URL", url(ServiceName.PROPOSAL_SERVICE));
            variables.put("DAO_VOTING_SERVICE_URL", url(ServiceName.VOTING_SERVICE));
            variables.put("DAO_NOTIFICATION_SERVICE_URL", url(ServiceName.NOTIFICATION_SERVICE));
            variables.put("DAO_MEDIA_SERVICE_URL", url(ServiceName.MEDIA_SERVICE));
        }
        if (service == ServiceName.PROPOSAL_SERVICE
                || service == ServiceName.NOTIFICATION_SERVICE) {
            variables.put("DAO_PROPOSAL_WEBHOOK_SECRET", backing.secrets().value("webhook"));
        }
        if (service == ServiceName.VOTING_SERVICE
                || service == ServiceName.NOTIFICATION_SERVICE
                || service == ServiceName.MEDIA_SERVICE) {
            variables.put("DAO_PROPOSAL_SERVICE_URL", url(ServiceName.PROPOSAL_SERVICE));
        }
        if (service == ServiceName.VOTING_SERVICE) {
            variables.put("DAO_PUBLIC_LOG_SECRET", backing.secrets().value("public-log"));
            variables.put("DAO_SECRET_BALLOTS_SECRETS", backing.secrets().value("secret-ballots"));
        }
        if (service == ServiceName.NOTIFICATION_SERVICE) {
            variables.put("DAO_VOTING_SERVICE_URL", url(ServiceName.VOTING_SERVICE));
            // FleetSettings.withMail enables mail.
            variables.put("DAO_MAIL_ENABLED", "false");
        }
        service.schema().ifPresent(schema -> variables.putAll(database(schema)));
        return variables;
    }

    /** The variables that differ between the instances of a service. */
    static Map<String, String> portVariables(InstancePorts ports) {
        return Map.of(
                "DAO_HTTP_PORT", Integer.toString(ports.http()),
                "DAO_MANAGEMENT_PORT", Integer.toString(ports.management()));
    }

    private Map<String, String> upstreams() {
        return ports.keySet().stream()
                .filter(service -> service != ServiceName.GATEWAY)
                .collect(
                        Collectors.toMap(
                                service -> "DAO_GATEWAY_" + service.name(), this::upstream));
    }

    /** The URLs of all instances of a service, each with its health check URL. */
    private String upstream(ServiceName service) {
        return ports.getOrDefault(service, List.of()).stream()
                .map(instance ->
                        "http://127.0.0.1:%d;health=http://127.0.0.1:%d/q/health/ready"
                                .formatted(instance.http(), instance.management()))
                .collect(Collectors.joining(","));
    }

    private String url(ServiceName service) {
        return ports.getOrDefault(service, List.of()).stream()
                .findFirst()
                .map(instance -> "http://127.0.0.1:" + instance.http())
                .orElseThrow(() -> new IllegalStateException("no instance of " + service.text()));
    }

    private Map<String, String> database(Schema schema) {
        Secrets secrets = backing.secrets();
        DatabaseAccount owner = SchemaRole.OWNER.accountIn(schema, secrets);
        DatabaseAccount app = SchemaRole.APP.accountIn(schema, secrets);
        DatabaseAccount read = SchemaRole.READ.accountIn(schema, secrets);
        return Map.of(
                "DAO_DB_PRIMARY_URL", backing.primary().jdbcUrl(schema),
                "DAO_DB_USERNAME", app.name(),
                "DAO_DB_PASSWORD", app.password(),
                "DAO_DB_REPLICA_URL", backing.replica().jdbcUrl(schema),
                "DAO_DB_REPLICA_USERNAME", read.name(),
                "DAO_DB_REPLICA_PASSWORD", read.password(),
                "DAO_DB_OWNER_USERNAME", owner.name(),
                "DAO_DB_OWNER_PASSWORD", owner.password(),
                "DAO_DB_MIGRATE_AT_START", "true");
    }
}
