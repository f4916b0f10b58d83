package com.rechain.dao.gateway.admission.rate;

import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Traffic;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Requests of a similar cost, which share a limit. */
enum RequestKind {
    READS,
    SEARCHES,
    /** Exports, and imports of whole lists. */
    FILES,
    WRITES,
    /** Writing proposals, meetings, amendments and comments; involves several services. */
    POSTS,
    BALLOT_CHANGES,
    /** Signed ballots that were refused. Recognized only from the response. */
    REFUSED_SIGNATURES,
    /** Founding a space. */
    SPACES;

    private static final Pattern POSTS_PATH =
            Pattern.compile(
                    "/api/v1/proposals(/[^/]+/(publish|comments(/[^/]+)?))?/?"
                            + "|/api/v1/meetings(/[^/]+/(notice|items|amendments(/[^/]+)?))?/?");
    private static final Pattern SPACE = Pattern.compile("/api/v1/spaces/?");
    private static final Pattern READ_BY_POST =
            Pattern.compile(
                    "/api/v1/(uploads/addresses|proposals/[^/]+/ballot/(preview|typed-data))/?");
    private static final Set<String> MAILED_LINK_ROUTES =
            Set.of("/api/v1/ballot-links", "/api/v1/meeting-links");
    private static final Pattern SEARCH = Pattern.compile("[?&;](q|%71)=");

    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /**
     * The kind of a request; null if it has no limit: cheap anonymous reads, which caches answer,
     * and the use of a mailed voting link. First ballots are also BALLOT_CHANGES here; {@link
     * FirstBallotTracker} exempts them later.
     */
    static @Nullable RequestKind of(HttpMethod method, String uri, Route route, boolean signedIn) {
        if (method == HttpMethod.GET || method == HttpMethod.HEAD || method == HttpMethod.OPTIONS) {
            return ofRead(uri, route, signedIn);
        }
        if (route.traffic() == Traffic.BULK) {
            return FILES;
        }
        if (MAILED_LINK_ROUTES.contains(route.template())) {
            return null;
        }
        if (route.priority() == Priority.VOTE
                && route.template().contains("/ballot")
                && method != HttpMethod.POST) {
            return BALLOT_CHANGES;
        }
        int query = uri.indexOf('?');
        return ofWrite(method, query < 0 ? uri : uri.substring(0, query));
    }

    private static @Nullable RequestKind ofRead(String uri, Route route, boolean signedIn) {
        if (route.template().contains("/export")
                || route.template().endsWith("/me/data")
                || route.template().endsWith("/archive")) {
            return FILES;
        }
        if (uri.indexOf('?') > 0 && SEARCH.matcher(uri).find()) {
            return SEARCHES;
        }
        boolean readsTheLog =
                route.template().startsWith("/log/") && !route.template().equals("/log/*");
        // No shared cache keeps the responses about meetings.
        boolean readsAMeeting = route.template().startsWith("/api/v1/meetings");
        // Each wallet address has its own response, so caches do not help.
        boolean readsAHolder = route.template().endsWith("/holders/*");
        return signedIn
                        || readsTheLog
                        || readsAMeeting
                        || readsAHolder
                        || route.priority() == Priority.EXPORT
                ? READS
                : null;
    }

    private static RequestKind ofWrite(HttpMethod method, String path) {
        if (method != HttpMethod.DELETE && POSTS_PATH.matcher(path).matches()) {
            return POSTS;
        }
        if (SPACE.matcher(path).matches()) {
            return SPACES;
        }
        return READ_BY_POST.matcher(path).matches() ? READS : WRITES;
    }

    /** Whether the account's concurrency limit applies. Files and ballots are exempt. */
    boolean isConcurrencyLimited() {
        return this != FILES && this != BALLOT_CHANGES;
    }

    /** The name in responses and metrics. */
    String label() {
        return label;
    }

    Duration window() {
        return this == SPACES ? Duration.ofHours(1) : Duration.ofMinutes(1);
    }

    int perAccount(RateLimitsConfig config) {
        return switch (this) {
            case READS -> config.readsPerAccount();
            case SEARCHES -> config.searchesPerAccount();
            case FILES -> config.filesPerAccount();
            case WRITES -> config.writesPerAccount();
            case POSTS -> config.postsPerAccount();
            case BALLOT_CHANGES -> config.ballotChangesPerAccount();
            // Wallets can create any number of accounts, so only the IP address has a quota.
            case REFUSED_SIGNATURES -> 1;
            case SPACES -> config.spacesPerAccount();
        };
    }

    int perAddress(RateLimitsConfig config) {
        return switch (this) {
            case READS -> config.readsPerAddress();
            case SEARCHES -> config.searchesPerAddress();
            case FILES -> config.filesPerAddress();
            case WRITES -> config.writesPerAddress();
            case POSTS -> config.postsPerAddress();
            case BALLOT_CHANGES -> config.ballotChangesPerAddress();
            case REFUSED_SIGNATURES -> config.refusedSignaturesPerAddress();
            case SPACES -> config.spacesPerAddress();
        };
    }
}
