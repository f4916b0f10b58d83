package com.rechain.dao.notification.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.queue.MailQueue;
import com.rechain.dao.notification.mail.queue.MailRequest;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A warning about an account never says that it can be ignored, and leads to the next step. */
@QuarkusTest
class SecurityNoticeIT {
    private static final Map<String, String> PAGES =
            Map.ofEntries(
                    Map.entry("PASSWORD_CHANGED", "/forgot-password"),
                    Map.entry("SIGN_IN_FROM_NEW_DEVICE", "/forgot-password"),
                    Map.entry("IDENTITY_ADDED", "/forgot-password"),
                    Map.entry("IDENTITY_REMOVED", "/forgot-password"),
                    Map.entry("PROGRAM_TOKEN_CREATED", "/forgot-password"),
                    Map.entry("SECOND_FACTOR_REMOVED", "/forgot-password"),
                    Map.entry("RECOVERY_CODES_REPLACED", "/forgot-password"),
                    Map.entry("RECOVERY_CODE_USED", "/forgot-password"),
                    Map.entry("WRONG_CODES", "/forgot-password"),
                    Map.entry("ADDRESS_CHANGED", "/me/settings/sign-in"),
                    Map.entry("PASSKEY_ADDED", "/me/settings/sign-in"),
                    Map.entry("AUTHENTICATOR_APP_ADDED", "/me/settings/sign-in"),
                    Map.entry("ACCOUNT_SUSPENDED", "/"),
                    Map.entry("ACCOUNT_RESTORED", "/spaces"));

    FakeUserService users;
    @Inject MailQueue queue;
    @Inject MockMailbox mailbox;
    @Inject Phrases phrases;

    @ParameterizedTest
    @EnumSource
    void everyNoticeHasAButtonAndTheFooterOfASecurityNotice(Language language) {
        Map<String, String> addresses = new HashMap<>();
        PAGES.keySet().forEach(kind -> addresses.put(kind, request(kind, null, language)));

        PAGES.forEach((kind, page) ->
                assertThat(text(addresses.get(kind)))
                        .as(kind)
                        .contains(
                                ":\nhttps://dao.example" + page + "\n",
                                phrases.text(language, "footer.security"))
                        .doesNotContain(phrases.text(language, "mail.ignore")));
    }

    @ParameterizedTest
    @EnumSource
    void theWarningToTheOldAddressCannotBeIgnoredButARequestToConfirmCan(Language language) {
        UUID link = UUID.randomUUID();
        users.links().link(link, "OPEN");
        String ignore = phrases.text(language, "mail.ignore");

        String warned = request("UNDO_ADDRESS_CHANGE", link, language);
        String asked = request("CONFIRM_ADDRESS", link, language);

        assertThat(text(warned)).contains("/links/token-" + link).doesNotContain(ignore);
        assertThat(text(asked)).contains(ignore);
    }

    @Test
    void aWalletIsNotAskedForANewPassword() {
        UUID wallet = UUID.fromString("5f1c0000-0000-8000-8000-000000000001");

        assertThat(text(request("SIGN_IN_FROM_NEW_DEVICE", wallet, null, Language.EN)))
                .contains("/me/settings/devices\n")
                .doesNotContain("password");
    }

    private String request(String kind, UUID linkId, Language language) {
        return request(kind, null, linkId, language);
    }

    /** Returns the address that the mail goes to. */
    private String request(String kind, UUID accountId, UUID linkId, Language language) {
        UUID id = UUID.randomUUID();
        MailRequest mail =
                new MailRequest(
                        id,
                        kind,
                        accountId,
                        id + "@people.example",
                        language.code(),
                        linkId,
                        Map.of("left", "9"),
                        null);
        QuarkusTransaction.requiringNew().run(() -> queue.request(mail));
        return mail.address();
    }

    private String text(String address) {
        return new SentMails(mailbox).await(address, "").getText();
    }
}
