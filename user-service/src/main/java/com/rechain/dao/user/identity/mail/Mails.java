package com.rechain.dao.user.identity.mail;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.contact.Contacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Requests mails through the outbox. After the current transaction commits, notification-service
 * renders them in the account's language and sends them.
 */
@ApplicationScoped
public class Mails {
    // The id to look up if there is no account, so that the work is the same.
    private static final UUID NO_ACCOUNT = new UUID(0, 0);

    private final Outbox outbox;
    private final Contacts contacts;
    private final Clock clock;

    Mails(Outbox outbox, Contacts contacts, Clock clock) {
        this.outbox = outbox;
        this.contacts = contacts;
        this.clock = clock;
    }

    /** Requests a mail without a link, with the {@link AccountView#mailValues} and {@code more}. */
    @Transactional(TxType.MANDATORY)
    public void requestNotice(
            MailNotice notice, AccountView account, String address, Map<String, String> more) {
        Map<String, String> values = new HashMap<>(account.mailValues());
        values.putAll(more);
        request(notice, address, account.id(), values);
    }

    /**
     * Requests a mail without a link.
     *
     * @param values the template values, such as {@code handle}
     */
    @Transactional(TxType.MANDATORY)
    public void request(
            MailNotice notice, String address, UUID accountId, Map<String, String> values) {
        request(
                new MailRequested(
                        Ids.next(),
                        null,
                        notice.name(),
                        address,
                        accountId,
                        locale(accountId),
                        values,
                        clock.instant(),
                        null));
    }

    /** Requests a mail that the caller has described, such as one with a link. */
    @Transactional(TxType.MANDATORY)
    public void request(MailRequested mail) {
        outbox.append(
                MailRequested.TYPE, Objects.requireNonNullElse(mail.linkId(), mail.mailId()), mail);
    }

    /** The account's language; null if unknown. Queries even without an id, to hide that case. */
    public @Nullable String locale(@Nullable UUID accountId) {
        return contacts.locale(accountId == null ? NO_ACCOUNT : accountId).orElse(null);
    }
}
