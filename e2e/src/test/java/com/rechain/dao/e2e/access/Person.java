package com.rechain.dao.e2e.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Someone who sends requests.
 *
 * @param id of the account; empty for anonymous callers
 */
record Person(Role role, String id, String handle, ApiClient api) {
    /** What paths begin with that are not below {@link ContractRoutes#PREFIX}. */
    private static final List<String> ELSEWHERE = List.of("/.", "/images/", "/files/", "/log/");

    /** Registers a person who is to have this role. Anonymous callers get no account. */
    static Person register(Role role) {
        if (role == Role.ANONYMOUS) {
            return new Person(role, "", "", Platform.anyone());
        }
        SignedIn user =
                SignedIn.register(Platform.anyone(), Community.freshHandle(), Community.PASSWORD);
        Person person = new Person(role, user.id().toString(), user.handle(), user.api());
        if (role == Role.OPERATOR) {
            FirstOperator.appoints(person);
        }
        return person;
    }

    /** A program of this person. */
    Person program(ProgramScope scope) {
        String access =
                Platform.anyone()
                        .post(
                                path("/auth/token"),
                                Map.of("token", programToken(scope).text("token")))
                        .orFail()
                        .text("accessToken");
        return new Person(role, id, handle, Platform.anyone().as(access));
    }

    Reply programToken(ProgramScope scope) {
        return post(
                "/users/me/tokens",
                Map.of(
                        "name",
                        "A program",
                        "scope",
                        scope,
                        "expiresInDays",
                        1,
                        "currentPassword",
                        Community.PASSWORD));
    }

    /** Signs in once more, and returns the id of the new session. */
    String session() {
        Reply sessions =
                SignedIn.signIn(Platform.anyone(), email(), Community.PASSWORD)
                        .api()
                        .get(path("/auth/sessions"))
                        .orFail();
        for (JsonNode session : sessions.json().path("items")) {
            if (session.path("current").asBoolean()) {
                return session.path("id").asText();
            }
        }
        throw new IllegalStateException("The list has no current session: " + sessions.body());
    }

    /** Signs in once more, and returns the cookies as browsers send them. */
    String cookies() {
        return Platform.anyone()
                .post(path("/auth/login"), Map.of("email", email(), "password", Community.PASSWORD))
                .orFail()
                .headers()
                .allValues("Set-Cookie")
                .stream()
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .collect(Collectors.joining("; "));
    }

    String email() {
        return handle + "@example.org";
    }

    /** Sends a request that must succeed. The path is that of the table. */
    Reply post(String route, Object body) {
        return api.post(path(route), body).orFail();
    }

    Reply get(String route) {
        return api.get(path(route)).orFail();
    }

    /** The path of a route as the table names it. */
    static String path(String route) {
        return ELSEWHERE.stream().anyMatch(route::startsWith)
                ? route
                : ContractRoutes.PREFIX + route;
    }
}
