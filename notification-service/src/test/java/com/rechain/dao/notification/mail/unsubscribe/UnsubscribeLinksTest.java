package com.rechain.dao.notification.mail.unsubscribe;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.id.Ids;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnsubscribeLinksTest {
    private final Subscription subscription =
            new Subscription(Ids.next(), NotificationKind.VOTE_OPENED, Language.DE);
    private final UnsubscribeLinks links = links("one secret");

    @Test
    void aLinkSaysWhatItUnsubscribesFrom() {
        assertThat(links.url(subscription))
                .isEqualTo("https://dao.example/unsubscribe/" + links.token(subscription));
        assertThat(links.read(links.token(subscription))).contains(subscription);

        Subscription several = new Subscription(subscription.readerId(), null, Language.AR);
        assertThat(links.read(links.token(several))).contains(several);
    }

    @Test
    void aChangedLinkIsNotAccepted() {
        String token = links.token(subscription);
        char last = token.charAt(token.length() - 1);
        String changed = token.substring(0, token.length() - 1) + (last == 'A' ? 'Q' : 'A');

        assertThat(links.read(changed)).isEmpty();
        assertThat(links.read(token.substring(4))).isEmpty();
        assertThat(links.read("")).isEmpty();
        assertThat(links.read("not base64!")).isEmpty();
    }

    @Test
    void aLinkOfAnotherPlatformIsNotAccepted() {
        assertThat(links("another secret").read(links.token(subscription))).isEmpty();
    }

    private static UnsubscribeLinks links(String secret) {
        return new UnsubscribeLinks(
                "https://dao.example/", Optional.empty(), () -> Optional.of(secret));
    }
}
