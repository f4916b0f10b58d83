package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.demo.token.DemoTokenHolders;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.mail.MailCatcher;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ProcessGroup;
import com.rechain.dao.devstack.workspace.BackingMode;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.services.ServiceName;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The whole platform on this machine: backing servers and services, on their well-known ports.
 *
 * <p>media-service and notification-service start after the others, so that they do not slow the
 * start. Running them at a low priority instead would let a browser on the same machine delay mail
 * for minutes.
 */
final class LocalStack implements AutoCloseable {
    /** The variable that names the operators of the platform. */
    static final String OPERATORS = "DAO_OPERATORS";

    private final ProcessServer mail;
    private final BackingServices backing;
    private final Optional<Anvil> anvil;
    private final Fleet fleet;
    private final ProcessGroup processes;

    /**
     * @param operator the platform operator's handle; empty to take it from the environment
     * @param shortRun see {@link FleetSettings#forShortRun}
     */
    LocalStack(
            Workspace workspace,
            BackingMode kind,
            Map<ServiceName, Integer> counts,
            Optional<String> operator,
            boolean shortRun,
            boolean withChain) {
        this.mail = MailCatcher.server(workspace.state(), MailPorts.FIXED);
        this.backing = kind.servers(workspace);
        FleetSettings settings =
                FleetSettings.shipped(
                        workspace.root(),
                        workspace.state(),
                        PortPlan.FIXED,
                        MailPorts.FIXED.smtp());
        this.anvil =
                withChain
                        ? Optional.of(Anvil.persistent(workspace.state(), Anvil.PORT))
                        : Optional.empty();
        if (anvil.isPresent()) {
            settings = settings.withChain(anvil.get());
        }
        if (operator.isPresent()) {
            settings = settings.withVariable(ServiceName.USER_SERVICE, OPERATORS, operator.get());
        }
        String brand = System.getenv(FleetSettings.BRAND_FOLDER);
        if (brand != null && !brand.isEmpty()) {
            settings = settings.withBrandFolder(brand);
        }
        for (Map.Entry<ServiceName, Integer> count : counts.entrySet()) {
            settings = settings.withInstances(count.getKey(), count.getValue());
        }
        this.fleet = Fleet.of(backing, shortRun ? settings.forShortRun() : settings);
        this.processes = new ProcessGroup(servers().map(ProcessServer::process).toList());
    }

    /** Throws if a needed port is in use; the message names the port and its server. */
    void requirePorts() {
        Ports.requireFree(BackingPorts.FIXED.kafkaController(), "Kafka's controller");
        Ports.requireFree(MailPorts.FIXED.page(), "the page that shows the mails");
        for (ProcessServer server : servers().toList()) {
            Ports.requireFree(server.port(), server.name());
        }
        for (ServiceInstance instance : fleet.instances()) {
            Ports.requireFree(
                    instance.ports().management(),
                    "the management interface of " + instance.server().name());
        }
    }

    /** Starts the servers and the essential services, and waits until the platform can be used. */
    void start(Progress progress) {
        mail.start();
        anvil.ifPresent(chain -> progress.timed(Anvil.NAME, () -> launch(chain)));
        backing.start(progress);
        fleet.startEssential(progress);
    }

    /** Starts media-service and notification-service, which catch up on past events. */
    void startOthers() {
        fleet.startWithoutWaiting(ServiceName.MEDIA_SERVICE);
        fleet.startWithoutWaiting(ServiceName.NOTIFICATION_SERVICE);
    }

    /** Waits for all services, including those that {@link #start} did not wait for. */
    void awaitAll() {
        fleet.awaitReady();
    }

    ProcessGroup processes() {
        return processes;
    }

    String url() {
        return fleet.url();
    }

    @Override
    public void close() {
        fleet.close();
        anvil.ifPresent(Anvil::close);
        backing.close();
        mail.stop();
    }

    private static void launch(Anvil anvil) {
        anvil.launch();
        DemoTokenHolders.create(anvil.chain());
    }

    private Stream<ProcessServer> servers() {
        Stream<ProcessServer> services = fleet.instances().stream().map(ServiceInstance::server);
        Stream<ProcessServer> backingServers =
                Stream.of(
                                backing.primary().server(),
                                backing.replica().server(),
                                backing.redis(),
                                backing.kafka(),
                                mail)
                        .map(ProcessServer.class::cast);
        return Stream.concat(
                Stream.concat(backingServers, services), anvil.map(Anvil::server).stream());
    }
}
