package com.rechain.dao.test.contract;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.test.folder.DaoRoot;
import io.quarkus.test.junit.callback.QuarkusTestBeforeEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import io.restassured.RestAssured;
import io.restassured.config.RestAssuredConfig;
import io.restassured.filter.Filter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Installs the {@link ResponseContract} and {@link CompiledJsonPaths} for every Quarkus test of a
 * service, so that tests do not have to do it.
 */
public final class ResponseContractCallback implements QuarkusTestBeforeEachCallback {
    private static final ObjectMapper JSON = new ObjectMapper().findAndRegisterModules();

    /** When the contract in use was last modified. */
    private static final AtomicLong LOADED = new AtomicLong();

    @Override
    public void beforeEach(QuarkusTestMethodContext context) {
        CompiledJsonPaths.install();
        speedUpRestAssured();
        String service =
                ConfigProvider.getConfig().getValue("quarkus.application.name", String.class);
        Path contract =
                DaoRoot.path().resolve("contracts").resolve("openapi").resolve(service + ".yaml");
        // With dao.contracts.update, ContractIT writes the file anew during the run.
        long modified = contract.toFile().lastModified();
        List<Filter> others =
                RestAssured.filters().stream()
                        .filter(filter -> !(filter instanceof ResponseContract))
                        .toList();
        boolean isInstalled = others.size() < RestAssured.filters().size();
        if (Files.exists(contract) && (LOADED.getAndSet(modified) != modified || !isInstalled)) {
            RestAssured.replaceFiltersWith(others);
            RestAssured.filters(ResponseContract.of(contract));
        }
    }

    /**
     * Speeds up REST Assured. By default it searches the class path for Jackson modules for each
     * body, and pretty-prints each body for a log that only a failure shows.
     */
    private static void speedUpRestAssured() {
        RestAssuredConfig config = RestAssured.config();
        RestAssured.config =
                config.logConfig(config.getLogConfig().enablePrettyPrinting(false))
                        .objectMapperConfig(
                                config.getObjectMapperConfig()
                                        .jackson2ObjectMapperFactory((_, _) -> JSON));
    }
}
