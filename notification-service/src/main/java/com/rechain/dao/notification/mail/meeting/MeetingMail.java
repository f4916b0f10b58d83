package com.rechain.dao.notification.mail.meeting;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A queued mail about a meeting. Its mail address, link and text are looked up at send time.
 *
 * @param recipientId an account id, or an invitation id if {@code invited} is true
 * @param at when it was queued; for LINK_USED and CODE_USED, when that use happened
 * @param otherId the proxy holder or giver whom the mail names; null unless it is about a proxy
 */
public record MeetingMail(
        MeetingMailKind kind,
        UUID meetingId,
        UUID recipientId,
        boolean invited,
        Instant at,
        @Nullable UUID otherId) {

    public MeetingMail(
            MeetingMailKind kind, UUID meetingId, UUID recipientId, boolean invited, Instant at) {
        this(kind, meetingId, recipientId, invited, at, null);
    }

    /** Parses the map that {@link #values} returns. */
    public static MeetingMail of(Map<String, String> values) {
        UnaryOperator<String> value = name -> Objects.requireNonNull(values.get(name), name);
        return new MeetingMail(
                MeetingMailKind.valueOf(value.apply("kind")),
                UUID.fromString(value.apply("meetingId")),
                UUID.fromString(value.apply("recipientId")),
                Boolean.parseBoolean(value.apply("invited")),
                Instant.parse(value.apply("at")),
                Optional.ofNullable(values.get("otherId")).map(UUID::fromString).orElse(null));
    }

    public Map<String, String> values() {
        Map<String, String> values =
                new HashMap<>(
                        Map.of(
                                "kind",
                                kind.name(),
                                "meetingId",
                                meetingId.toString(),
                                "recipientId",
                                recipientId.toString(),
                                "invited",
                                Boolean.toString(invited),
                                "at",
                                at.toString()));
        if (otherId != null) {
            values.put("otherId", otherId.toString());
        }
        return values;
    }
}
