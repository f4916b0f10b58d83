package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.check.PresentFacts;
import com.rechain.dao.notification.mail.check.PresentFactsReader;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.InviteeMails;
import com.rechain.dao.notification.mail.queue.MeetingMails;
import com.rechain.dao.notification.mail.render.MailFacts;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Composes a queued mail of any kind, if it is still true and wanted. */
@ApplicationScoped
public class MailComposer {
    private final MailFactsReader facts;
    private final PresentFactsReader present;
    private final NotificationMailComposer notifications;
    private final BallotMailComposer ballots;
    private final RequestedMailComposer requested;
    private final InviteeMailComposer invitees;
    private final MeetingMailComposer meetings;

    MailComposer(
            MailFactsReader facts,
            PresentFactsReader present,
            NotificationMailComposer notifications,
            BallotMailComposer ballots,
            RequestedMailComposer requested,
            InviteeMailComposer invitees,
            MeetingMailComposer meetings) {
        this.facts = facts;
        this.present = present;
        this.notifications = notifications;
        this.ballots = ballots;
        this.requested = requested;
        this.invitees = invitees;
        this.meetings = meetings;
    }

    /**
     * Returns the function that writes each of these mails. Facts that many of them need are read
     * once, and together. If that fails, so does writing those mails.
     */
    public Function<ClaimedMail, ComposeOutcome> writerOf(List<ClaimedMail> mails) {
        Supplier<MailFacts> news =
                BatchLookup.once(() ->
                        facts.read(
                                mails.stream().filter(ClaimedMail::isAboutNotifications).toList()));
        Supplier<PresentFacts> now =
                BatchLookup.once(() ->
                        present.read(news.get().all(), news.get().proposals(), news.get().links()));
        Function<ClaimedMail, ComposeOutcome> request = requested.writerOf(mails);
        Function<ClaimedMail, ComposeOutcome> ballot =
                ballots.writerOf(mails.stream().filter(ClaimedMail::confirmsBallot).toList());
        Function<ClaimedMail, ComposeOutcome> invitee =
                invitees.writerOf(mails.stream().filter(InviteeMails::isOne).toList());
        Function<ClaimedMail, ComposeOutcome> meeting =
                meetings.writerOf(mails.stream().filter(MeetingMails::isOne).toList());
        return mail -> {
            if (MeetingMails.isOne(mail)) {
                return meeting.apply(mail);
            }
            if (InviteeMails.isOne(mail)) {
                return invitee.apply(mail);
            }
            if (mail.isAboutNotifications()) {
                return notifications.write(mail, news.get(), now.get());
            }
            return mail.confirmsBallot() ? ballot.apply(mail) : request.apply(mail);
        };
    }
}
