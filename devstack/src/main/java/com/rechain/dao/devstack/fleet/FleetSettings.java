package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.process.QuickJvm;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How a {@link Fleet} runs: its folders, ports, numbers of instances and variables.
 *
 * @param root the repository, which contains the built services
 * @param state folder for logs and pid files
 * @param instanceCounts number of instances by service; 1 if missing
 * @param extraVariables additional environment variables by service
 * @param aot whether the JVMs use AOT caches or create them
 * @param imageTag the tag of the images to train, if images are trained instead of the local build
 */
public record FleetSettings(
        Path root,
        Path state,
        PortPlan ports,
        Map<ServiceName, Integer> instanceCounts,
        Map<ServiceName, Map<String, String>> extraVariables,
        AotMode aot,
        Optional<String> imageTag) {

    /** The environment variable for the brand folder; {@code ./dao up} reads it too. */
    public static final String BRAND_FOLDER = "DAO_BRAND_FOLDER";

    /** The variable that names the folder of all uploaded files. */
    private static final String MEDIA_FOLDER = "DAO_MEDIA_FOLDER";

    private static final String JVM_OPTIONS = "JAVA_TOOL_OPTIONS";
    private static final String HEAP = "DAO_DEVSTACK_HEAP";
    private static final String SHORT_RUN = "DAO_DEVSTACK_SHORT_RUN";

    public FleetSettings {
        instanceCounts = Map.copyOf(instanceCounts);
        extraVariables = Map.copyOf(extraVariables);
    }

    /** One instance of each service. Uploaded files go to {@code media} in the state folder. */
    public static FleetSettings of(Path root, Path state, PortPlan ports) {
        return new FleetSettings(
                        root, state, ports, Map.of(), Map.of(), AotMode.USE, Optional.empty())
                .withMediaFolder(state.toAbsolutePath().resolve("media"));
    }

    /** The settings of {@code ./dao up}, and the base for tests of the whole platform. */
    public static FleetSettings shipped(Path root, Path state, PortPlan ports, int smtpPort) {
        return of(root, state, ports)
                // Short, so that users can see a vote close.
                .withVariable(
                        ServiceName.PROPOSAL_SERVICE, "DAO_PROPOSAL_MIN_VOTING_PERIOD", "PT1S")
                .withMail(smtpPort);
    }

    /** Lifts the rate limits, for load tests that use few accounts and one IP address. */
    public FleetSettings withoutRateLimits() {
        return withVariable(ServiceName.GATEWAY, "DAO_GATEWAY_RATE_LIMITS_FACTOR", "100000");
    }

    /** Keeps uploaded files in another folder, which all instances of media-service share. */
    public FleetSettings withMediaFolder(Path folder) {
        return withVariable(ServiceName.MEDIA_SERVICE, MEDIA_FOLDER, folder.toString());
    }

    public FleetSettings withInstances(ServiceName service, int count) {
        Map<ServiceName, Integer> changed = new EnumMap<>(ServiceName.class);
        changed.putAll(instanceCounts);
        changed.put(service, count);
        return new FleetSettings(root, state, ports, changed, extraVariables, aot, imageTag);
    }

    public FleetSettings withVariable(ServiceName service, String name, String value) {
        Map<ServiceName, Map<String, String>> changed = new EnumMap<>(ServiceName.class);
        changed.putAll(extraVariables);
        Map<String, String> variables = new LinkedHashMap<>(variablesOf(service));
        variables.put(name, value);
        changed.put(service, Map.copyOf(variables));
        return new FleetSettings(root, state, ports, instanceCounts, changed, aot, imageTag);
    }

    /** Lets the platform send mail through an SMTP server on this machine, at full speed. */
    public FleetSettings withMail(int smtpPort) {
        ServiceName sender = ServiceName.NOTIFICATION_SERVICE;
        return withVariable(sender, "DAO_MAIL_ENABLED", "true")
                .withVariable(sender, "DAO_SMTP_HOST", "127.0.0.1")
                .withVariable(sender, "DAO_SMTP_PORT", Integer.toString(smtpPort))
                .withVariable(sender, "DAO_SMTP_TLS", "DISABLED")
                .withVariable(sender, "DAO_MAIL_CONNECTIONS", "20")
                .withVariable(sender, "DAO_MAIL_PER_MINUTE", "0");
    }

    /**
     * Connects the platform to a local chain. The lead time is one second, so a transfer counts at
     * once, and the RPC call budget is practically unlimited.
     */
    public FleetSettings withChain(Anvil anvil) {
        String prefix = "DAO_CHAINS_" + LocalChain.ID;
        return withVariable(ServiceName.USER_SERVICE, prefix + "_NAME", "Local chain")
                .withVariable(
                        ServiceName.USER_SERVICE, prefix + "_RPC_URLS", anvil.miningProxyUrl())
                .withVariable(ServiceName.USER_SERVICE, prefix + "_LEAD_SECONDS", "1")
                .withVariable(ServiceName.USER_SERVICE, prefix + "_CALLS_PER_DAY", "1000000000");
    }

    /**
     * Lets the gateway read logo and texts from a folder. Each service has its own working
     * directory, so a relative path is resolved against the repository, as in Docker Compose.
     */
    public FleetSettings withBrandFolder(String folder) {
        return withVariable(
                ServiceName.GATEWAY,
                BRAND_FOLDER,
                root.toAbsolutePath().resolve(folder).toString());
    }

    public FleetSettings withJvmOption(ServiceName service, String option) {
        String before = variablesOf(service).getOrDefault(JVM_OPTIONS, "");
        return withVariable(service, JVM_OPTIONS, (before + " " + option).strip());
    }

    /**
     * Tunes the services for a run of a few minutes, such as a test: they get the options of {@link
     * QuickJvm}, and fall back to the AOT caches of a short training.
     */
    public FleetSettings forShortRun() {
        FleetSettings changed = this;
        for (ServiceName service : ServiceName.values()) {
            changed = changed.withVariable(service, SHORT_RUN, "true");
        }
        return changed;
    }

    /** Sets the maximum heap of a service's JVMs, such as {@code 512m}. */
    public FleetSettings withHeap(ServiceName service, String maxHeap) {
        return withVariable(service, HEAP, maxHeap);
    }

    public FleetSettings withAot(AotMode mode) {
        return new FleetSettings(
                root, state, ports, instanceCounts, extraVariables, mode, imageTag);
    }

    /** Runs the images {@code rechain-dao/<service>:<tag>} in containers, to train them. */
    public FleetSettings trainingImages(String tag) {
        return new FleetSettings(
                        root,
                        state,
                        ports,
                        instanceCounts,
                        extraVariables,
                        AotMode.TRAIN,
                        Optional.of(tag))
                // The container does not see the folders of this machine.
                .withMediaFolder(Path.of("/tmp/media"));
    }

    /** The maximum heap of a service's JVMs; empty for the default. */
    Optional<String> heap(ServiceName service) {
        return Optional.ofNullable(variablesOf(service).get(HEAP));
    }

    boolean isShortRun(ServiceName service) {
        return variablesOf(service).containsKey(SHORT_RUN);
    }

    int count(ServiceName service) {
        return instanceCounts.getOrDefault(service, 1);
    }

    /** The environment variables of a service besides addresses and passwords. */
    public Map<String, String> variablesOf(ServiceName service) {
        return extraVariables.getOrDefault(service, Map.of());
    }
}
