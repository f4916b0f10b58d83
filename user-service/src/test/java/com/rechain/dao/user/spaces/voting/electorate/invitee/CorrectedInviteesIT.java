package com.rechain.dao.user.spaces.voting.electorate.invitee;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class CorrectedInviteesIT extends InviteesFixture {
    @ParameterizedTest
    @CsvSource({
        "email, email, false",
        "email, handle, false",
        "handle, email, false",
        "handle, handle, true",
        "email, email, true"
    })
    void aCorrectedInvitationStandsForTheFrozenOne(String first, String then, boolean takenBack) {
        Mailbox.markConfirmed(primary, ada.handle());
        Map<String, String> names = Map.of("email", ada.email(), "handle", ada.handle());
        String frozen = invite(Map.of(first, names.getOrDefault(first, "")));
        revoke(invite(Map.of("email", anAddress())));
        Instant start = now();
        if (takenBack) {
            revoke(frozen);
        }
        String corrected = invite(Map.of(then, names.getOrDefault(then, ""), "role", "AUTHOR"));
        contact(frozen)
                .body("reader.address", equalTo(ada.email()))
                .body("email", equalTo(first.equals("email") ? ada.email() : null))
                .body("name", equalTo(first.equals("email") ? null : "Person " + ada.handle()));

        answer(ada, corrected, "accept");

        memberships(ada).then().body("invitationId", contains(corrected, frozen));
        acceptances(start).then().body("invitationId", contains(corrected, frozen));
        contact(frozen).body("memberId", equalTo(ada.id().toString())).body("linkId", nullValue());
    }

    @Test
    void aCorrectedAddressGetsTheLinkAndThePlaceAndIsLogged() {
        Mailbox.markConfirmed(primary, ada.handle());
        String mistyped = anAddress();
        String frozen = invite(Map.of("email", mistyped, "weight", "2"));
        Instant start = now();

        String right =
                correct(frozen, ada.email())
                        .statusCode(201)
                        .body("weight", equalTo("2"))
                        .extract()
                        .path("id");

        assertThat(mailbox.hasOpenLink(mistyped, LinkKind.ACCEPT_INVITATION)).isFalse();
        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.ACCEPT_INVITATION)).isTrue();
        invitees(start).then().body("invitationIds", contains(List.of(frozen)));
        invitees(now()).then().body("invitationIds", contains(List.of(right)));
        contact(frozen)
                .body("invitationId", equalTo(frozen))
                .body("reader.address", equalTo(ada.email()));
        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/changes?kind=INVITATION", space)
                .then()
                .body("items.changedBy", contains(owner.id().toString()))
                .body("items.before", contains(frozen))
                .body("items.after", contains(right));
        answer(ada, right, "accept");
        for (Response listed : List.of(memberships(ada), acceptances(start))) {
            listed.then()
                    .body("invitationId", contains(right, frozen))
                    .body("readdressed", contains(false, true));
        }
        correct(right, anAddress()).statusCode(409).body("code", equalTo("invitation-closed"));
    }

    @Test
    void afterSeveralCorrectionsOnlyTheLastAddressHasThePlace() {
        Person ben = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());
        Mailbox.markConfirmed(primary, ben.handle());
        String frozen = invite(Map.of("email", ben.email()));
        String heavier = invite(Map.of("email", ben.email(), "weight", "2"));
        String mistyped = correct(heavier, anAddress()).statusCode(201).extract().path("id");
        correct(mistyped, ada.email()).statusCode(201);

        String ofBen = invite(Map.of("email", ben.email()));
        answer(ben, ofBen, "accept");
        answer(ada, invite(Map.of("handle", ada.handle())), "accept");

        memberships(ben).then().body("invitationId", contains(ofBen));
        memberships(ada)
                .then()
                .body(
                        "findAll { it.readdressed }.invitationId",
                        containsInAnyOrder(frozen, heavier, mistyped));
    }

    @Test
    void aCorrectionTakesNoPlaceFromAMemberWhoHasJoinedUnderAnotherAddress() {
        String email = anAddress();
        String frozen = invite(Map.of("email", email));
        String accepted = invite(Map.of("email", email, "weight", "2"));
        String link = mailbox.path(email, LinkKind.ACCEPT_INVITATION);
        ada.asks().post("/api/v1/invitation-links" + link.substring(link.lastIndexOf('/')));

        String other =
                correct(invite(Map.of("email", email)), anAddress())
                        .statusCode(201)
                        .extract()
                        .path("id");

        memberships(ada).then().body("invitationId", contains(accepted, frozen));
        correct(other, email).statusCode(409).body("code", equalTo("already-member"));
    }

    @Test
    void aCorrectionNeedsAnAddressThatHasNoPlaceYet() {
        Mailbox.markConfirmed(primary, owner.handle());
        Mailbox.markConfirmed(primary, ada.handle());
        String email = anAddress();
        String open = invite(Map.of("email", email));
        String byHandle = invite(Map.of("handle", ada.handle()));

        correct(open, owner.email()).statusCode(409).body("code", equalTo("already-member"));
        correct(open, ada.email()).statusCode(409).body("code", equalTo("already-invited"));
        correct(byHandle, anAddress()).statusCode(409).body("code", equalTo("state-conflict"));
        correct(open, "ada").statusCode(400);
        correct(UUID.randomUUID().toString(), email).statusCode(404);
        correct(open, email).statusCode(200).body("id", equalTo(open));
    }
}
