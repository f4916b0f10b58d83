package com.rechain.dao.gateway.request.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTableTest {
    private final RouteTable table = PublicRoutes.table();

    @ParameterizedTest
    @CsvSource({
        "/.well-known/jwks.json, /.well-known/jwks.json",
        "/api/v1/auth/login, /api/v1/auth/login",
        "/api/v1/auth, /api/v1/auth/**",
        "/api/v1/users/me, /api/v1/users/**",
        "/api/v1/users/me/ballots, /api/v1/users/me/ballots",
        "/api/v1/users/me/ballots/x, /api/v1/users/**",
        "/api/v1/users/me/pending-votes?limit=1, /api/v1/users/me/pending-votes",
        "/api/v1/users/me/votes, /api/v1/users/me/votes",
        "/api/v1/users/you/ballots, /api/v1/users/**",
        "/api/v1/spaces, /api/v1/spaces/**",
        "/api/v1/users/me/data, /api/v1/users/me/data",
        "/api/v1/users/me/data/x, /api/v1/users/**",
        "/api/v1/spaces/x/members, /api/v1/spaces/**",
        "/api/v1/spaces/x/members/1, /api/v1/spaces/**",
        "/api/v1/spaces/x/members/export?format=xlsx, /api/v1/spaces/*/members/export/**",
        "/api/v1/spaces/x/members/export/checksum, /api/v1/spaces/*/members/export/**",
        "/api/v1/spaces/x/weights, /api/v1/spaces/*/weights",
        "/api/v1/spaces/x/invitation-lists, /api/v1/spaces/*/invitation-lists",
        "/api/v1/spaces/x/weights/preview, /api/v1/spaces/*/weights/preview",
        "/api/v1/spaces/x/invitation-lists/preview, /api/v1/spaces/*/invitation-lists/preview",
        "/api/v1/spaces/x/invitations/resend, /api/v1/spaces/*/invitations/resend",
        "/api/v1/spaces/x/invitations/1/resend, /api/v1/spaces/**",
        "/api/v1/spaces/x/weights/y, /api/v1/spaces/**",
        "/api/v1/proposals, /api/v1/proposals",
        "/api/v1/proposals/, /api/v1/proposals/**",
        "/api/v1/proposals/ballot, /api/v1/proposals/**",
        "/api/v1/proposals/1, /api/v1/proposals/**",
        "/api/v1/proposals/1/versions, /api/v1/proposals/**",
        "/api/v1/proposals/1/ballot, /api/v1/proposals/*/ballot",
        "/api/v1/proposals/1/ballot/preview, /api/v1/proposals/*/ballot/**",
        "/api/v1/proposals/1/ballots?cursor=a/b, /api/v1/proposals/*/ballots/**",
        "/api/v1/proposals/1/ballotsx, /api/v1/proposals/**",
        "/api/v1/vote-summaries?id=1&id=2, /api/v1/vote-summaries",
        "/api/v1/proposals/1/tally, /api/v1/proposals/*/tally",
        "/api/v1/proposals/1/result?explain=true, /api/v1/proposals/*/result",
        "/api/v1/proposals/1/ballots/export, /api/v1/proposals/*/ballots/export/**",
        "/api/v1/proposals/1/ballots/export/checksum, /api/v1/proposals/*/ballots/export/**",
        "/api/v1/proposals/1/result/export, /api/v1/proposals/*/result/export",
        "/api/v1/proposals/calendar?spaceId=1, /api/v1/proposals/**",
        "/api/v1/proposals/calendar/ab, /api/v1/proposals/calendar/*",
        "/api/v1/proposals/1/stream, /api/v1/proposals/*/stream",
        "/api/v1/proposals/1/electorate/2, /api/v1/proposals/*/electorate/**",
        "/api/v1/operator/audit-log?kind=SPACE_CLOSED, /api/v1/operator/**",
        "/api/v1/operator/spaces/x/closure, /api/v1/operator/**",
        "/sign-in/callback?code=a&state=b, /sign-in/callback",
        "/api/v1/users/me/tokens, /api/v1/users/**",
        "/api/v1/links/ab, /api/v1/links/*",
        "/links/ab, /links/*",
        "/invitation-links/ab, /invitation-links/*",
        "/api/v1/invitation-links/ab, /api/v1/invitation-links/**",
        "/api/v1/space-templates, /api/v1/space-templates",
        "/api/v1/notifications?unread=true, /api/v1/notifications/**",
        "/api/v1/notifications/preferences, /api/v1/notifications/**",
        "/api/v1/spaces/x/webhooks, /api/v1/spaces/*/webhooks/**",
        "/api/v1/spaces/x/webhooks/1/attempts, /api/v1/spaces/*/webhooks/**",
        "/api/v1/spaces/x/webhooksy, /api/v1/spaces/**",
        "/unsubscribe/ab, /unsubscribe/*",
        "/api/v1/uploads?spaceId=1&name=a.jpg, /api/v1/uploads",
        "/api/v1/uploads/1, /api/v1/uploads/*",
        "/api/v1/uploads/addresses, /api/v1/uploads/addresses",
        "/images/ab-4x3-ffffff-400.webp, /images/*",
        "/files/ab?until=1&signature=c, /files/*"
    })
    void theMostSpecificRouteWins(String uri, String template) {
        assertThat(table.find(uri)).isNotNull().extracting(Route::template).isEqualTo(template);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "",
                "/api",
                "/api/v1",
                "/api/v1/",
                "/api/v1/user",
                "/api/v1/usersx",
                "/API/v1/users",
                "/api/v2/users",
                "/internal/v1/spaces",
                "/q/health",
                "/.well-known",
                "/.well-known/jwks.json/x",
                "/health",
                "/links",
                "/links/ab/c",
                "/sign-in",
                "/sign-in/callback/a",
                "/invitation-links",
                "/api/v1/access-tokens",
                "/internal/v1/links/ab",
                "/unsubscribe",
                "/images",
                "/images/ab/400",
                "/files",
                "/api/v1/uploads/1/2"
            })
    void nothingElseIsPublic(String uri) {
        assertThat(table.find(uri)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "/links/ab, false",
        "/api/v1/links/ab, false",
        "/invitation-links/ab, false",
        "/api/v1/invitation-links/ab, false",
        "/unsubscribe/ab, false",
        "/api/v1/notifications, false",
        "/api/v1/proposals/calendar/ab, false",
        "/api/v1/proposals/1/ballots/export, false",
        "/api/v1/proposals/1/result/export, false",
        "/api/v1/proposals/1/stream, false",
        "/api/v1/spaces/1/weights, false",
        "/images/ab, false",
        "/files/ab, false",
        "/api/v1/uploads/1, false",
        "/api/v1/proposals/1/ballots, true",
        "/api/v1/proposals/1/result, true",
        "/api/v1/proposals/calendar, true",
        "/api/v1/proposals, true"
    })
    void responsesThatAreMeantForOneCallerAreNotShared(String uri, boolean shared) {
        assertThat(table.find(uri)).isNotNull().extracting(Route::shared).isEqualTo(shared);
    }

    @Test
    void aStreamIsRecognised() {
        Route stream = table.find("/api/v1/proposals/1/stream");

        assertThat(stream).isNotNull();
        assertThat(stream.traffic()).isEqualTo(Traffic.STREAM);
        assertThat(stream.service()).isEqualTo(Service.VOTING);
        assertThat(stream.methods())
                .containsExactlyInAnyOrder(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    }

    @Test
    void onlyRequestsWithAFileAreUploads() {
        Route upload = table.find("/api/v1/uploads/1");

        assertThat(upload).isNotNull();
        assertThat(upload.trafficOf(HttpMethod.PATCH)).isEqualTo(Traffic.UPLOAD);
        assertThat(upload.trafficOf(HttpMethod.POST)).isEqualTo(Traffic.UPLOAD);
        assertThat(upload.trafficOf(HttpMethod.HEAD)).isEqualTo(Traffic.PLAIN);
        assertThat(upload.trafficOf(HttpMethod.DELETE)).isEqualTo(Traffic.PLAIN);
    }

    @Test
    void twoRoutesWithTheSameTemplateAreRefused() {
        Route route = new Route("/a/**", Service.USER, Traffic.PLAIN, Set.of());

        assertThatThrownBy(() -> RouteTable.of(List.of(route, route)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("/a/**");
    }

    @Test
    void votesComeFirstAndExportsLast() {
        assertThat(priority("/api/v1/proposals/1/ballot", HttpMethod.PUT)).isEqualTo(Priority.VOTE);
        assertThat(priority("/api/v1/auth/login", HttpMethod.POST)).isEqualTo(Priority.OTHER);
        assertThat(priority("/api/v1/proposals", HttpMethod.POST)).isEqualTo(Priority.OTHER);
        assertThat(priority("/api/v1/proposals", HttpMethod.GET)).isEqualTo(Priority.LIST);
        assertThat(priority("/api/v1/proposals/1/tally", HttpMethod.GET)).isEqualTo(Priority.LIST);
        assertThat(priority("/api/v1/proposals/1/ballots", HttpMethod.GET))
                .isEqualTo(Priority.EXPORT);
        assertThat(priority("/api/v1/spaces/1/weights", HttpMethod.PUT)).isEqualTo(Priority.EXPORT);
        assertThat(priority("/api/v1/uploads", HttpMethod.POST)).isEqualTo(Priority.EXPORT);
        assertThat(priority("/images/ab", HttpMethod.GET)).isEqualTo(Priority.LIST);
    }

    @Test
    void eachPriorityLeavesCapacityForHigherOnes() {
        assertThat(Priority.EXPORT.shareOf(100)).isEqualTo(60);
        assertThat(Priority.LIST.shareOf(100)).isEqualTo(80);
        assertThat(Priority.OTHER.shareOf(100)).isEqualTo(95);
        assertThat(Priority.VOTE.shareOf(100)).isEqualTo(100);
        assertThat(Priority.EXPORT.shareOf(1)).isEqualTo(1);
    }

    private static Priority priority(String path, HttpMethod method) {
        Route route = PublicRoutes.table().find(path);
        assertThat(route).isNotNull();
        return route.priorityOf(method);
    }
}
