package com.rechain.dao.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.e2e.cluster.Release;
import com.rechain.dao.e2e.compose.ComposeStack;
import com.rechain.dao.e2e.settings.ShippedPlatform;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The platform under test, chosen by {@code -Ddao.platform}; by default the processes of {@link
 * Suite}. Starts at its first use. The property can also be the address of a platform that is up.
 */
public final class Platform {
    private static final class Chosen {
        private static final URI URL = start();
        // Shared, because each client keeps a thread and a connection until it is
        // garbage-collected.
        private static final ApiClient CLIENT = ApiClient.of(URL);
        private static final Optional<String> FIRST_FAILURE =
                FirstJourney.on(URL, votingInstances());
    }

    /** How often a request is sent at the start, and while a test injects a fault. */
    public static final int ATTEMPTS = 20;

    private static final String NAME = System.getProperty("dao.platform", "processes");

    private Platform() {}

    /** The address of its gateway. */
    public static URI url() {
        return Chosen.URL;
    }

    /** The same as people know it: the links in mails begin with it. */
    public static String publicUrl() {
        return "http://localhost:" + url().getPort();
    }

    /** The page with the mails that it has sent. */
    public static URI mailUrl() {
        return URI.create(
                isUpAlready()
                        ? System.getProperty("dao.mail.url", "http://127.0.0.1:8190")
                        : Suite.get().mailUrl());
    }

    /** The failure of the first requests after the start, or empty if they worked. */
    public static Optional<String> firstFailure() {
        return Chosen.FIRST_FAILURE;
    }

    /**
     * A client of the gateway without an account, which sends each request once. Only under compose
     * and on a cluster it tries again, because the tests there stop containers and nodes
     * throughout.
     */
    public static ApiClient anyone() {
        return Chosen.CLIENT.withAttempts(runsAsProcesses() || isUpAlready() ? 1 : ATTEMPTS);
    }

    /** Waits until the processes work again after a fault, so that the next test meets none. */
    public static void awaitRecovery() {
        ShippedPlatform.awaitHealthy(url());
        assertThat(FirstJourney.on(url(), votingInstances()))
                .as("the failure after a fault")
                .isEmpty();
    }

    private static boolean isUpAlready() {
        return NAME.startsWith("http");
    }

    private static boolean runsAsProcesses() {
        return NAME.equals("processes");
    }

    private static List<URI> votingInstances() {
        return runsAsProcesses()
                ? Suite.get().fleet().of(ServiceName.VOTING_SERVICE).stream()
                        .map(instance -> URI.create(instance.url()))
                        .toList()
                : List.of();
    }

    private static URI start() {
        if (isUpAlready()) {
            return URI.create(NAME);
        }
        return switch (NAME) {
            case "processes" -> URI.create(Suite.get().fleet().url());
            case "compose" -> ComposeStack.get().url();
            case "cluster" -> Release.get().url();
            default -> throw new IllegalArgumentException("There is no platform " + NAME);
        };
    }
}
