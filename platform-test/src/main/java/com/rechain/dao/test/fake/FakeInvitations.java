package com.rechain.dao.test.fake;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The personal invitations of a {@link FakeSpace}. */
public final class FakeInvitations {
    private final FakeSpace space;
    private final List<String> invitees = new CopyOnWriteArrayList<>();
    private final Map<UUID, String> contacts = new ConcurrentHashMap<>();
    private final Map<UUID, Long> weights = new ConcurrentHashMap<>();
    private final Map<UUID, UUID> acceptedBy = new ConcurrentHashMap<>();
    private final Map<UUID, Instant> acceptedAt = new ConcurrentHashMap<>();
    private final Map<UUID, Instant> joinedAt = new ConcurrentHashMap<>();
    private final Set<UUID> readdressed = ConcurrentHashMap.newKeySet();

    FakeInvitations(FakeSpace space) {
        this.space = space;
    }

    /** Invites a person, and returns the id of the invitation. */
    public UUID invite(long weight) {
        return invite(weight, 1).getFirst();
    }

    /** Invites one person several times, for example by handle and by mail address. */
    public List<UUID> invite(long weight, int times) {
        List<UUID> ids = Stream.generate(UUID::randomUUID).limit(times).toList();
        ids.forEach(id -> weights.put(id, weight));
        invitees.add(
                "{\"invitationIds\":[%s],\"weight\":\"%d\"}"
                        .formatted(
                                ids.stream()
                                        .map("\"%s\""::formatted)
                                        .collect(Collectors.joining(",")),
                                weight));
        return ids;
    }

    /** Marks an invitation as having a corrected mail address. */
    public void readdress(UUID invitationId) {
        readdressed.add(invitationId);
    }

    /** Makes an account accept an invitation now. An existing member keeps role and weight. */
    public void accept(UUID invitationId, UUID userId) {
        accept(invitationId, userId, Instant.now());
    }

    /** Accepts an invitation, and reports {@code at} as the time of acceptance. */
    public void accept(UUID invitationId, UUID userId, Instant at) {
        acceptedAt.put(invitationId, at);
        acceptedBy.put(invitationId, userId);
        contacts.put(
                invitationId,
                "{\"invitationId\":\"%s\",\"memberId\":\"%s\"}".formatted(invitationId, userId));
        if (space.member(userId).isEmpty()) {
            Instant now = Instant.now();
            space.add(userId, "MEMBER", BigInteger.ZERO);
            space.setWeight(
                    userId, now, BigInteger.valueOf(weights.getOrDefault(invitationId, 1L)));
            joinedAt.put(userId, now);
        }
    }

    /** Gives an invitee a name, a link and a mail address. Returns the address. */
    public String addContact(UUID invitationId, String name, UUID linkId) {
        String address = invitationId + "@invited.example";
        contacts.put(
                invitationId,
                """
                {"invitationId":"%1$s","name":"%2$s","email":"%3$s","linkId":"%4$s",\
                "reader":{"id":"%1$s","displayName":"%2$s","address":"%3$s"}}\
                """
                        .formatted(invitationId, name, address, linkId));
        return address;
    }

    /** The JSON response of the route whose last path segment is {@code route}. */
    String answer(String route) {
        return switch (route) {
            case "contacts" -> "[" + String.join(",", contacts.values()) + "]";
            case "acceptances" -> acceptances();
            default -> "[" + String.join(",", invitees) + "]";
        };
    }

    /** The invitations that are not accepted, as entries of the register. */
    Stream<FakeSpace.Entry> open() {
        return weights.entrySet().stream()
                .filter(one -> !acceptedBy.containsKey(one.getKey()))
                .map(one ->
                        new FakeSpace.Entry(
                                one.getKey().toString(),
                                "An invitee",
                                one.getValue().toString(),
                                true,
                                false,
                                true));
    }

    private String acceptances() {
        return acceptedBy.entrySet().stream()
                .filter(accepted -> space.member(accepted.getValue()).isPresent())
                .map(accepted ->
                        "{%s,\"userId\":\"%s\",\"acceptedAt\":\"%s\"}"
                                .formatted(
                                        fields(accepted.getKey()),
                                        accepted.getValue(),
                                        acceptedAt.get(accepted.getKey())))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private String fields(UUID invitationId) {
        return "\"invitationId\":\"%s\",\"readdressed\":%b"
                .formatted(invitationId, readdressed.contains(invitationId));
    }

    /** The rows of this space in the list of an account's memberships. */
    Stream<String> memberships(UUID userId) {
        if (space.member(userId).isEmpty()) {
            return Stream.empty();
        }
        List<String> accepted =
                acceptedBy.entrySet().stream()
                        .filter(one -> one.getValue().equals(userId))
                        .map(one -> fields(one.getKey()))
                        .toList();
        return (accepted.isEmpty() ? Stream.of("\"invitationId\":null") : accepted.stream())
                .map(invitation ->
                        "{\"spaceId\":\"%s\",\"joinedAt\":\"%s\",%s}"
                                .formatted(
                                        space.id(),
                                        joinedAt.getOrDefault(userId, Instant.EPOCH),
                                        invitation));
    }
}
