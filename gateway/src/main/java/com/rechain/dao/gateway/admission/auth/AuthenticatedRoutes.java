package com.rechain.dao.gateway.admission.auth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.gateway.PackedFiles;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.RouteTable;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.request.route.Traffic;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operations that need an access token, as declared in the services' OpenAPI contracts. */
final class AuthenticatedRoutes {
    private static final String PARAMETER = "\\{[^}]*}";
    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");

    private final RouteTable operations;

    private AuthenticatedRoutes(List<Route> operations) {
        this.operations = RouteTable.of(operations);
    }

    /** Reads the contracts that are packed with the gateway, once. */
    static AuthenticatedRoutes ofContracts() {
        return Packed.ROUTES;
    }

    static AuthenticatedRoutes of(Map<Service, JsonNode> contracts) {
        List<Route> operations = new ArrayList<>();
        contracts.forEach((service, contract) ->
                methods(contract.path("paths"))
                        .forEach((template, methods) ->
                                operations.add(
                                        new Route(template, service, Traffic.PLAIN, methods))));
        return new AuthenticatedRoutes(operations);
    }

    /** Whether {@code method} on the path of {@code uri} needs an access token. */
    boolean needsAccessToken(HttpMethod method, String uri) {
        Route route = operations.find(uri);
        return route != null
                && route.methods().contains(method == HttpMethod.HEAD ? HttpMethod.GET : method);
    }

    /**
     * The methods that need an access token, by path. Public paths get an empty set, so that a
     * wider template does not match them.
     */
    private static Map<String, Set<HttpMethod>> methods(JsonNode paths) {
        Map<String, Set<HttpMethod>> found = new TreeMap<>();
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            String template = path.getKey().replaceAll(PARAMETER, "*");
            Set<HttpMethod> methods = found.computeIfAbsent(template, _ -> new HashSet<>());
            for (String method : METHODS) {
                if (!path.getValue().path(method).path("security").isEmpty()) {
                    methods.add(HttpMethod.valueOf(method.toUpperCase(Locale.ROOT)));
                }
            }
        }
        return found;
    }

    private static final class Packed {
        private static final AuthenticatedRoutes ROUTES = read();

        private static AuthenticatedRoutes read() {
            Map<Service, JsonNode> contracts = new TreeMap<>();
            for (Service service : Service.values()) {
                String file = "contracts/openapi/" + service.label() + ".yaml";
                try {
                    byte[] contract = PackedFiles.find(file);
                    if (contract != null) {
                        contracts.put(service, new YAMLMapper().readTree(contract));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException("Failed to read the packed contract " + file, e);
                }
            }
            return of(contracts);
        }
    }
}
