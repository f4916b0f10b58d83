package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Letter;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Setting;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The space of one simulation on the platform, with the accounts of its people. */
public final class Club {
    /** The simulation does not test overload, so it waits where the platform asks for that. */
    private static final ApiClient ANYONE = Platform.anyone().withAttempts(Platform.ATTEMPTS);

    private static final ApiClient MAILS = ApiClient.of(Platform.mailUrl());
    private static final String INVITATION = "See the invitation";

    private final String slug = Community.freshHandle();
    private final Map<Name, SignedIn> accounts = new ConcurrentHashMap<>();
    private final Map<Name, String> ids = new ConcurrentHashMap<>();
    private final Map<Name, String> invitations = new ConcurrentHashMap<>();
    private final Map<String, Reply> lastSeen = new ConcurrentHashMap<>();
    private final AtomicInteger words = new AtomicInteger();
    private final String spaceId;

    public Club(Setting setting) {
        Stream.of(Name.OLGA, Name.JO)
                .forEach(name ->
                        signIn(name, SignedIn.register(ANYONE, handle(name), Community.PASSWORD)));
        ANYONE.post("/api/v1/links/" + token(Name.OLGA, "/link"), Map.of()).orFail();
        spaceId =
                owner().post(
                                "/api/v1/spaces",
                                Map.of("slug", slug, "name", "Rowing club", "visibility", "PUBLIC"))
                        .orFail()
                        .text("id");
        setting.weights().forEach(this::invite);
        new Model(setting)
                .members.keySet().stream()
                        .filter(name -> name != Name.OLGA)
                        .forEach(name -> accept(name).orFail());
    }

    public static String meetingPath(String id) {
        return "/api/v1/meetings/" + id;
    }

    public static String votePath(String id) {
        return "/api/v1/proposals/" + id;
    }

    public String spacePath(String below) {
        return "/api/v1/spaces/" + spaceId + below;
    }

    public String spaceId() {
        return spaceId;
    }

    public ApiClient owner() {
        return account(Name.OLGA).orElseThrow().api();
    }

    public Optional<SignedIn> account(Name name) {
        return Optional.ofNullable(accounts.get(name));
    }

    public Optional<String> id(Name name) {
        return Optional.ofNullable(ids.get(name));
    }

    /** The name for an id in an answer; the id itself if it is no one's. */
    public String nameOf(String id) {
        return Arrays.stream(Name.values())
                .filter(name -> id(name).equals(Optional.of(id)))
                .map(Name::name)
                .findFirst()
                .orElse(id);
    }

    /**
     * The oldest first. It asks by address, since a long run leaves too many mails for one page.
     */
    public List<Letter> mailsTo(Name name) {
        return MAILS.get("/mails.json?to=" + address(name))
                .orFail()
                .json()
                .path("mails")
                .valueStream()
                .map(mail ->
                        new Letter(
                                List.of(address(name)),
                                mail.path("subject").asText(),
                                mail.path("text").asText()))
                .toList()
                .reversed();
    }

    /** Follows the link in the invitation, which makes an account and signs in. */
    Reply accept(Name name) {
        Reply reply =
                ANYONE.post(
                        "/api/v1/auth/login/link",
                        Map.of("token", token(name, INVITATION), "displayName", handle(name)));
        if (reply.succeeded()) {
            String token = reply.text("accessToken");
            signIn(
                    name,
                    new SignedIn(
                            UUID.fromString(reply.json().at("/user/id").asText()),
                            handle(name),
                            token,
                            ANYONE.as(token)));
        }
        return reply;
    }

    /** The first id stays, so that a second membership of a person has no name. */
    void note(Name name, String id) {
        ids.putIfAbsent(name, id);
    }

    String invitation(Name name) {
        return Objects.requireNonNull(invitations.get(name));
    }

    /** A word that no text has yet. */
    String word() {
        return "Word" + words.incrementAndGet();
    }

    Reply page(Name reader, String path, boolean mayBeOld, Supplier<Reply> read) {
        Reply old = lastSeen.get(reader + path);
        Reply page = mayBeOld && old != null ? old : read.get();
        Turn.needs(page.succeeded());
        lastSeen.put(reader + path, page);
        return page;
    }

    private void signIn(Name name, SignedIn account) {
        accounts.put(name, account);
        note(name, account.id().toString());
    }

    private void invite(Name name, int weight) {
        if (name == Name.OLGA) {
            owner().put(
                            spacePath("/members/" + ids.get(name)),
                            Map.of("role", "OWNER", "weight", "" + weight))
                    .orFail();
            return;
        }
        Map<String, ?> offer =
                Map.of("email", address(name), "name", name, "weight", "" + weight, "locale", "en");
        invitations.put(name, owner().post(spacePath("/invitations"), offer).orFail().text("id"));
    }

    private String token(Name name, String words) {
        Optional<Letter> letter =
                Patience.until(
                        () ->
                                mailsTo(name).stream()
                                        .filter(one -> one.text().contains(words))
                                        .findFirst(),
                        Optional::isPresent,
                        "a mail with a link is missing");
        String link = letter.orElseThrow().links().getFirst();
        return link.substring(link.lastIndexOf('/') + 1);
    }

    private String handle(Name name) {
        return slug + "-" + name.name().toLowerCase(Locale.ROOT);
    }

    private String address(Name name) {
        return handle(name) + "@example.org";
    }
}
