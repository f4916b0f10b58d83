package com.rechain.dao.gateway.admission.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticatedRoutesTest {
    private static final String PROPOSAL = "/api/v1/proposals/0193a4c8-6f1e-7cc3-98c4-dc0c0c07398f";

    private final AuthenticatedRoutes routes = AuthenticatedRoutes.ofContracts();

    @ParameterizedTest
    @CsvSource({
        "GET,/api/v1/users/me",
        "HEAD,/api/v1/users/me",
        "GET,/api/v1/users/me/ballots?limit=5",
        "DELETE,/api/v1/auth/sessions",
        "POST,/api/v1/proposals",
        "PUT," + PROPOSAL + "/ballot",
        "PATCH," + PROPOSAL
    })
    void includeOperationsThatNeedAToken(String method, String uri) {
        assertThat(routes.needsAccessToken(HttpMethod.valueOf(method), uri)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "POST,/api/v1/auth/login",
        "POST,/api/v1/auth/refresh",
        "POST,/api/v1/auth/logout",
        "POST,/api/v1/auth/register",
        "GET,/api/v1/users/0193a4c8-6f1e-7cc3-98c4-dc0c0c07398f",
        "GET,/api/v1/proposals?state=ACTIVE",
        "GET," + PROPOSAL,
        "GET," + PROPOSAL + "/ballots",
        "GET,/api/v1/nothing/like/this"
    })
    void leaveOutPublicOperations(String method, String uri) {
        assertThat(routes.needsAccessToken(HttpMethod.valueOf(method), uri)).isFalse();
    }
}
