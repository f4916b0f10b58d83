package com.rechain.dao.user.identity.link;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.extension.AccountMergeStep;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.mail.MailRequested;
import com.rechain.dao.user.identity.mail.Mails;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates, opens, uses and revokes the links in mails. Each link can be used once. */
@ApplicationScoped
public class MailLinks implements AccountClosingStep, AccountMergeStep {
    private final LinkRows rows;
    private final LinkTokens tokens;
    private final Mails mails;
    private final Clock clock;

    MailLinks(LinkRows rows, LinkTokens tokens, Mails mails, Clock clock) {
        this.rows = rows;
        this.tokens = tokens;
        this.mails = mails;
        this.clock = clock;
    }

    /** Creates a link and requests its mail to {@code address}, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void create(LinkKind kind, AccountView account, String address, Duration validFor) {
        MailLink link = link(kind, account.id(), address, null, validFor);
        rows.insert(link, null);
        requestMail(link, mails.locale(account.id()), account.mailValues());
    }

    /** Creates a link for inclusion in another mail, in the current transaction. Sends nothing. */
    @Transactional(TxType.MANDATORY)
    public MailLink createForOtherMail(
            LinkKind kind, UUID accountId, String address, UUID subjectId, Duration validFor) {
        MailLink link = link(kind, accountId, address, subjectId, validFor);
        rows.insert(link, null);
        return link;
    }

    /**
     * Creates a link that is tied to an email address instead of an account, and requests its mail,
     * in the current transaction.
     *
     * @param locale the language of the mail, as a BCP 47 tag; null if it is not known
     */
    @Transactional(TxType.MANDATORY)
    public void createForAddress(
            LinkKind kind,
            String address,
            UUID subjectId,
            Duration validFor,
            @Nullable String locale,
            Map<String, String> values) {
        MailLink link = link(kind, null, address, subjectId, validFor);
        rows.insert(link, null);
        requestMail(link, locale, values);
    }

    /** Requests another mail with the same link, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void mailAgain(UUID linkId, @Nullable String locale, Map<String, String> values) {
        rows.find(linkId).ifPresent(stored -> requestMail(stored.link(), locale, values));
    }

    /**
     * Does the same work as {@link #create} for an email address that must get no mail, so that the
     * response time does not reveal whether it has an account. The link is stored as revoked, so
     * notification-service does not send it.
     */
    @Transactional(TxType.MANDATORY)
    public void createRevoked(LinkKind kind, String address, Duration validFor) {
        MailLink link = link(kind, null, address, null, validFor);
        rows.insert(link, link.createdAt());
        requestMail(link, mails.locale(null), Map.of("handle", "", "displayName", ""));
    }

    /** The link with this token, if it can still be used. Changes nothing. */
    public Optional<MailLink> open(String token) {
        return findInState(token, LinkState.OPEN);
    }

    /**
     * The account's newest sign-in link, if it is open and has this code. Older codes are rejected,
     * so that requesting many mails does not make guessing easier.
     */
    public Optional<MailLink> openByCode(UUID accountId, String code) {
        Instant now = clock.instant();
        return rows.newest(accountId, LinkKind.SIGN_IN)
                .filter(stored -> stored.stateAt(now) == LinkState.OPEN)
                .map(StoredLink::link)
                .filter(link -> tokens.isCode(link.id(), code));
    }

    /** The purpose of the link with this token, in any state. */
    public Optional<LinkKind> kind(String token) {
        return find(token).map(stored -> stored.link().kind());
    }

    /** The link with this token, if it was used. */
    public Optional<MailLink> findUsed(String token) {
        return findInState(token, LinkState.USED);
    }

    /** The state of the link with this token; empty if there is none. */
    public Optional<LinkState> state(String token) {
        return find(token).map(stored -> stored.stateAt(clock.instant()));
    }

    /**
     * Marks the link as used, in the current transaction. Returns false if it is already used,
     * expired or revoked.
     */
    @Transactional(TxType.MANDATORY)
    public boolean use(MailLink link) {
        return rows.markUsed(link.id(), clock.instant());
    }

    /** Revokes the account's open links of these kinds. */
    @Transactional(TxType.MANDATORY)
    public void revoke(UUID accountId, Set<LinkKind> kinds) {
        rows.revoke(accountId, kinds, clock.instant());
    }

    @Transactional(TxType.MANDATORY)
    public void revokeSignInAndBallotLinks(UUID accountId) {
        rows.revoke(accountId, List.of(LinkKind.SIGN_IN, LinkKind.BALLOT), clock.instant());
    }

    /** Revokes the account's ballot links in one space. */
    @Transactional(TxType.MANDATORY)
    public void revokeBallotLinks(UUID spaceId, UUID accountId) {
        rows.revokeBySubject(spaceId, accountId, LinkKind.BALLOT, clock.instant());
    }

    /** Revokes the account's open links of the same kind that are newer than {@code link}. */
    @Transactional(TxType.MANDATORY)
    public void revokeNewer(UUID accountId, MailLink link) {
        rows.revokeNewer(accountId, link, clock.instant());
    }

    /**
     * Revokes all open links about these subjects, such as invitations. There must be at least one.
     */
    @Transactional(TxType.MANDATORY)
    public void revokeBySubject(List<UUID> subjectIds) {
        rows.revokeBySubject(subjectIds, clock.instant());
    }

    @Override
    public void close(UUID accountId) {
        rows.revokeAndEraseAddresses(accountId, clock.instant());
    }

    @Override
    public void transfer(UUID from, UUID to) {
        rows.transfer(from, to);
    }

    private Optional<MailLink> findInState(String token, LinkState state) {
        Instant now = clock.instant();
        return find(token).filter(stored -> stored.stateAt(now) == state).map(StoredLink::link);
    }

    private Optional<StoredLink> find(String token) {
        return tokens.read(token).flatMap(rows::find);
    }

    private void requestMail(MailLink link, @Nullable String locale, Map<String, String> values) {
        mails.request(
                new MailRequested(
                        Ids.next(),
                        link.id(),
                        link.kind().name(),
                        link.address(),
                        link.accountId(),
                        locale,
                        values,
                        clock.instant(),
                        link.expiresAt()));
    }

    private MailLink link(
            LinkKind kind,
            @Nullable UUID accountId,
            String address,
            @Nullable UUID subjectId,
            Duration validFor) {
        Instant now = clock.instant();
        return new MailLink(
                Ids.next(), kind, accountId, address, subjectId, now, now.plus(validFor));
    }
}
