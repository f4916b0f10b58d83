package com.rechain.dao.notification.routing.meeting;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Queues a security mail when the sign-in code in a member's printed letter is first used, because
 * the person who printed the letter could have used it. A link sent by mail needs no such warning:
 * only its recipient has seen it.
 */
@ApplicationScoped
public class MeetingLinkEventHandler implements EventHandler {
    private final MeetingMails mails;
    private final EventPayloads payloads;

    MeetingLinkEventHandler(MeetingMails mails, EventPayloads payloads) {
        this.mails = mails;
        this.payloads = payloads;
    }

    record LinkUseFacts(
            @Nullable UUID meetingId,
            @Nullable UUID userId,
            boolean byLetter,
            @Nullable Instant usedAt) {}

    @Override
    public Set<String> types() {
        return Set.of("meeting.link-used.v1");
    }

    @Override
    public void handle(Event event) {
        LinkUseFacts use = payloads.read(event, LinkUseFacts.class);
        if (!use.byLetter()) {
            return;
        }
        MeetingMail mail =
                new MeetingMail(
                        MeetingMailKind.CODE_USED,
                        required(use.meetingId(), "meetingId"),
                        required(use.userId(), "userId"),
                        false,
                        required(use.usedAt(), "usedAt"));
        mails.add(event.id(), mail);
    }
}
