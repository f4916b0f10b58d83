package com.rechain.dao.user.identity.login.cookie;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.session.SessionConfig;
import com.rechain.dao.user.identity.token.TokenConfig;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.StrictCookie;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notifies users by mail when their account signs in from a new device. The device keeps a cookie
 * with one mark per account. A mark is an HMAC of the account id, so it needs no storage and cannot
 * be forged.
 */
@Singleton
public class KnownDevices {
    private static final String COOKIE = "dao_device";
    private static final String PATH = "/api/v1/auth/login";
    private static final String PURPOSE = "known devices ";
    private static final int MARK_BYTES = 16;
    // Above this many accounts on a device, the least recently used mark is dropped.
    private static final int MAX_MARKS = 8;
    // Browsers keep no cookie for longer than 400 days.
    private static final Duration COOKIE_MAX_AGE = Duration.ofDays(400);
    // Accounts younger than this get no new-device mail.
    private static final Duration NEW_ACCOUNT_AGE = Duration.ofHours(1);

    private final HmacSha256 marks;
    private final Mails mails;
    private final boolean secure;
    private final Clock clock;

    KnownDevices(TokenConfig tokens, SessionConfig sessions, Mails mails, Clock clock) {
        marks = HmacSha256.withKey(PURPOSE + tokens.keyEncryptionKey());
        secure = sessions.secureCookie();
        this.mails = mails;
        this.clock = clock;
    }

    /**
     * Returns the cookie that marks the device as known. If the device was unknown, also mails the
     * user, provided that their email address is confirmed.
     */
    NewCookie recordSignIn(AccountView account, Client client, HttpHeaders headers) {
        return recordSignIn(account, client, headers, PATH);
    }

    /**
     * Records a sign-in whose method has its own cookie path, and so its own marks.
     *
     * @param path the path of the sign-in, to which the browser sends the cookie
     */
    public NewCookie recordSignIn(
            AccountView account, Client client, HttpHeaders headers, String path) {
        StrictCookie cookie = new StrictCookie(COOKIE, path, secure);
        List<String> known = parse(cookie.read(headers));
        String mark = mark(account.id());
        Instant now = clock.instant();
        boolean isNewAccount = now.isBefore(account.createdAt().plus(NEW_ACCOUNT_AGE));
        if (!known.contains(mark) && !isNewAccount && account.noticeAddress().isPresent()) {
            QuarkusTransaction.requiringNew().run(() -> sendNotice(account, client, now));
        }
        return cookie.set(
                Stream.concat(Stream.of(mark), known.stream().filter(other -> !other.equals(mark)))
                        .limit(MAX_MARKS)
                        .collect(Collectors.joining(".")),
                COOKIE_MAX_AGE);
    }

    private void sendNotice(AccountView account, Client client, Instant now) {
        Map<String, String> values =
                Map.of(
                        "handle", account.handle(),
                        "displayName", account.displayName(),
                        "userAgent", client.userAgent(),
                        "clientAddress", client.address(),
                        "signedInAt", now.toString());
        mails.request(
                MailNotice.SIGN_IN_FROM_NEW_DEVICE,
                account.noticeAddress().orElseThrow(),
                account.id(),
                values);
    }

    private static List<String> parse(String marks) {
        return Arrays.stream(marks.split("\\.", MAX_MARKS + 1))
                .filter(mark -> mark.matches("[A-Za-z0-9_-]{22}"))
                .toList();
    }

    private String mark(UUID accountId) {
        byte[] mark = Arrays.copyOf(marks.of(Ids.toBytes(accountId)), MARK_BYTES);
        return Base64Url.encode(mark);
    }
}
