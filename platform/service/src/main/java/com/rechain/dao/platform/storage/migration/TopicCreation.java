package com.rechain.dao.platform.storage.migration;

import com.rechain.dao.platform.telemetry.OutageLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jboss.logging.Logger;

/**
 * Waits for Kafka and creates the missing topics, with the broker's number of partitions and
 * replicas.
 */
final class TopicCreation {
    private static final Logger LOG = Logger.getLogger(TopicCreation.class);

    private TopicCreation() {}

    static void run(String brokers, List<String> names) {
        List<NewTopic> topics =
                names.stream()
                        .map(name -> new NewTopic(name, Optional.empty(), Optional.empty()))
                        .toList();
        try (Admin kafka =
                Admin.create(
                        Map.of(
                                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                                brokers,
                                // By default, it retries without a pause while no broker answers.
                                AdminClientConfig.METADATA_RECOVERY_STRATEGY_CONFIG,
                                "none",
                                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                                Math.toIntExact(OutageLog.START_TIME.toMillis())))) {
            kafka.createTopics(topics).values().forEach(TopicCreation::await);
        }
    }

    private static void await(String name, KafkaFuture<Void> creation) {
        try {
            creation.toCompletionStage().toCompletableFuture().join();
            LOG.infof("Created topic %s", name);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            LOG.infof("Topic %s exists", name);
        }
    }
}
