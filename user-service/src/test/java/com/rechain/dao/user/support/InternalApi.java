package com.rechain.dao.user.support;

import static io.restassured.RestAssured.given;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.backing.SharedBacking;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The requests that other services send to this one.
 *
 * @param secret the secret that services share
 */
public record InternalApi(String secret) {
    /** Sends the secret that the service under test expects. */
    public InternalApi() {
        this(SharedBacking.get().secrets().value("internal"));
    }

    public Response preview(UUID space, Object changes) {
        return request()
                .contentType("application/json")
                .body(changes)
                .post("/internal/v1/spaces/{id}/settings/preview", space);
    }

    public Response role(UUID space, UUID user, String role) {
        return execute(
                space,
                Ids.next(),
                executionRequest(
                        Ids.next(),
                        Map.of("kind", "ROLE", "userId", user.toString(), "role", role)));
    }

    public Response execute(UUID space, UUID execution, Map<String, Object> executionRequest) {
        return request()
                .contentType("application/json")
                .body(executionRequest)
                .put("/internal/v1/spaces/{space}/executions/{id}", space, execution);
    }

    public Response suspend(UUID user, String reason) {
        return request()
                .contentType("application/json")
                .body(Map.of("reason", reason))
                .post("/internal/v1/users/{id}/suspension", user);
    }

    /** Removes all second factors of a person who has lost them. */
    public Response removeSecondFactors(UUID user) {
        return request().delete("/internal/v1/users/{id}/second-factors", user);
    }

    /** Asks for the address of a link and whether to mail it. */
    public Response link(UUID id) {
        return request().post("/internal/v1/links/{id}", id);
    }

    /** Asks for the personal links to the ballots of these people. */
    public Response ballotLinks(UUID space, UUID proposal, List<UUID> people) {
        return request()
                .contentType("application/json")
                .body(Map.of("spaceId", space, "proposalId", proposal, "accountIds", people))
                .post("/internal/v1/ballot-links");
    }

    public Response contacts(List<UUID> ids) {
        return request()
                .contentType("application/json")
                .body(Map.of("ids", ids))
                .post("/internal/v1/contacts");
    }

    /** Asks which of some files are in use. */
    public Response usedFiles(List<String> hashes) {
        return request()
                .contentType("application/json")
                .body(Map.of("keys", hashes))
                .post("/internal/file-references");
    }

    /** Members with a role and former members, from the page after {@code after}. */
    public Response roster(UUID space, @Nullable String after, int limit) {
        RequestSpecification request = request().queryParam("limit", limit);
        return (after == null ? request : request.queryParam("after", after))
                .get("/internal/v1/spaces/{id}/roster", space);
    }

    /** The sessions that ended since an instant; all recent ones if it is null. */
    public Response endedSessions(@Nullable Instant since) {
        RequestSpecification request = request();
        return (since == null ? request : request.queryParam("since", since.toString()))
                .get("/internal/v1/sessions/ended");
    }

    /** Asks whether a user may publish a proposal with {@code changes} of the settings. */
    public Response publishing(UUID space, UUID user, Instant before, List<?> changes) {
        return request()
                .contentType("application/json")
                .body(
                        Map.of(
                                "userId", user.toString(),
                                "before", before.toString(),
                                "changes", changes))
                .post("/internal/v1/spaces/{id}/publishing", space);
    }

    public Response publishingInSecret(UUID space, UUID user) {
        return request()
                .contentType("application/json")
                .body(
                        Map.of(
                                "userId",
                                user,
                                "before",
                                Instant.now().toString(),
                                "changes",
                                List.of(),
                                "secret",
                                true))
                .post("/internal/v1/spaces/{id}/publishing", space);
    }

    public Response space(UUID space) {
        return request().get("/internal/v1/spaces/{id}", space);
    }

    public Response settings(UUID space) {
        return request().get("/internal/v1/spaces/{id}/settings", space);
    }

    /** The weight of a member immediately before {@code instant}. */
    public Response weight(UUID space, UUID user, Instant instant) {
        return request()
                .queryParam("before", instant.toString())
                .get("/internal/v1/spaces/{space}/weights/{user}", space, user);
    }

    public static Map<String, Object> executionRequest(UUID proposal, Map<String, ?> action) {
        return Map.of("proposalId", proposal.toString(), "action", action);
    }

    public RequestSpecification request() {
        return given().header("Dao-Internal-Secret", secret);
    }
}
