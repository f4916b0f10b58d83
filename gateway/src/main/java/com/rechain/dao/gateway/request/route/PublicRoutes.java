package com.rechain.dao.gateway.request.route;

import static com.rechain.dao.gateway.request.route.Service.MEDIA;
import static com.rechain.dao.gateway.request.route.Service.NOTIFICATION;
import static com.rechain.dao.gateway.request.route.Service.PROPOSAL;
import static com.rechain.dao.gateway.request.route.Service.USER;
import static com.rechain.dao.gateway.request.route.Service.VOTING;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;

/** All routes that are reachable from outside. Every other path gets 404. */
public final class PublicRoutes {
    /** The methods that the gateway forwards. */
    public static final Set<HttpMethod> METHODS =
            Set.of(
                    HttpMethod.GET,
                    HttpMethod.HEAD,
                    HttpMethod.OPTIONS,
                    HttpMethod.POST,
                    HttpMethod.PUT,
                    HttpMethod.PATCH,
                    HttpMethod.DELETE);

    /** The prefix of the routes whose responses the gateway assembles from other routes. */
    public static final String PAGES = "/api/v1/pages/";

    private static final Set<HttpMethod> READ_METHODS =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private PublicRoutes() {}

    /**
     * The table of all routes; if several match, the most specific one wins. An {@code unshared}
     * route bypasses the response cache. A route with its own service level objective has its own
     * line, because metrics are recorded per line.
     */
    public static RouteTable table() {
        return RouteTable.of(
                List.of(
                        readOnly("/.well-known/jwks.json", USER),
                        page("start", VOTING),
                        page("spaces/*", USER),
                        page("proposals/*", PROPOSAL),
                        plain("/api/v1/auth/**", USER),
                        plain("/api/v1/auth/login", USER),
                        plain("/api/v1/users/**", USER),
                        readOnly("/api/v1/users/me/data", USER).with(Priority.EXPORT),
                        plain("/api/v1/operator/**", USER),
                        readOnly("/api/v1/operator/mail", NOTIFICATION).unshared(),
                        plain("/api/v1/links/*", USER).unshared(),
                        urgent("/api/v1/ballot-links", USER),
                        urgent("/api/v1/meeting-links", USER),
                        urgent("/api/v1/letter-codes", USER),
                        // Links in mails and open invitations, which lead to the web app.
                        plain("/links/*", USER).unshared(),
                        plain("/invitation-links/*", USER).unshared(),
                        // The redirect target of the external sign-in provider.
                        plain("/sign-in/callback", USER).unshared(),
                        readOnly("/api/v1/showcase", USER),
                        readOnly("/api/v1/space-templates", USER),
                        plain("/api/v1/chains/**", USER),
                        plain("/api/v1/invitation-links/**", USER).unshared(),
                        plain("/api/v1/spaces/**", USER),
                        readOnly("/api/v1/spaces/*/holders/*", USER),
                        readOnly("/api/v1/spaces/*/members/export/**", USER)
                                .with(Priority.EXPORT)
                                .unshared(),
                        new Route("/api/v1/spaces/*/weights", USER, Traffic.BULK, METHODS)
                                .with(Priority.EXPORT),
                        new Route("/api/v1/spaces/*/invitation-lists", USER, Traffic.BULK, METHODS)
                                .with(Priority.EXPORT),
                        new Route("/api/v1/spaces/*/weights/preview", USER, Traffic.BULK, METHODS)
                                .with(Priority.EXPORT),
                        new Route(
                                        "/api/v1/spaces/*/invitation-lists/preview",
                                        USER,
                                        Traffic.BULK,
                                        METHODS)
                                .with(Priority.EXPORT),
                        new Route(
                                        "/api/v1/spaces/*/invitations/resend",
                                        USER,
                                        Traffic.BULK,
                                        METHODS)
                                .with(Priority.EXPORT),
                        plain("/api/v1/proposals", PROPOSAL),
                        plain("/api/v1/proposals/**", PROPOSAL),
                        plain("/api/v1/proposals/calendar/*", PROPOSAL).unshared(),
                        plain("/api/v1/proposals/*/ballot", VOTING).with(Priority.VOTE),
                        plain("/api/v1/proposals/*/ballot/**", VOTING).with(Priority.VOTE),
                        plain("/api/v1/proposals/*/ballots/**", VOTING).with(Priority.EXPORT),
                        readOnly("/api/v1/proposals/*/ballots/export/**", VOTING)
                                .with(Priority.EXPORT)
                                .unshared(),
                        readOnly("/api/v1/proposals/*/tally", VOTING),
                        readOnly("/api/v1/proposals/*/holders/*", VOTING),
                        plain("/api/v1/proposals/*/secret/**", VOTING).unshared(),
                        plain("/api/v1/proposals/*/auditor-link", VOTING).unshared(),
                        plain("/api/v1/spaces/*/auditor-links/**", VOTING).unshared(),
                        readOnly("/api/v1/auditor-link/**", VOTING)
                                .with(Priority.EXPORT)
                                .unshared(),
                        readOnly("/api/v1/auditor-link/meetings/*/notice-delivery", NOTIFICATION)
                                .unshared(),
                        plain("/api/v1/proposals/*/withdrawals/*", VOTING).unshared(),
                        urgent("/api/v1/proposals/*/close", VOTING),
                        urgent("/api/v1/proposals/*/extension", VOTING),
                        plain("/api/v1/spaces/*/trustees/**", VOTING).unshared(),
                        readOnly("/api/v1/proposals/*/result", VOTING),
                        readOnly("/api/v1/proposals/*/result/export", VOTING)
                                .with(Priority.EXPORT)
                                .unshared(),
                        readOnly("/api/v1/proposals/*/electorate/**", VOTING).with(Priority.EXPORT),
                        new Route(
                                "/api/v1/proposals/*/stream", VOTING, Traffic.STREAM, READ_METHODS),
                        readOnly("/api/v1/users/me/ballots", VOTING),
                        readOnly("/api/v1/users/me/ineligible-votes", VOTING),
                        readOnly("/api/v1/users/me/pending-votes", VOTING),
                        readOnly("/api/v1/users/me/vote-overview", VOTING),
                        readOnly("/api/v1/users/me/votes", VOTING),
                        readOnly("/api/v1/vote-summaries", VOTING),
                        readOnly("/api/v1/voters/*/ballots", VOTING).with(Priority.EXPORT),
                        readOnly("/log/*", VOTING),
                        // A voter's device reads these two before it encrypts a ballot.
                        readOnly("/log/proof/*/*", VOTING),
                        readOnly("/log/tile/**", VOTING),
                        readOnly("/log/tile/entries/**", VOTING).with(Priority.EXPORT),
                        plain("/api/v1/meetings/**", PROPOSAL).unshared(),
                        plain("/api/v1/meetings/*/floor/**", VOTING).unshared(),
                        urgent("/api/v1/meetings/*/floor/item", VOTING),
                        urgent("/api/v1/meetings/*/floor/votes", VOTING),
                        urgent("/api/v1/meetings/*/floor/me/presence", VOTING),
                        new Route(
                                        "/api/v1/meetings/*/floor/stream",
                                        VOTING,
                                        Traffic.STREAM,
                                        READ_METHODS)
                                .with(Priority.VOTE),
                        readOnly("/api/v1/meetings/*/floor/archive", VOTING)
                                .with(Priority.EXPORT)
                                .unshared(),
                        readOnly("/api/v1/meetings/*/notice-delivery", NOTIFICATION).unshared(),
                        plain("/api/v1/notifications/**", NOTIFICATION).unshared(),
                        plain("/api/v1/spaces/*/webhooks/**", NOTIFICATION),
                        plain("/api/v1/proposals/*/turnout/**", NOTIFICATION).unshared(),
                        plain("/unsubscribe/*", NOTIFICATION).unshared(),
                        upload("/api/v1/uploads"),
                        upload("/api/v1/uploads/*"),
                        plain("/api/v1/uploads/addresses", MEDIA),
                        new Route("/api/v1/pdfs", MEDIA, Traffic.BULK, METHODS)
                                .with(Priority.EXPORT),
                        // Not shared: one picture is as large as hundreds of other responses, the
                        // format depends on the caller, and some are only for members.
                        readOnly("/images/*", MEDIA).unshared(),
                        readOnly("/files/*", MEDIA).unshared()));
    }

    /** The name of {@code method} in metrics and traces; unknown methods share one name. */
    public static String nameOf(HttpMethod method) {
        return METHODS.contains(method) ? method.name() : "OTHER";
    }

    private static Route plain(String template, Service service) {
        return new Route(template, service, Traffic.PLAIN, METHODS);
    }

    /** A route that voting depends on. Under overload it has the same priority as ballots. */
    private static Route urgent(String template, Service service) {
        return plain(template, service).with(Priority.VOTE).unshared();
    }

    /** An assembled page, listed under the service of its required part. */
    private static Route page(String name, Service service) {
        return new Route(
                        PAGES + name,
                        service,
                        Traffic.PLAIN,
                        Set.of(HttpMethod.GET, HttpMethod.HEAD))
                .unshared();
    }

    private static Route upload(String template) {
        return new Route(template, MEDIA, Traffic.UPLOAD, METHODS).with(Priority.EXPORT);
    }

    private static Route readOnly(String template, Service service) {
        return new Route(template, service, Traffic.PLAIN, READ_METHODS);
    }
}
