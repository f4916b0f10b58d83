package com.rechain.dao.e2e.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Waiting;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What requests are about. In {@code requests.txt}, {@code {open-link}} stands for {@link
 * #OPEN_LINK}. Each value belongs to a space, or to a person: the caller, or else a neighbour.
 */
enum Target {
    /** Ids of people. */
    NEIGHBOUR((space, _) -> space.cast().neighbour().id()),
    BYSTANDER((space, _) -> space.cast().bystander().id()),
    REMOVED((space, _) -> space.cast().as(Role.REMOVED).id()),
    BANNED((space, _) -> space.cast().as(Role.BANNED).id()),
    BYSTANDER_HANDLE((space, _) -> space.cast().bystander().handle()),

    /** Plain values. {@code {name}} is free to be a handle or a slug. */
    NAME((_, _) -> Community.freshHandle()),
    PASSWORD((_, _) -> Community.PASSWORD),
    ONE((_, _) -> "1"),
    NOW((_, _) -> Instant.now().toString()),
    TOMORROW((_, _) -> Instant.now().plus(Duration.ofDays(1)).toString()),
    NEXT_WEEK((_, _) -> Instant.now().plus(Duration.ofDays(7)).toString()),

    /** What a person owns. */
    HANDLE((_, person) -> person.handle()),
    SESSION((_, person) -> person.session()),
    COOKIES((_, person) -> person.cookies()),
    PROGRAM_TOKEN((_, person) ->
            person.programToken(ProgramScope.READ).json().at("/details/id").asText()),
    PROGRAM_SECRET((_, person) -> person.programToken(ProgramScope.READ).text("token")),
    /** The link that confirms the address of a person. */
    MAILED_LINK((_, person) -> mailedLink(person.email())),
    /** The invitation of a person who is invited. For others, that of a new person. */
    OWN_INVITATION((space, person) ->
            space.invitation(person.role() == Role.INVITED ? person : space.another(Role.INVITED))),

    /** The passkey of a new person: who has one cannot sign in by password alone any more. */
    PASSKEY((space, person) ->
            NewPasskey.of(space.cast().includes(person) ? Person.register(Role.STRANGER) : person)),

    /** The space, its proposals and what a person has written there. */
    SPACE((space, _) -> space.id()),
    OPEN((space, _) -> space.open()),
    ENDED((space, _) -> space.ended()),
    SIGNING((space, _) -> space.signing()),
    DRAFT(RoleSpace::draft),
    SCHEDULED(RoleSpace::scheduled),
    COMMENT((space, person) ->
            person.post("/proposals/" + space.signing() + "/comments", Map.of("body", "What for?"))
                    .text("id")),
    CALENDAR_KEY((space, person) ->
            person.post("/proposals/calendar/address?spaceId=" + space.id(), Map.of())
                    .text("path")
                    .replaceFirst(".*/", "")),

    /** A document in the space, and an upload that is not complete. */
    FILE((space, person) -> UploadedFile.document(person, space.id())),
    UPLOAD((_, person) -> UploadedFile.begun(person)),

    /** Those who want to join, or have just registered. */
    ASKER((space, _) -> {
        Person asker = Person.register(Role.STRANGER);
        asker.post(space.path("/join-requests"), Map.of());
        return asker.id();
    }),
    NEWCOMER((_, _) -> Person.register(Role.STRANGER).id()),
    OPEN_INVITATION((space, _) -> openInvitation(space).text("id")),
    OPEN_LINK((space, _) -> openInvitation(space).text("token")),

    /** Another space of the owner, which no other request needs. */
    OTHER_SPACE((space, _) ->
            space.cast()
                    .owner()
                    .post("/spaces", Map.of("slug", Community.freshHandle(), "name", "A space"))
                    .text("id")),

    /**
     * The meeting, its open vote, its other item, its officers and a new member without an address.
     */
    MEETING((space, _) -> space.meeting().hall().id()),
    CANCELED_MEETING((space, _) -> space.meeting().canceled()),
    MEETING_VOTE((space, _) -> space.meeting().hall().voteId()),
    ITEM((space, _) -> space.meeting().item()),
    AMENDMENT((space, person) -> space.meeting().amendment(person)),
    CHAIR((space, _) -> space.meeting().offices().get("chair").id()),
    SECRETARY((space, _) -> space.meeting().offices().get("secretary").id()),
    TELLER((space, _) -> space.meeting().offices().get("teller").id()),
    ADDRESSLESS((space, _) ->
            space.cast()
                    .owner()
                    .post(space.path("/addressless-members"), Map.of("name", "Eva"))
                    .text("userId")),
    NAMED_INVITATION((space, _) ->
            space.cast()
                    .owner()
                    .post(
                            space.path("/invitations"),
                            Map.of("email", Community.freshHandle() + "@example.org", "name", "Jo"))
                    .text("id")),

    /** The chain, and a token on it. */
    CHAIN((_, _) -> String.valueOf(LocalChain.ID)),
    CONTRACT((_, _) -> Token.ADDRESS),

    /** Webhooks. The first one has deliveries. */
    RECEIVER((space, _) -> space.receiver()),
    WEBHOOK((space, _) -> space.webhook("proposal.executed.v1")),
    FIRST_WEBHOOK((space, _) -> space.firstWebhook()),
    DELIVERY((space, _) -> delivery(space));

    private static final Pattern LINK = Pattern.compile("/links/([A-Za-z0-9_-]+)");

    private final BiFunction<RoleSpace, Person, String> value;

    /** Deployed at its first use, and only once, because new tokens are limited. */
    private static final class Token {
        static final String ADDRESS = deployToken();
    }

    Target(BiFunction<RoleSpace, Person, String> value) {
        this.value = value;
    }

    /** The target with a name such as {@code open-link}. */
    static Target named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Its value, which is created if need be. */
    String of(RoleSpace space, Person person) {
        return value.apply(space, person);
    }

    private static String deployToken() {
        LocalChain chain = Suite.get().chain();
        DemoToken token = DemoToken.deploy(chain);
        token.mint(Signer.random().address(), DemoToken.whole(1));
        chain.finalizeAll();
        return token.address();
    }

    private static Reply openInvitation(RoleSpace space) {
        return space.cast().owner().post(space.path("/invitations"), Map.of("openLink", true));
    }

    private static String delivery(RoleSpace space) {
        String path = space.path("/webhooks/" + space.firstWebhook() + "/deliveries");
        JsonNode first =
                Waiting.until(
                        () -> space.cast().owner().get(path).json().at("/items/0/id"),
                        JsonNode::isTextual);
        return first.asText();
    }

    private static String mailedLink(String address) {
        ApiClient mails = ApiClient.of(URI.create(Suite.get().mailUrl()));
        return Waiting.until(
                () -> firstLink(mails.get("/mails.json?to=" + address).body()),
                link -> !link.isEmpty());
    }

    private static String firstLink(String mails) {
        Matcher link = LINK.matcher(mails);
        return link.find() ? link.group(1) : "";
    }
}
