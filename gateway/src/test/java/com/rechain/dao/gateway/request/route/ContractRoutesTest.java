package com.rechain.dao.gateway.request.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the contracts promise is reachable from outside, and the gateway has no other routes. */
class ContractRoutesTest {
    /** Pages that people open by a link. They are not part of the API. */
    private static final List<String> PAGES =
            List.of("/links/*", "/invitation-links/*", "/sign-in/callback", "/unsubscribe/*");

    private final RouteTable table = PublicRoutes.table();

    @ParameterizedTest
    @EnumSource(Service.class)
    void everyRouteOfAContractLeadsToItsService(Service service) throws IOException {
        List<String> unreachable = new ArrayList<>();

        JsonNode paths = contract(service.label()).path("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            Route route = table.find(sample(path.getKey()));
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                HttpMethod method = HttpMethod.valueOf(operation.getKey().toUpperCase(Locale.ROOT));
                if (route == null
                        || route.service() != service
                        || !route.methods().contains(method)) {
                    unreachable.add(method + " " + path.getKey());
                }
            }
        }

        assertThat(paths).isNotEmpty();
        assertThat(unreachable).isEmpty();
    }

    @Test
    void everyRouteLeadsToAnOperationOfAContract() throws IOException {
        Set<Route> used = new HashSet<>();
        for (String name :
                Stream.concat(Stream.of(Service.values()).map(Service::label), Stream.of("gateway"))
                        .toList()) {
            for (Map.Entry<String, JsonNode> path : contract(name).path("paths").properties()) {
                used.add(table.find(sample(path.getKey())));
                used.add(table.find(sample(path.getKey().replace("{level}", "entries"))));
            }
        }

        assertThat(table.routes())
                .filteredOn(route -> !used.contains(route))
                .extracting(Route::template)
                .as("routes that no service has; remove them")
                .containsExactlyInAnyOrderElementsOf(PAGES);
    }

    /** A path that a caller could send. */
    private static String sample(String path) {
        return path.replaceAll("\\{[^}]*}", "x");
    }

    private static JsonNode contract(String name) throws IOException {
        String resource = "/contracts/openapi/" + name + ".yaml";
        try (InputStream contract = ContractRoutesTest.class.getResourceAsStream(resource)) {
            return new YAMLMapper().readTree(contract);
        }
    }
}
