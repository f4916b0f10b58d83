package com.rechain.dao.services;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The services of the platform, with their ports and schemas. */
public enum ServiceName {
    USER_SERVICE("user-service", 8110, 9110, Schema.USERS),
    PROPOSAL_SERVICE("proposal-service", 8120, 9120, Schema.PROPOSALS),
    VOTING_SERVICE("voting-service", 8130, 9130, Schema.VOTING),
    NOTIFICATION_SERVICE("notification-service", 8140, 9140, Schema.NOTIFICATIONS),
    MEDIA_SERVICE("media-service", 8150, 9150, Schema.MEDIA),
    GATEWAY("gateway", 8080, 9000, null);

    private final String text;
    private final int httpPort;
    private final int managementPort;
    private final Optional<Schema> schema;

    ServiceName(String text, int httpPort, int managementPort, @Nullable Schema schema) {
        this.text = text;
        this.httpPort = httpPort;
        this.managementPort = managementPort;
        this.schema = Optional.ofNullable(schema);
    }

    public static Optional<ServiceName> named(String text) {
        return Arrays.stream(values()).filter(name -> name.text.equals(text)).findFirst();
    }

    /** The names of all services, the gateway included. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(ServiceName::text).toList();
    }

    public static ServiceName owning(Schema schema) {
        return Arrays.stream(values())
                .filter(name -> name.schema.equals(Optional.of(schema)))
                .findFirst()
                .orElseThrow();
    }

    /** The name in commands and folders, such as {@code user-service}. */
    public String text() {
        return text;
    }

    public Optional<Schema> schema() {
        return schema;
    }

    /**
     * Whether the platform can only be used once this service is ready. Without
     * notification-service, mail and notifications are late; without media-service, pictures and
     * files are missing. Everything else works.
     */
    public boolean isEssential() {
        return this != NOTIFICATION_SERVICE && this != MEDIA_SERVICE;
    }

    public int httpPort() {
        return httpPort;
    }

    public int managementPort() {
        return managementPort;
    }

    /** The runnable jar that the build creates. */
    public Path jar(Path root) {
        return root.resolve(text).resolve("target/quarkus-app/service-runner.jar");
    }
}
