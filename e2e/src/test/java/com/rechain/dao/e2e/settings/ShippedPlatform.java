package com.rechain.dao.e2e.settings;

import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.mail.MailCatcher;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.folder.DaoRoot;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The services and the mail catcher as {@code ./dao up --short-run} starts them, on free ports. It
 * is the only way for a test to start them.
 */
public final class ShippedPlatform implements AutoCloseable {
    /**
     * Ballots that are not stored within this time are refused. It covers the first ballots of a
     * new JVM while other groups of tests keep the processors busy.
     */
    public static final Duration BALLOT_DEADLINE = Duration.ofSeconds(7);

    private static final Map<String, String> PATIENT_GATEWAY =
            Map.of(
                    "DAO_GATEWAY_DEADLINE_ATTEMPT",
                    "PT10S",
                    "DAO_GATEWAY_DEADLINE_ANSWER",
                    "PT14S",
                    "DAO_GATEWAY_DEADLINE_UPLOAD_ANSWER",
                    "PT90S",
                    "DAO_GATEWAY_HEALTH_TIMEOUT",
                    "PT10S",
                    "DAO_GATEWAY_RESILIENCE_OVERLOAD_LEAST",
                    "256",
                    "DAO_GATEWAY_RESILIENCE_OVERLOAD_LOOP_DELAY",
                    "PT10S");

    private final MailPorts mail = MailPorts.free();
    private final ProcessServer mailCatcher;
    private final FleetSettings tested;
    private final Fleet fleet;

    /**
     * Prepares the platform without starting it.
     *
     * @param changes may make the {@link AllowedDifferences}, and no others
     */
    public ShippedPlatform(
            BackingServices backing, Path state, UnaryOperator<FleetSettings> changes) {
        FleetSettings shipped =
                FleetSettings.shipped(DaoRoot.path(), state, PortPlan.free(), mail.smtp())
                        .forShortRun();
        tested = changes.apply(patient(shipped));
        for (ServiceName service : ServiceName.values()) {
            AllowedDifferences.require(shipped.variablesOf(service), tested.variablesOf(service));
        }
        mailCatcher = MailCatcher.server(state, mail);
        fleet = Fleet.of(backing, tested);
    }

    public void start() {
        mailCatcher.start();
        fleet.start(Progress.FOR_TESTS);
        awaitHealthy(URI.create(fleet.url()));
    }

    /** Waits until a gateway has seen that all instances are ready. */
    public static void awaitHealthy(URI gateway) {
        ApiClient anyone = ApiClient.of(gateway);
        await().atMost(Duration.ofMinutes(5))
                .ignoreExceptions()
                .until(() -> anyone.get("/health").text("status"), "UP"::equals);
    }

    /** Prepares a further gateway with these options for its JVM, and does not start it. */
    public ServiceInstance anotherGateway(String options) {
        FleetSettings changed = tested.withJvmOption(ServiceName.GATEWAY, options);
        AllowedDifferences.require(
                tested.variablesOf(ServiceName.GATEWAY), changed.variablesOf(ServiceName.GATEWAY));
        return fleet.prepareExtraInstance(ServiceName.GATEWAY, changed);
    }

    /**
     * Tests send each request once, and other tests keep the processors busy. So the limits that
     * protect against overload are raised; they have tests of their own.
     */
    private static FleetSettings patient(FleetSettings shipped) {
        FleetSettings changed =
                shipped.withVariable(
                                ServiceName.VOTING_SERVICE,
                                "DAO_BALLOTS_DEADLINE",
                                BALLOT_DEADLINE.toString())
                        .withVariable(
                                ServiceName.VOTING_SERVICE,
                                "DAO_CLOSING_GRACE",
                                BALLOT_DEADLINE.plusSeconds(1).toString())
                        .withVariable(ServiceName.VOTING_SERVICE, "DAO_SIGNATURES_DEADLINE", "PT5S")
                        .withVariable(
                                ServiceName.MEDIA_SERVICE, "DAO_MEDIA_DECODERS_PATIENCE", "60s")
                        .withVariable(ServiceName.MEDIA_SERVICE, "DAO_MEDIA_DECODERS_LIMIT", "60s");
        for (Map.Entry<String, String> limit : PATIENT_GATEWAY.entrySet()) {
            changed = changed.withVariable(ServiceName.GATEWAY, limit.getKey(), limit.getValue());
        }
        for (ServiceName service : ServiceName.values()) {
            if (service.schema().isPresent()) {
                changed =
                        changed.withVariable(
                                service, "QUARKUS_FAULT_TOLERANCE_GLOBAL_TIMEOUT_VALUE", "5000");
            }
            // Without the primary, ballots must still be refused within a second.
            if (service.schema().isPresent() && service != ServiceName.VOTING_SERVICE) {
                changed = changed.withVariable(service, "DAO_DB_ACQUISITION_TIMEOUT", "5s");
            }
        }
        return changed;
    }

    public Fleet fleet() {
        return fleet;
    }

    /** The address of the page with all mails that the platform has sent. */
    public String mailUrl() {
        return mail.pageUrl();
    }

    @Override
    public void close() {
        fleet.close();
        mailCatcher.stop();
    }
}
