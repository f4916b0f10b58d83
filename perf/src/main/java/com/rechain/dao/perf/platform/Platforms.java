package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.perf.cli.UsageException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Finds or starts the platform for a command. */
public final class Platforms {
    private Platforms() {}

    /**
     * Starts a temporary platform if {@code url} is empty, otherwise uses the one at that URL.
     *
     * @param change adapts the settings of a temporary platform
     */
    public static Platform open(Path root, String url, UnaryOperator<FleetSettings> change) {
        if (url.isEmpty()) {
            System.out.println("Starting a temporary platform for the lab");
            Progress progress =
                    (what, took) ->
                            System.out.printf("  %-20s ready after %d ms%n", what, took.toMillis());
            return TemporaryPlatform.start(root, "lab", change, progress);
        }
        URI gateway = gateway(url);
        requireGateway(gateway);
        return RunningPlatform.isAt(root, gateway)
                ? new RunningPlatform(root, gateway)
                : new RemotePlatform(gateway, System.getenv());
    }

    private static URI gateway(String url) {
        try {
            URI gateway = URI.create(url);
            if (gateway.getHost() != null
                    && ("http".equals(gateway.getScheme())
                            || "https".equals(gateway.getScheme()))) {
                return gateway;
            }
        } catch (IllegalArgumentException _) {
            // Reported below, like every other invalid URL.
        }
        throw new UsageException(
                "--url takes an address such as http://127.0.0.1:8080, not %s.".formatted(url));
    }

    private static void requireGateway(URI gateway) {
        try {
            int status = ApiClient.of(gateway).get("/api/v1/proposals?limit=1").status();
            if (status != 200) {
                throw new UsageException(
                        ("%s is not a gateway of the platform: it answers the list of proposals"
                                        + " with status %d.")
                                .formatted(gateway, status));
            }
        } catch (UncheckedIOException _) {
            throw new UsageException("No gateway answers at %s.".formatted(gateway));
        }
    }
}
