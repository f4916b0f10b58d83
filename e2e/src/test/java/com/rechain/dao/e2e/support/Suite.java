package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.fleet.ServiceName;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.mail.MailCatcher;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.folder.DaoRoot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The platform of this test run: a process for every service, and two for voting-service. Starts at
 * its first use, and stops with the JVM.
 */
public final class Suite {
    /** The API key for pushed metrics. */
    public static final String METRICS_KEY = "a-key-for-tests";

    /** The handle of the account that operates the platform, once it is registered. */
    public static final String OPERATOR = "first-operator";

    /** Ballots that are not stored within this time are refused. */
    public static final Duration BALLOT_DEADLINE = Duration.ofMillis(2_500);

    /** So low that only traces with a specially chosen id are recorded. */
    private static final String SAMPLE_RATIO = "0.0001";

    private static final class Running {
        private static final Suite SUITE = start();
    }

    private final BackingServices backing;
    private final MailPorts mail;
    private final Fleet fleet;
    private final Collector collector;

    private Suite(BackingServices backing, MailPorts mail, Fleet fleet, Collector collector) {
        this.backing = backing;
        this.mail = mail;
        this.fleet = fleet;
        this.collector = collector;
    }

    public static Suite get() {
        return Running.SUITE;
    }

    public BackingServices backing() {
        return backing;
    }

    public Fleet fleet() {
        return fleet;
    }

    /** The address of the page with all mails that the platform has sent. */
    public String mailUrl() {
        return mail.pageUrl();
    }

    /** Receives the traces and metrics of the services. */
    public Collector collector() {
        return collector;
    }

    private static Suite start() {
        BackingServices backing = SharedBacking.get();
        Path state = Path.of("target", "fleet-" + ProcessHandle.current().pid()).toAbsolutePath();
        MailPorts mail = MailPorts.free();
        ProcessServer mailCatcher = MailCatcher.server(state, mail);
        // Allows votes of a second or two, so that tests need not wait long for the end.
        FleetSettings settings =
                FleetSettings.of(DaoRoot.path(), state, PortPlan.free())
                        .forShortRun()
                        .withInstances(ServiceName.VOTING_SERVICE, 2)
                        .withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_MIN_VOTING_PERIOD",
                                "PT1S")
                        .withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_WEBHOOK_SECRET",
                                "a secret of thirty-two characters or more")
                        // Longer than the default, because machines are slow while servers restart.
                        .withVariable(
                                ServiceName.VOTING_SERVICE,
                                "DAO_BALLOTS_DEADLINE",
                                BALLOT_DEADLINE.toString())
                        .withVariable(ServiceName.VOTING_SERVICE, "DAO_CLOSING_GRACE", "PT4S")
                        .withVariable(ServiceName.USER_SERVICE, "DAO_OPERATORS", OPERATOR)
                        // Cheap hashes, because the tests register thousands of people.
                        .withVariable(ServiceName.USER_SERVICE, "DAO_PASSWORDS_MEMORY_KIB", "256")
                        // Tests receive webhooks on this machine.
                        .withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_WEBHOOK_PLAIN_HOSTS",
                                "127.0.0.1")
                        .withVariable(
                                ServiceName.PROPOSAL_SERVICE,
                                "DAO_PROPOSAL_WEBHOOK_PRIVATE_HOSTS",
                                "127.0.0.1")
                        .withVariable(
                                ServiceName.NOTIFICATION_SERVICE,
                                "DAO_PROPOSAL_WEBHOOK_SECRET",
                                "a secret of thirty-two characters or more")
                        .withVariable(
                                ServiceName.NOTIFICATION_SERVICE,
                                "DAO_WEBHOOK_PLAIN_HOSTS",
                                "127.0.0.1")
                        .withVariable(
                                ServiceName.NOTIFICATION_SERVICE,
                                "DAO_WEBHOOK_PRIVATE_HOSTS",
                                "127.0.0.1")
                        .withMail(mail.smtp());
        for (ServiceName service : ServiceName.values()) {
            // Long enough to see that a stopping service still answers.
            settings = settings.withVariable(service, "DAO_SHUTDOWN_DELAY", "PT5S");
        }
        Collector collector = new Collector();
        Fleet fleet = Fleet.of(backing, observed(settings, collector));
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            fleet.close();
                            mailCatcher.stop();
                        }));
        mailCatcher.start();
        fleet.start(Progress.SILENT);
        return new Suite(backing, mail, fleet, collector);
    }

    private static FleetSettings observed(FleetSettings settings, Collector collector) {
        Map<String, String> variables =
                Map.of(
                        "DAO_OTEL_ENABLED",
                        "true",
                        "DAO_OTEL_ENDPOINT",
                        collector.url(),
                        "DAO_OTEL_SAMPLE_RATIO",
                        SAMPLE_RATIO,
                        "DAO_METRICS_OTLP_ENABLED",
                        "true",
                        "DAO_METRICS_OTLP_URL",
                        collector.url() + "/v1/metrics",
                        "DAO_METRICS_OTLP_HEADERS",
                        "api-key=" + METRICS_KEY,
                        "DAO_METRICS_OTLP_EVERY",
                        "PT5S");
        FleetSettings observed = settings;
        for (ServiceName service : ServiceName.values()) {
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                observed = observed.withVariable(service, variable.getKey(), variable.getValue());
            }
        }
        return observed;
    }
}
