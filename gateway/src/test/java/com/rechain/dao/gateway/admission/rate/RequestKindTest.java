package com.rechain.dao.gateway.admission.rate;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Route;
import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestKindTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # method, path, signed in, as a guest
                    GET, /proposals?spaceId=1, READS,
                    GET, /proposals?faq=1, READS,
                    GET, /proposals/1/stream, READS,
                    GET, /proposals/1/ballot, READS,
                    GET, /proposals/1/ballots, READS, READS
                    GET, /proposals/1/electorate, READS, READS
                    POST, /proposals/1/ballot/preview, READS, READS
                    POST, /uploads/addresses, READS, READS
                    POST, /proposals/1/ballot/typed-data, READS, READS
                    GET, /proposals/1/holders/0x1, READS, READS
                    GET, /spaces/a/holders/0x1, READS, READS
                    GET, /voters/1/ballots?spaceId=1, READS, READS
                    PUT, /chains/1/tokens/0x1, WRITES, WRITES
                    GET, /proposals?q=harbour, SEARCHES, SEARCHES
                    HEAD, /spaces?limit=5&%71=harbour, SEARCHES, SEARCHES
                    GET, /proposals/1/ballots/export/checksum, FILES, FILES
                    GET, /proposals/1/result/export, FILES, FILES
                    GET, /spaces/a/members/export, FILES, FILES
                    GET, /users/me/data, FILES, FILES
                    POST, /spaces/a/weights, FILES, FILES
                    POST, /spaces/a/invitation-lists/preview, FILES, FILES
                    POST, /proposals, POSTS, POSTS
                    POST, /proposals/1/publish, POSTS, POSTS
                    POST, /proposals/1/comments/?a=b, POSTS, POSTS
                    PUT, /proposals/1/comments/2, POSTS, POSTS
                    DELETE, /proposals/1/comments/2, WRITES, WRITES
                    POST, /proposals/1/comments/2/hide, WRITES, WRITES
                    PATCH, /proposals/1, WRITES, WRITES
                    POST, /auth/refresh, WRITES, WRITES
                    POST, /spaces, SPACES, SPACES
                    POST, /spaces/, SPACES, SPACES
                    POST, /spaces/a/join, WRITES, WRITES
                    PUT, /proposals/1/ballot, BALLOT_CHANGES, BALLOT_CHANGES
                    PUT, /proposals/1/ballot/, BALLOT_CHANGES, BALLOT_CHANGES
                    DELETE, /proposals/1/ballot, BALLOT_CHANGES, BALLOT_CHANGES
                    POST, /ballot-links, ,
                    POST, /meeting-links, ,
                    POST, /letter-codes, WRITES, WRITES
                    GET, /meetings/1, READS, READS
                    GET, /meetings/1/floor/stream, READS, READS
                    GET, /meetings/1/floor/archive, FILES, FILES
                    POST, /meetings/1/notice, POSTS, POSTS
                    PUT, /meetings/1/amendments/2, POSTS, POSTS
                    PUT, /meetings/1/floor/me/presence, WRITES, WRITES
                    PUT, /proposals/1/close, WRITES, WRITES
                    """)
    void aRequestCountsForTheLimitOfItsCost(
            String method, String path, RequestKind signedIn, RequestKind guest) {
        String uri = "/api/v1" + path;
        Route route = PublicRoutes.table().find(uri);

        assertThat(RequestKind.of(HttpMethod.valueOf(method), uri, route, true))
                .isEqualTo(signedIn);
        assertThat(RequestKind.of(HttpMethod.valueOf(method), uri, route, false)).isEqualTo(guest);
    }

    @Test
    void onlyTheLinkToABallotIsAWriteWithoutALimit() {
        assertThat(PublicRoutes.table().routes())
                .filteredOn(route ->
                        RequestKind.of(HttpMethod.POST, route.template(), route, true) == null)
                .map(Route::template)
                .containsExactly("/api/v1/ballot-links", "/api/v1/meeting-links");
    }
}
