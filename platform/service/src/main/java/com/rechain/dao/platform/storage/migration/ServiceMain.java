package com.rechain.dao.platform.storage.migration;

import com.rechain.dao.platform.runtime.failure.LibraryWarnings;
import com.rechain.dao.platform.runtime.production.PublicUrl;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.logging.Handler;

/**
 * The main class of every service. It refuses a wrong {@code DAO_PUBLIC_URL}, and then runs the
 * service, or one of these tasks:
 *
 * <ul>
 *   <li>With {@code QUARKUS_INIT_AND_EXIT=true} it migrates the schema. Quarkus would exit before
 *       the migration, so this class handles that setting itself.
 *   <li>With the argument {@code check-public-url} it does nothing more.
 *   <li>With {@code create-topics} and their names it creates topics in Kafka.
 * </ul>
 */
@QuarkusMain
public final class ServiceMain {
    private static final String INIT_AND_EXIT = "quarkus.init-and-exit";

    private ServiceMain() {}

    public static void main(String... arguments) {
        SmallRyeConfig config = configBuilder().build();
        config.getOptionalValue(PublicUrl.SETTING, String.class)
                .flatMap(PublicUrl::problem)
                .ifPresent(ServiceMain::refuseToStart);
        List<String> words = List.of(arguments);
        String task = words.isEmpty() ? "" : words.getFirst();
        if (task.equals("check-public-url")) {
            return;
        }
        if (task.equals("create-topics")) {
            logWithoutQuarkus();
            TopicCreation.run(
                    config.getValue("kafka.bootstrap.servers", String.class),
                    words.subList(1, words.size()));
        } else if (config.getOptionalValue(INIT_AND_EXIT, Boolean.class).orElse(false)) {
            logWithoutQuarkus();
            SmallRyeConfig migration = configBuilder().withMapping(MigrationConfig.class).build();
            new SchemaMigration(migration.getConfigMapping(MigrationConfig.class)).run();
        } else {
            Quarkus.run(arguments);
        }
    }

    private static SmallRyeConfigBuilder configBuilder() {
        return new SmallRyeConfigBuilder()
                .addDefaultSources()
                .addDefaultInterceptors()
                .addDiscoveredConverters();
    }

    private static void refuseToStart(String problem) {
        System.err.println("Configuration problem, refusing to start: " + problem);
        System.exit(1);
    }

    private static void logWithoutQuarkus() {
        InitialConfigurator.DELAYED_HANDLER.setHandlers(
                new Handler[] {InitialConfigurator.createDefaultHandler()});
        LibraryWarnings.install();
    }
}
