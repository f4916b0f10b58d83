package com.rechain.dao.notification.support;

import static com.rechain.dao.notification.support.EventSender.USERS;
import static com.rechain.dao.notification.support.Events.inHours;
import static com.rechain.dao.notification.support.Events.now;

import java.time.Instant;
import java.util.UUID;

/** Sends the events of accounts, and their requests for mails. */
public final class AccountEvents {
    private final EventSender sender;

    AccountEvents(EventSender sender) {
        this.sender = sender;
    }

    /** The account was closed, so its names are placeholders. */
    public UUID accountClosed(UUID userId) {
        return sender.send(
                USERS,
                "user.updated.v1",
                userId,
                """
                {"userId":"%s","handle":"deleted-%s","displayName":"Deleted account","updatedAt":"%s"}\
                """
                        .formatted(userId, userId.toString().substring(24), now()));
    }

    /** A mail with a link, or without one if {@code linkId} is null. */
    public void mailRequested(String kind, UUID linkId, String address, String locale) {
        mailRequested(kind, linkId, address, locale, now());
    }

    /** The same at {@code at}. */
    public void mailRequested(String kind, UUID linkId, String address, String locale, Instant at) {
        String link = linkId == null ? "null" : "\"" + linkId + "\"";
        sender.sendFrom(
                at,
                USERS,
                "mail.requested.v1",
                UUID.randomUUID(),
                """
                {"mailId":"%s","linkId":%s,"kind":"%s","address":"%s","accountId":null,"locale":"%s",\
                "values":{"displayName":"Ada <b>"},"requestedAt":"%s","expiresAt":"%s"}\
                """
                        .formatted(UUID.randomUUID(), link, kind, address, locale, at, inHours(1)));
    }
}
