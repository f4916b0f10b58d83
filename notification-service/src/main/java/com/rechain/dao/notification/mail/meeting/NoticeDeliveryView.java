package com.rechain.dao.notification.mail.meeting;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The delivery of a meeting's invitation: how many people it reached by mail, and who not. */
@Schema(name = "NoticeDelivery")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record NoticeDeliveryView(
        @Schema(description = "Whether the notice is queued for the whole register.")
                boolean complete,
        @Schema(description = "The members and invitees at the time of the notice.") int recipients,
        @Schema(description = "The mails that the SMTP server has accepted.") int sent,
        @Schema(description = "The mails that wait for their turn.") int waiting,
        @Schema(nullable = true) @Nullable Instant lastSentAt,
        @Schema(
                        description =
                                "The first 5,000 people whose mail is not sent, or not yet. Empty but for officers and admins.")
                List<Unreached> unreached) {

    public static final int MAX_UNREACHED = 5_000;

    public NoticeDeliveryView withUnreached(List<Unreached> people) {
        return new NoticeDeliveryView(complete, recipients, sent, waiting, lastSentAt, people);
    }

    /** A person whom the notice has not reached by mail. */
    @Schema(name = "UnreachedRecipient")
    public record Unreached(
            @Schema(description = "An account, or the invitation of an invitee.") UUID id,
            NoticeState state) {}
}
