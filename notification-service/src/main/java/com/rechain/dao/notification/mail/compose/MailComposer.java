package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.check.ValidityFacts;
import com.rechain.dao.notification.mail.check.ValidityFactsReader;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.MailFacts;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Composes a queued mail of any kind, unless it is outdated or no longer wanted. */
@ApplicationScoped
public class MailComposer {
    private final MailFactsReader facts;
    private final ValidityFactsReader present;
    private final NotificationMailComposer notifications;
    private final RequestedMailComposer requested;
    private final List<BatchComposer> composers;

    MailComposer(
            MailFactsReader facts,
            ValidityFactsReader present,
            NotificationMailComposer notifications,
            RequestedMailComposer requested,
            @All List<BatchComposer> composers) {
        this.facts = facts;
        this.present = present;
        this.notifications = notifications;
        this.requested = requested;
        this.composers = composers;
    }

    /**
     * Returns the function that composes each of these mails. Shared facts are loaded once for the
     * batch. If loading fails, the function throws for the mails that need those facts.
     */
    public Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> mails) {
        Supplier<MailFacts> mailFacts =
                BatchLookup.once(() ->
                        facts.read(
                                mails.stream().filter(ClaimedMail::isAboutNotifications).toList()));
        Supplier<ValidityFacts> presentFacts =
                BatchLookup.once(() ->
                        present.read(
                                mailFacts.get().all(),
                                mailFacts.get().proposals(),
                                mailFacts.get().links()));
        Function<ClaimedMail, ComposeOutcome> request = requested.composerFor(mails);
        Map<String, Function<ClaimedMail, ComposeOutcome>> writers = new HashMap<>();
        for (BatchComposer composer : composers) {
            String kind = composer.mailKind();
            writers.put(
                    kind,
                    composer.composerFor(
                            mails.stream().filter(mail -> mail.kind().equals(kind)).toList()));
        }
        return mail ->
                mail.isAboutNotifications()
                        ? notifications.write(mail, mailFacts.get(), presentFacts.get())
                        : writers.getOrDefault(mail.kind(), request).apply(mail);
    }
}
