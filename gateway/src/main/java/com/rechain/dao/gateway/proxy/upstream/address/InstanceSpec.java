package com.rechain.dao.gateway.proxy.upstream.address;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the configured list of instances. {@code http://host:port} is one instance, {@code
 * dns:http://name:port} one per address of the name. Both can end with {@code
 * ;health=http://host:port/path}, the address of the readiness check.
 */
public record InstanceSpec(boolean byName, String host, int port, @Nullable URI health) {
    private static final String BY_NAME = "dns:";
    private static final String HEALTH = ";health=";

    /**
     * Reads one entry.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static InstanceSpec parse(String text) {
        String trimmed = text.trim();
        boolean byName = trimmed.startsWith(BY_NAME);
        String rest = byName ? trimmed.substring(BY_NAME.length()) : trimmed;
        int health = rest.indexOf(HEALTH);
        URI address = http(health < 0 ? rest : rest.substring(0, health));
        if (!address.getPath().isEmpty() && !address.getPath().equals("/")) {
            throw new IllegalArgumentException("Leave out the path of an instance: " + text);
        }
        URI check = health < 0 ? null : http(rest.substring(health + HEALTH.length()));
        return new InstanceSpec(byName, address.getHost(), address.getPort(), check);
    }

    /** Reads a list, which must not be empty. */
    public static List<InstanceSpec> parseAll(List<String> texts) {
        List<InstanceSpec> specs = texts.stream().map(InstanceSpec::parse).toList();
        if (specs.isEmpty()) {
            throw new IllegalArgumentException("A service needs at least one instance.");
        }
        return specs;
    }

    /** The address of an instance at {@code ip}, which can also be a host name. */
    public InstanceAddress at(String ip, int managementPort) {
        URI check = health;
        if (check == null) {
            return new InstanceAddress(ip, port, ip, managementPort, "/q/health/ready");
        }
        String checkHost = byName ? ip : check.getHost();
        return new InstanceAddress(ip, port, checkHost, check.getPort(), check.getRawPath());
    }

    private static URI http(String text) {
        URI uri = URI.create(text);
        boolean complete =
                "http".equals(uri.getScheme()) && uri.getHost() != null && uri.getPort() > 0;
        if (!complete || uri.getRawQuery() != null || uri.getRawUserInfo() != null) {
            throw new IllegalArgumentException(
                    "Expected an address such as http://host:port, not " + text);
        }
        return uri;
    }
}
