package com.rechain.dao.platform.storage.migration;

import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.logging.Handler;

/**
 * The main class of every service. With {@code QUARKUS_INIT_AND_EXIT=true} it only migrates the
 * schema. Quarkus would exit before the migration, so this class handles that setting itself.
 */
@QuarkusMain
public final class ServiceMain {
    private static final String INIT_AND_EXIT = "quarkus.init-and-exit";

    private ServiceMain() {}

    public static void main(String... arguments) {
        SmallRyeConfig config =
                new SmallRyeConfigBuilder()
                        .addDefaultSources()
                        .addDefaultInterceptors()
                        .addDiscoveredConverters()
                        .withMapping(MigrationConfig.class)
                        .build();
        if (config.getOptionalValue(INIT_AND_EXIT, Boolean.class).orElse(false)) {
            InitialConfigurator.DELAYED_HANDLER.setHandlers(
                    new Handler[] {InitialConfigurator.createDefaultHandler()});
            new SchemaMigration(config.getConfigMapping(MigrationConfig.class)).run();
        } else {
            Quarkus.run(arguments);
        }
    }
}
