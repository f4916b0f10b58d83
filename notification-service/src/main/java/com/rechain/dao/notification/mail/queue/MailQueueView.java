package com.rechain.dao.notification.mail.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The state of the mail queue. */
@Schema(name = "MailQueue")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record MailQueueView(
        @Schema(description = "How many mails are not sent yet") long waiting,
        @Schema(description = "When the oldest of them was queued") @Nullable Instant oldestAt,
        @Schema(description = "Whether the mail server is unreachable or refuses mail")
                boolean paused) {}
