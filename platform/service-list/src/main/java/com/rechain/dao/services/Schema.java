package com.rechain.dao.services;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The database schemas and Kafka topics of the services, in the order in which a backup begins its
 * snapshots. A service comes before the services that it calls, so that the backup has all data
 * that its rows refer to.
 */
public enum Schema {
    NOTIFICATIONS("", "user-events", "proposal-events"),
    VOTING("voting-events", "user-events", "proposal-events"),
    PROPOSALS("proposal-events", "user-events", "voting-events", "media-events"),
    USERS("user-events"),
    MEDIA("media-events", "user-events", "proposal-events");

    private final Optional<String> topic;
    private final List<String> readTopics;

    Schema(String topic, String... readTopics) {
        this.topic = Optional.of(topic).filter(name -> !name.isEmpty());
        this.readTopics = List.of(readTopics);
    }

    public static Schema named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** The name in backups and in the local development stack; a deployment's may differ. */
    public String schemaName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The service that owns it, which is also the name of its consumer group in Kafka. */
    public String service() {
        return ServiceName.owning(this).text();
    }

    /** The topic of its events; empty if it sends none. */
    public Optional<String> topic() {
        return topic;
    }

    /** The topics whose events the service applies. */
    public List<String> readTopics() {
        return readTopics;
    }
}
