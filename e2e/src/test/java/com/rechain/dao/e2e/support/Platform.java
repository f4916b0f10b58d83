package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.e2e.cluster.Release;
import com.rechain.dao.e2e.compose.ComposeStack;
import java.net.URI;
import java.util.Optional;

/**
 * The platform under test, chosen by {@code -Ddao.platform}; by default the processes of {@link
 * Suite}. Starts at its first use.
 */
public final class Platform {
    private static final class Chosen {
        private static final URI URL = start();
        private static final Optional<String> FIRST_FAILURE = FirstJourney.on(URL);
    }

    static final int ATTEMPTS = 20;

    private Platform() {}

    /** The address of its gateway. */
    public static URI url() {
        return Chosen.URL;
    }

    /** The same as people know it: the links in mails begin with it. */
    public static String publicUrl() {
        return "http://localhost:" + url().getPort();
    }

    /** The failure of the first requests after the start, or empty if they worked. */
    public static Optional<String> firstFailure() {
        return Chosen.FIRST_FAILURE;
    }

    /**
     * A client of the gateway without an account. It tries again for a while, because a busy
     * machine is slow right after the start.
     */
    public static ApiClient anyone() {
        return ApiClient.of(url()).trying(ATTEMPTS);
    }

    private static URI start() {
        String name = System.getProperty("dao.platform", "processes");
        return switch (name) {
            case "processes" -> URI.create(Suite.get().fleet().url());
            case "compose" -> ComposeStack.get().url();
            case "cluster" -> Release.get().url();
            default -> throw new IllegalArgumentException("There is no platform " + name);
        };
    }
}
