package com.rechain.dao.devstack.caches;

import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The clients for all instances whose caches a command reads or changes. */
final class CacheAdminClients implements Iterable<CacheAdminClient> {
    private final List<CacheAdminClient> clients;

    private CacheAdminClients(List<CacheAdminClient> clients) {
        this.clients = List.copyOf(clients);
    }

    /** The instances of the platform on this machine. */
    static CacheAdminClients onThisMachine(Workspace workspace) {
        List<CacheAdminClient> clients = new ArrayList<>();
        String secret = Secrets.in(workspace.state()).value("internal");
        for (String child : workspace.children().keySet()) {
            PortPlan.fixedOf(child)
                    .map(ports -> URI.create("http://127.0.0.1:" + ports.management()))
                    .ifPresent(
                            address -> clients.add(new CacheAdminClient(child, address, secret)));
        }
        if (clients.isEmpty()) {
            throw new LaunchException(
                    "REChain DAO is not running; start it with ./dao up, or pass a --url.");
        }
        return new CacheAdminClients(clients);
    }

    /** The instances at these URLs, which accept the secret in {@code file}. */
    static CacheAdminClients at(List<URI> addresses, @Nullable Path file) {
        if (file == null) {
            throw new LaunchException("--url also needs --secret-file with the internal secret.");
        }
        try {
            String secret = Files.readString(file).strip();
            return new CacheAdminClients(
                    addresses.stream()
                            .map(address ->
                                    new CacheAdminClient(address.toString(), address, secret))
                            .toList());
        } catch (IOException e) {
            throw new LaunchException(
                    "Failed to read the secret from %s: %s".formatted(file, e.getMessage()), e);
        }
    }

    /** The instances that have this cache; a non-null {@code service} narrows them down. */
    CacheAdminClients withCache(String cache, @Nullable String service) {
        List<CacheAdminClient> holding =
                clients.stream()
                        .filter(client -> service == null || client.service().equals(service))
                        .filter(client -> client.hasCache(cache))
                        .toList();
        if (holding.isEmpty()) {
            throw new LaunchException(
                    "There is no cache %s. Caches: %s.".formatted(cache, names()));
        }
        return new CacheAdminClients(holding);
    }

    /**
     * One instance of each service, and all gateways: the instances of a service forward a purge to
     * each other, gateways do not.
     */
    CacheAdminClients oneOfEachService() {
        Map<String, CacheAdminClient> first = new LinkedHashMap<>();
        for (CacheAdminClient client : clients) {
            boolean alone = client.service().equals("gateway");
            first.putIfAbsent(alone ? client.name() : client.service(), client);
        }
        return new CacheAdminClients(List.copyOf(first.values()));
    }

    @Override
    public Iterator<CacheAdminClient> iterator() {
        return clients.iterator();
    }

    private String names() {
        List<String> names = new ArrayList<>();
        for (CacheAdminClient client : oneOfEachService()) {
            client.caches()
                    .forEach(cache ->
                            names.add(client.service() + "/" + cache.path("name").asText()));
        }
        return names.stream().distinct().sorted().collect(Collectors.joining(", "));
    }
}
