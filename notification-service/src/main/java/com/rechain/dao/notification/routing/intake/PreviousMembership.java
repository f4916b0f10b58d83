package com.rechain.dao.notification.routing.intake;

import com.rechain.dao.notification.news.feed.ChangedValue;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.background.event.EventFields;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's role and weight before a person or a proposal changed them, from {@code
 * membership.changed.v1}.
 *
 * @param changedBy null if a proposal made the change
 */
record PreviousMembership(
        @Nullable String role,
        @Nullable String weight,
        int weightDecimals,
        @Nullable UUID changedBy) {
    /** Returns a notification event for each of role and weight that has changed. */
    List<NotificationEvent> changeEvents(
            UUID eventId, UUID spaceId, String newRole, String newWeight) {
        return Stream.of(
                        about(Variant.ROLE, eventId, spaceId)
                                .withChange(EventFields.required(role, "before.role"), newRole),
                        about(Variant.WEIGHT, eventId, spaceId)
                                .withChange(
                                        amount(EventFields.required(weight, "before.weight")),
                                        amount(newWeight)))
                .filter(PreviousMembership::differs)
                .toList();
    }

    private static boolean differs(NotificationEvent news) {
        ChangedValue change = Objects.requireNonNull(news.change());
        return !change.before().equals(change.after());
    }

    private NotificationEvent about(Variant variant, UUID eventId, UUID spaceId) {
        UUID subject =
                UUID.nameUUIDFromBytes((eventId + " " + variant).getBytes(StandardCharsets.UTF_8));
        return NotificationEvent.ofSpace(NotificationKind.MEMBERSHIP_CHANGED, subject, spaceId)
                .withActor(changedBy)
                .withVariant(variant);
    }

    private String amount(String smallestUnits) {
        return new BigDecimal(smallestUnits)
                .movePointLeft(weightDecimals)
                .stripTrailingZeros()
                .toPlainString();
    }
}
