package com.rechain.dao.notification.mail.unsubscribe;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.news.preference.NotificationKind;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The mails that a link unsubscribes from.
 *
 * @param readerId the account id, or the hash of the mail address if there is no account
 * @param kind the kind of news in the mail; null if it had several
 * @param language the language of the mail, and of the page
 */
public record Subscription(
        UUID readerId, boolean hasAccount, @Nullable NotificationKind kind, Language language) {
    /** The subscription of an account. */
    public Subscription(UUID accountId, @Nullable NotificationKind kind, Language language) {
        this(accountId, true, kind, language);
    }
}
