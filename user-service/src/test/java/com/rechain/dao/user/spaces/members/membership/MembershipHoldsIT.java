package com.rechain.dao.user.spaces.members.membership;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Votes belong to the people whom a community has given them to. The released version {@code
 * ce490cf} accepts the same requests, and each test says what comes of them there. What one ballot
 * decides is tested with all services, in {@code StrangersBallotIT}.
 */
@QuarkusTest
class MembershipHoldsIT {
    @Inject Mailbox mailbox;

    /** In the released version, the stranger has 250 votes after the import. */
    @Test
    void aStrangerWithTheAddressOfTheChairDoesNotGetTheVotesOfTheChair() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Person stranger = Person.create();
        String addressOfTheChair = stranger.email();
        stranger.joins(space).then().statusCode(201);

        imports(owner, space, "email,weight\n" + addressOfTheChair + ",250\n");

        assertThat(weights(space, stranger)).containsExactly("1");
    }

    /** In the released version, the chair is refused with {@code email-taken}. */
    @Test
    void theChairRegistersAfterTheStrangerAndGetsTheVotes() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Person stranger = Person.create();
        stranger.joins(space).then().statusCode(201);

        Response registered = Person.register(Person.newHandle(), stranger.email());
        registered.then().statusCode(201);

        Person chair = confirmed(registered);
        chair.joins(space).then().statusCode(201);
        imports(owner, space, "email,weight\n" + chair.email() + ",250\n").then().statusCode(200);
        assertThat(weights(space, chair)).containsExactly("250");
        assertThat(weights(space, stranger)).containsExactly("1");
    }

    /** In the released version, the member comes back with weight 1 and can vote. */
    @Test
    void aMemberWhoseVotesWereTakenDoesNotGetOneByLeavingAndJoining() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Person member = Person.create();
        member.joins(space).then().statusCode(201);
        owner.puts(space, member, Map.of("weight", "0")).then().statusCode(200);

        leaves(member, space);
        member.joins(space).then().statusCode(201);

        assertThat(weights(space, member)).containsExactly("0");
    }

    /**
     * The released version has no templates, and everyone can join every public space. There, the
     * stranger becomes a member with weight 1.
     */
    @Test
    void aStrangerReadsWhatACooperativeDecidesButCannotJoinIt() {
        Person founder = Person.create();
        UUID space = foundsCooperative(founder);
        Person stranger = Person.create();

        stranger.joins(space);

        assertThat(weights(space, stranger)).isEmpty();
        stranger.asks().get("/api/v1/spaces/{id}", space).then().statusCode(200);
    }

    /** In the released version, the owner makes the person a member again. */
    @Test
    void whoHasLeftIsNotAddedAgainWithoutAgreeing() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Person former = Person.create();
        owner.puts(space, former, Map.of("role", "MEMBER")).then().statusCode(201);
        leaves(former, space);

        owner.puts(space, former, Map.of("role", "MEMBER"));

        assertThat(weights(space, former)).isEmpty();
    }

    /** The person who has registered, after confirming the address by the link in the mail. */
    private Person confirmed(Response registered) {
        String email = registered.path("email");
        Person person =
                new Person(
                        UUID.fromString(registered.path("id")),
                        registered.path("handle"),
                        email,
                        "",
                        "",
                        Person.anAddress());
        mailbox.confirms(person);
        Response signedIn = Person.signIn(email, Person.PASSWORD, person.address());
        signedIn.then().statusCode(200);
        return new Person(
                person.id(),
                person.handle(),
                email,
                signedIn.path("accessToken"),
                signedIn.cookie(Person.COOKIE),
                person.address());
    }

    /** Founds a space from the template for it, or a plain one where there are no templates. */
    private static UUID foundsCooperative(Person founder) {
        Response founded =
                founder.sends(
                                Map.of(
                                        "slug", Person.newHandle(),
                                        "name", "Harbour Cooperative",
                                        "template", "COOPERATIVE"))
                        .post("/api/v1/spaces");
        return founded.statusCode() == 201
                ? UUID.fromString(founded.path("id"))
                : founder.founds("PUBLIC");
    }

    private static Response imports(Person owner, UUID space, String csv) {
        return owner.asks()
                .contentType("text/csv; charset=utf-8")
                .body(csv)
                .post("/api/v1/spaces/{id}/weights", space);
    }

    private static void leaves(Person person, UUID space) {
        person.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
    }

    /** The weight of a person in the list of members; empty if they are not in it. */
    private static List<String> weights(UUID space, Person person) {
        return fresh().get("/api/v1/spaces/{id}/members", space)
                .path("items.findAll { it.userId == '" + person.id() + "' }.weight");
    }
}
