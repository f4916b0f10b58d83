package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.identity.contact.Contacts;
import com.rechain.dao.user.identity.link.InvitationResender;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates and mails the links for accepting invitations, and tracks the daily mail limit. */
@ApplicationScoped
public class InvitationMails implements InvitationResender {
    /** The maximum number of invitation mails per space in 24 hours. */
    public static final int MAX_PER_DAY = 10_000;

    private static final String SENT =
            """
            SELECT COUNT(*) FROM invitation i JOIN mail_link l ON l.subject_id = i.id
            WHERE i.space_id = ? AND i.sent_at > ? AND l.created_at > ?\
            """;
    // The inviter may be a proposal, and then has no account row or name.
    private static final String FACTS =
            """
            SELECT s.name, inviter.display_name, inviter.wallet_address, reader.locale AS reader_locale, inviter.locale AS inviter_locale,
                reader.time_zone AS reader_zone, inviter.time_zone AS inviter_zone,
                (SELECT JSON_VALUE(content, '$.voting.timeZone') FROM space_settings
                    WHERE space_id = s.id ORDER BY version DESC LIMIT 1) AS space_zone
            FROM space s LEFT JOIN account inviter ON inviter.id = ?
            LEFT JOIN account reader ON reader.email_key = ? AND reader.email_verified_at IS NOT NULL
            WHERE s.id = ?\
            """;

    private static final String NEWEST =
            """
            SELECT i.*, l.id AS link_id FROM invitation i JOIN mail_link l ON l.subject_id = i.id
            WHERE i.mailbox = ? AND i.state = 'PENDING' AND i.expires_at > ?
                AND l.used_at IS NULL AND l.revoked_at IS NULL
                AND NOT EXISTS (SELECT 1 FROM account WHERE email_key = ? AND email_verified_at IS NOT NULL)
            ORDER BY i.sent_at DESC LIMIT 1\
            """;

    private static final String RESERVING_INVITATION =
            "SELECT i.* FROM invitation i WHERE i.mailbox = ? AND %s AND NOT EXISTS (SELECT 1 FROM account WHERE email_key = ? AND email_verified_at IS NOT NULL) ORDER BY i.sent_at DESC LIMIT 1"
                    .formatted(ReservedMemberships.RESERVES_MEMBERSHIP);

    /** The lifetime of a link that is requested to claim a reserved membership. */
    private static final Duration REQUESTED_LINK_LIFETIME = Duration.ofDays(7);

    private final MailLinks links;
    private final Contacts contacts;
    private final InvitationMailStates states;
    private final Primary primary;
    private final Clock clock;

    InvitationMails(
            MailLinks links,
            Contacts contacts,
            InvitationMailStates states,
            Primary primary,
            Clock clock) {
        this.links = links;
        this.contacts = contacts;
        this.states = states;
        this.primary = primary;
        this.clock = clock;
    }

    /** Whether {@code more} mails can go out for a space today. */
    @Transactional(TxType.MANDATORY)
    public boolean isWithinDailyLimit(UUID spaceId, int more) {
        return remainingToday(spaceId) >= more;
    }

    /** How many more mails can go out for a space today. */
    @Transactional(TxType.MANDATORY)
    public int remainingToday(UUID spaceId) {
        Instant yesterday = clock.instant().minus(Duration.ofDays(1));
        int sent =
                Sql.of(SENT, spaceId, yesterday, yesterday)
                        .first(primary, row -> row.getInt(1))
                        .orElse(0);
        return Math.max(0, MAX_PER_DAY - sent);
    }

    /**
     * Creates the accept link for the mail to an invited account.
     *
     * @return the link's id; empty if the account has no confirmed email address
     */
    Optional<UUID> createLink(Invitation invitation, UUID accountId) {
        Optional<String> confirmed = contacts.address(accountId);
        if (confirmed.isEmpty()) {
            states.markNoAddress(invitation);
        }
        return confirmed
                .map(address ->
                        links.createForOtherMail(
                                LinkKind.ACCEPT_INVITATION,
                                accountId,
                                address,
                                invitation.id(),
                                timeLeft(invitation)))
                .map(MailLink::id);
    }

    /** Mails a link to a person who was invited by email address. */
    void send(Invitation invitation, String address) {
        InvitationMailContent facts = facts(invitation, address);
        mailNewLink(invitation, address, timeLeft(invitation), facts);
    }

    @Override
    public void resendTo(EmailAddress address) {
        Sql.of(NEWEST, address.mailbox(), clock.instant(), address.key())
                .first(
                        primary,
                        row ->
                                Map.entry(
                                        Columns.id(row, "link_id"), InvitationRows.invitation(row)))
                .ifPresentOrElse(
                        found -> {
                            InvitationMailContent facts =
                                    factsForRequestedMail(found.getValue(), address);
                            links.mailAgain(
                                    found.getKey(), facts.locale(), facts.templateVariables());
                        },
                        () -> offerReservedMembership(address));
    }

    /** Mails a new link, because a membership stays reserved after its invitation expires. */
    private void offerReservedMembership(EmailAddress address) {
        Sql keeping = Sql.of(RESERVING_INVITATION, address.mailbox(), address.key());
        Invitation invitation = keeping.first(primary, InvitationRows::invitation).orElse(null);
        if (invitation != null) {
            InvitationMailContent facts = factsForRequestedMail(invitation, address);
            String to = ((Invitee.Address) invitation.invitee()).text();
            mailNewLink(invitation, to, REQUESTED_LINK_LIFETIME, facts);
        }
    }

    private void mailNewLink(
            Invitation invitation, String to, Duration lifetime, InvitationMailContent facts) {
        links.createForAddress(
                LinkKind.ACCEPT_INVITATION,
                to,
                invitation.id(),
                lifetime,
                facts.locale(),
                facts.templateVariables());
    }

    private InvitationMailContent factsForRequestedMail(
            Invitation invitation, EmailAddress address) {
        InvitationMailContent facts = facts(invitation, address.text());
        Map<String, String> words = new HashMap<>(facts.templateVariables());
        // A mail that the recipient requested is sent even if they have unsubscribed.
        words.put("requestedByReader", "true");
        return new InvitationMailContent(facts.locale(), words);
    }

    private Duration timeLeft(Invitation invitation) {
        return Duration.between(clock.instant(), invitation.expiresAt());
    }

    /** The language of a mail, and the variables for its template. */
    private record InvitationMailContent(
            @Nullable String locale, Map<String, String> templateVariables) {}

    private InvitationMailContent facts(Invitation invitation, String address) {
        String key = EmailAddress.parse(address).map(EmailAddress::key).orElse(address);
        return Sql.of(FACTS, invitation.invitedBy(), key, invitation.spaceId())
                .first(primary, row -> facts(row, invitation.offer()))
                .orElseGet(() -> new InvitationMailContent(null, Map.of()));
    }

    /** For language and time zone, prefers the recipient's settings and uses the inviter's last. */
    private static InvitationMailContent facts(ResultSet row, InvitationOffer offer)
            throws SQLException {
        Map<String, String> words = new HashMap<>();
        words.put("space", row.getString("name"));
        putIfKnown(words, "message", offer.message().isEmpty() ? null : offer.message());
        putIfKnown(words, "displayName", offer.name());
        putIfKnown(words, "invitedBy", WalletView.label(row, "display_name"));
        putIfKnown(
                words,
                "timeZone",
                first(
                        row.getString("reader_zone"),
                        row.getString("space_zone"),
                        row.getString("inviter_zone")));
        return new InvitationMailContent(
                first(
                        row.getString("reader_locale"),
                        offer.locale(),
                        row.getString("inviter_locale")),
                words);
    }

    private static @Nullable String first(@Nullable String... values) {
        return Arrays.stream(values).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static void putIfKnown(Map<String, String> words, String name, @Nullable String value) {
        if (value != null) {
            words.put(name, value);
        }
    }
}
