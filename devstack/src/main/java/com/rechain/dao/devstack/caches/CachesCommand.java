package com.rechain.dao.devstack.caches;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Shows the caches of the running platform, purges them and warms them. */
@Command(
        name = "caches",
        description = "Shows, purges or warms the caches of the services.",
        subcommands = {CachesCommand.Purge.class, CachesCommand.Warm.class})
public final class CachesCommand extends ConsoleCommand {
    private static final String ROW_FORMAT = "%-18s %-20s %8s %9s %7s %8s %9s %9s %9s  %s";

    @Option(
            names = "--url",
            paramLabel = "<url>",
            description =
                    "Management address of an instance, such as http://10.0.0.7:9000; repeatable."
                            + " Default: the platform on this machine.")
    private List<URI> urls = List.of();

    @Option(
            names = "--secret-file",
            paramLabel = "<file>",
            description = "File with the internal secret; required with --url.")
    private @Nullable Path secretFile;

    @Override
    public Integer call() {
        Console console = console();
        console.print(
                ROW_FORMAT.formatted(
                        "INSTANCE",
                        "CACHE",
                        "ENTRIES",
                        "SIZE",
                        "HITS",
                        "LOADS",
                        "LOAD",
                        "EVICTED",
                        "STALE",
                        "READ MOST"));
        for (CacheAdminClient client : clients()) {
            for (JsonNode cache : client.caches()) {
                console.print(line(client.name(), cache));
            }
        }
        return 0;
    }

    private CacheAdminClients clients() {
        return urls.isEmpty()
                ? CacheAdminClients.onThisMachine(Workspace.here())
                : CacheAdminClients.at(urls, secretFile);
    }

    private static String line(String instance, JsonNode cache) {
        JsonNode size = cache.path("size");
        JsonNode reads = cache.path("reads");
        return String.format(
                Locale.ROOT,
                ROW_FORMAT,
                instance,
                cache.path("name").asText(),
                size.path("entries").asLong(),
                size.path("bytes").asLong() / 1_024 + " KiB",
                String.format(Locale.ROOT, "%.1f %%", 100 * reads.path("hitRatio").asDouble()),
                reads.path("loads").asLong(),
                millis(reads.path("meanLoadMillis")),
                size.path("evictions").asLong(),
                millis(reads.path("longestStalenessMillis")),
                cache.path("hotKeys").path(0).path("key").asText("-"));
    }

    private static String millis(JsonNode value) {
        return String.format(Locale.ROOT, "%.1f ms", value.asDouble());
    }

    /** Empties a cache on all instances. */
    @Command(name = "purge", description = "Empties a cache on all instances.")
    static final class Purge extends SingleCacheCommand {
        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "<tag>",
                description = "Only entries with this tag, in any cache. Default: all entries.")
        private @Nullable String tag;

        @Option(
                names = "--key",
                paramLabel = "<key>",
                description = "Only this key, and entries that depend on the same data.")
        private @Nullable String key;

        @Override
        public Integer call() {
            if (tag != null && key != null) {
                throw new LaunchException("Pass a tag or a key, not both.");
            }
            return sendTo(
                    instancesWithCache().oneOfEachService(),
                    client -> client.purge(cacheName(), tag, key),
                    "purged");
        }
    }

    /** Loads the entries that are read most. */
    @Command(
            name = "warm",
            description = "Loads the entries that are read most into a cache, on all instances.")
    static final class Warm extends SingleCacheCommand {
        @Override
        public Integer call() {
            return sendTo(
                    instancesWithCache(), client -> client.warm(cacheName()), "is warming up");
        }
    }

    /** A command for one cache. */
    abstract static class SingleCacheCommand implements Callable<Integer> {
        @ParentCommand
        @SuppressWarnings("NullAway.Init") // picocli sets it before the call
        private CachesCommand caches;

        @Parameters(
                index = "0",
                paramLabel = "<cache>",
                description = "Name of the cache, such as proposals or user-service/spaces.")
        private String name = "";

        String cacheName() {
            return name.substring(name.indexOf('/') + 1);
        }

        CacheAdminClients instancesWithCache() {
            int slash = name.indexOf('/');
            return caches.clients()
                    .withCache(cacheName(), slash < 0 ? null : name.substring(0, slash));
        }

        int sendTo(
                CacheAdminClients clients, Function<CacheAdminClient, Reply> request, String done) {
            Console console = caches.console();
            for (CacheAdminClient client : clients) {
                Reply reply = request.apply(client);
                if (!reply.succeeded()) {
                    throw new LaunchException(
                            "%s refused: %s".formatted(client.name(), reply.text("detail")));
                }
                console.print("%s on %s %s.".formatted(cacheName(), client.name(), done));
            }
            return 0;
        }
    }
}
