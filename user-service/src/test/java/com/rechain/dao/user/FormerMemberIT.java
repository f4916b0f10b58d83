package com.rechain.dao.user;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.contract.PrivateSpaceRule;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.SpaceSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A private space does not exist for its former members. */
@QuarkusTest
class FormerMemberIT {
    private static final String SPACE = "/api/v1/spaces/{idOrSlug}";
    private static final String MEETING = SPACE + "/meetings/{meetingId}";
    private static final String ADDRESSLESS = SPACE + "/addressless-members";
    private static final String DELEGATION =
            "{\"scope\":{\"kind\":\"SPACE\"},\"delegates\":[{\"delegateId\":\"{userId}\",\"basisPoints\":5000}]}";

    FakeProposalService proposals;

    @Test
    void everyOperationSaysHowItTreatsPrivateSpaces() throws JsonProcessingException {
        rule().assertComplete();
    }

    @Test
    void aFormerMemberFindsNothing() throws JsonProcessingException {
        Person owner = Person.create();
        Person member = Person.create();
        Person former = Person.create();
        UUID space = owner.founds("PRIVATE");
        owner.puts(space, member, Map.of("role", "MEMBER")).then().statusCode(201);
        owner.puts(space, former, Map.of("role", "MEMBER")).then().statusCode(201);

        former.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);

        rule().assertKept(
                        () -> by(former),
                        () -> by(member),
                        Map.of(
                                "idOrSlug",
                                space,
                                "userId",
                                owner.id(),
                                "personId",
                                owner.id(),
                                "delegateId",
                                owner.id(),
                                "meetingId",
                                proposals
                                        .meetings()
                                        .notice(space, "HALL", owner.id(), owner.id())
                                        .id(),
                                "invitationId",
                                Ids.next()));
        former.asks()
                .contentType("text/csv")
                .body("handle\n" + former.handle() + "\n")
                .post("/api/v1/spaces/{id}/weights/preview", space)
                .then()
                .statusCode(404);
    }

    private static RequestSpecification by(Person person) {
        return FreshReads.fresh(person.asks())
                .contentType(ContentType.JSON)
                .header("If-Match", "*");
    }

    private static PrivateSpaceRule rule() throws JsonProcessingException {
        String settings = new ObjectMapper().writeValueAsString(SpaceSettings.settings());
        return PrivateSpaceRule.of("user-service")
                .hides(
                        "GET " + SPACE,
                        "GET " + SPACE + "/members",
                        "GET " + SPACE + "/members/export",
                        "GET " + SPACE + "/members/export/checksum",
                        "GET " + SPACE + "/overview",
                        "GET " + SPACE + "/settings",
                        "GET " + SPACE + "/power/{userId}",
                        "GET " + SPACE + "/electorate",
                        "GET " + SPACE + "/changes",
                        "GET " + SPACE + "/delegates",
                        "GET " + SPACE + "/delegates/{userId}",
                        "GET " + SPACE + "/delegations",
                        "POST " + SPACE + "/join")
                .hidesWith("{\"about\":\"Ours\"}", "PATCH " + SPACE)
                .hides(
                        "GET " + MEETING + "/register",
                        "GET " + MEETING + "/letter-codes",
                        "GET " + ADDRESSLESS + "/{userId}",
                        "DELETE " + ADDRESSLESS + "/{userId}")
                .hidesWith("{\"memberIds\":[\"{userId}\"]}", "POST " + MEETING + "/letter-codes")
                .hidesWith(
                        "{\"invitationId\":\"{invitationId}\"}", "POST " + MEETING + "/admissions")
                .hidesWith("{\"name\":\"Finn\"}", "POST " + ADDRESSLESS)
                .hidesWith("{\"name\":\"Finn\"}", "PUT " + ADDRESSLESS + "/{userId}")
                .hidesWith(
                        "{\"email\":\"finn@example.org\"}",
                        "PUT " + ADDRESSLESS + "/{userId}/address")
                .hides("GET " + SPACE + "/register/{personId}")
                .hidesWith("{\"number\":\"42\"}", "PATCH " + SPACE + "/register/{personId}")
                .hidesWith(settings, "PUT " + SPACE + "/settings")
                .hidesWith("{\"role\":\"MEMBER\"}", "PUT " + SPACE + "/members/{userId}")
                .hidesWith(
                        "[{\"userId\":\"{userId}\",\"weight\":\"1\"}]",
                        "POST " + SPACE + "/weights")
                .hidesWith(DELEGATION, "PUT " + SPACE + "/delegations")
                .hides(
                        "GET " + SPACE + "/bans",
                        "DELETE " + SPACE + "/bans/{userId}",
                        "GET " + SPACE + "/invitations",
                        "DELETE " + SPACE + "/invitations/{invitationId}",
                        "POST " + SPACE + "/invitations/resend",
                        "POST " + SPACE + "/invitations/{invitationId}/resend",
                        "GET " + SPACE + "/join-requests",
                        "DELETE " + SPACE + "/join-requests/me",
                        "POST " + SPACE + "/join-requests/{userId}/refuse")
                .hidesWith(
                        "{\"email\":\"ada@example.org\"}",
                        "POST " + SPACE + "/invitations/{invitationId}/correct")
                .hidesWith("{}", "POST " + SPACE + "/join-requests")
                .hidesWith("{}", "POST " + SPACE + "/join-requests/{userId}/admit")
                .hidesWith("{\"openLink\":true}", "POST " + SPACE + "/invitations")
                .hidesWith("{\"reason\":\"Spam.\"}", "DELETE " + SPACE + "/members/{userId}")
                .hidesWith(
                        "{\"userId\":\"{userId}\",\"reason\":\"Spam.\"}", "POST " + SPACE + "/bans")
                .hidesWith("{\"file\":\"\"}", "POST " + SPACE + "/invitation-lists")
                .hidesWith("{\"file\":\"\"}", "POST " + SPACE + "/invitation-lists/preview")
                .hides("DELETE " + SPACE + "/delegations/{delegateId}", "POST " + SPACE + "/leave")
                // Token spaces are public.
                .doesNotConcern(
                        "GET " + SPACE + "/holders",
                        "GET " + SPACE + "/holders/{address}",
                        "GET /api/v1/chains",
                        "GET /api/v1/chains/{chainId}/tokens/{contract}",
                        "PUT /api/v1/chains/{chainId}/tokens/{contract}")
                // It takes a table, not JSON; see below.
                .doesNotConcern("POST " + SPACE + "/weights/preview")
                .doesNotConcern(
                        "GET /.well-known/jwks.json",
                        "GET /api/v1/spaces",
                        "POST /api/v1/spaces",
                        "GET /api/v1/users/me",
                        "PATCH /api/v1/users/me",
                        "DELETE /api/v1/users/me",
                        "GET /api/v1/users/{id}")
                .doesNotConcern(
                        "POST /api/v1/auth/register",
                        "POST /api/v1/auth/login",
                        "POST /api/v1/auth/refresh",
                        "POST /api/v1/auth/logout",
                        "POST /api/v1/auth/change-password",
                        "GET /api/v1/auth/sessions",
                        "DELETE /api/v1/auth/sessions",
                        "DELETE /api/v1/auth/sessions/{id}")
                .doesNotConcern(
                        "GET /api/v1/auth/oidc",
                        "POST /api/v1/auth/oidc/begin",
                        "POST /api/v1/auth/oidc/finish",
                        "GET /api/v1/users/me/identities",
                        "POST /api/v1/users/me/identities",
                        "DELETE /api/v1/users/me/identities/{id}")
                .doesNotConcern(
                        "GET /api/v1/auth/login/mail",
                        "POST /api/v1/auth/login/mail",
                        "POST /api/v1/auth/login/code",
                        "POST /api/v1/auth/login/link",
                        "GET /api/v1/auth/password",
                        "POST /api/v1/auth/password",
                        // BallotLinkIT tries it with a former member.
                        "POST /api/v1/ballot-links",
                        "POST /api/v1/meeting-links",
                        "POST /api/v1/letter-codes",
                        "POST /api/v1/auth/forgot-password",
                        "POST /api/v1/auth/logout-everywhere",
                        "POST /api/v1/auth/token",
                        "GET /api/v1/links/{token}",
                        "POST /api/v1/links/{token}",
                        "PUT /api/v1/users/me/email",
                        "POST /api/v1/users/me/email/confirmation",
                        "GET /api/v1/users/me/tokens",
                        "POST /api/v1/users/me/tokens",
                        "DELETE /api/v1/users/me/tokens/{id}")
                // Operators see private spaces, but not what happens in them.
                .doesNotConcern(
                        "GET /api/v1/operator/operators",
                        "PUT /api/v1/operator/operators/{userId}",
                        "DELETE /api/v1/operator/operators/{userId}",
                        "GET /api/v1/operator/audit-log",
                        "GET /api/v1/operator/accounts",
                        "PUT /api/v1/operator/accounts/{userId}/suspension",
                        "DELETE /api/v1/operator/accounts/{userId}/suspension",
                        "GET /api/v1/operator/overview",
                        "PUT /api/v1/operator/spaces/{spaceId}/listing",
                        "GET /api/v1/operator/spaces",
                        "GET /api/v1/operator/spaces/{spaceId}",
                        "PUT /api/v1/operator/spaces/{spaceId}/closure",
                        "DELETE /api/v1/operator/spaces/{spaceId}/closure",
                        "GET /api/v1/operator/spaces/{spaceId}/limits",
                        "PUT /api/v1/operator/spaces/{spaceId}/limits")
                .doesNotConcern(
                        "POST /api/v1/auth/confirm-password",
                        "POST /api/v1/auth/login/passkey",
                        "POST /api/v1/auth/login/passkey/options",
                        "POST /api/v1/auth/login/second-factor",
                        "POST /api/v1/auth/wallet",
                        "POST /api/v1/auth/wallet/challenge",
                        "PUT /api/v1/users/me/email/notifications",
                        "DELETE /api/v1/users/me/email/notifications",
                        "GET /api/v1/auth/passkeys",
                        "POST /api/v1/auth/passkeys",
                        "POST /api/v1/auth/passkey-options",
                        "PUT /api/v1/auth/passkeys/{id}",
                        "DELETE /api/v1/auth/passkeys/{id}",
                        "GET /api/v1/auth/second-factors",
                        "POST /api/v1/auth/second-factors/recovery-codes",
                        "POST /api/v1/auth/second-factors/authenticator-app",
                        "POST /api/v1/auth/second-factors/authenticator-app/confirmation",
                        "DELETE /api/v1/auth/second-factors/authenticator-app")
                .doesNotConcern(
                        "GET /api/v1/showcase",
                        "GET /api/v1/space-templates",
                        "GET /api/v1/users",
                        "GET /api/v1/users/me/data",
                        "GET /api/v1/users/me/spaces",
                        "GET /api/v1/users/me/invitations",
                        "POST /api/v1/users/me/invitations/{invitationId}/accept",
                        "POST /api/v1/users/me/invitations/{invitationId}/decline",
                        "GET /api/v1/invitation-links/{token}",
                        "POST /api/v1/invitation-links/{token}");
    }
}
