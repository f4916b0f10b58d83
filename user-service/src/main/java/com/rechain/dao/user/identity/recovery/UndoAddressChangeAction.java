package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.address.EmailOwnershipLinks;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkAction;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.notice.LinkPagePlaceholders;
import com.rechain.dao.user.identity.oidc.identity.LinkedIdentities;
import com.rechain.dao.user.identity.programtoken.ProgramTokens;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.identity.session.EndReason;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Restores an account's previous email address when its user clicks the undo link. The person who
 * changed the address knew the password, so the password is removed, all sessions end, and the
 * restored address gets a reset link.
 */
@ApplicationScoped
public class UndoAddressChangeAction implements LinkAction {
    // Second factors added this long before the change, or later, may be an attacker's.
    private static final Duration SUSPECT_BEFORE = Duration.ofDays(7);

    private final EmailOwnershipLinks addressLinks;
    private final AccountService accounts;
    private final EmailOwnership addresses;
    private final CredentialService credentials;
    private final LinkedIdentities identities;
    private final SessionService sessions;
    private final ProgramTokens programTokens;
    private final FactorChanges factors;
    private final PasswordResets resets;
    private final MailLinks links;
    private final LinkPagePlaceholders words;
    private final SecurityLog log;

    UndoAddressChangeAction(
            EmailOwnershipLinks addressLinks,
            AccountService accounts,
            EmailOwnership addresses,
            CredentialService credentials,
            LinkedIdentities identities,
            SessionService sessions,
            ProgramTokens programTokens,
            FactorChanges factors,
            PasswordResets resets,
            MailLinks links,
            LinkPagePlaceholders words,
            SecurityLog log) {
        this.addressLinks = addressLinks;
        this.accounts = accounts;
        this.addresses = addresses;
        this.credentials = credentials;
        this.identities = identities;
        this.sessions = sessions;
        this.programTokens = programTokens;
        this.factors = factors;
        this.resets = resets;
        this.links = links;
        this.words = words;
        this.log = log;
    }

    @Override
    public LinkKind kind() {
        return LinkKind.UNDO_ADDRESS_CHANGE;
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return words.of(link);
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        LinkOutcome outcome =
                addressLinks.use(
                        link, _ -> true, (account, address) -> undo(link, account.id(), address));
        if (outcome instanceof Done) {
            log.addressChangeUndone(Objects.requireNonNull(link.accountId()));
        }
        return outcome;
    }

    private void undo(MailLink link, UUID id, EmailAddress address) {
        links.revoke(id, Set.of(LinkKind.RESET_PASSWORD, LinkKind.CHANGE_ADDRESS));
        // Revoke the undo links of later changes, which the owner did not make either. Earlier undo
        // links stay open, so an attacker who undoes their own change cannot block the owner.
        links.revokeNewer(id, link);
        addresses.assign(id, address);
        credentials.removePassword(id);
        identities.removeAdded(id);
        sessions.endAll(id, null, EndReason.REVOKED_BY_HOLDER);
        programTokens.revokeAll(id);
        factors.removeSince(id, link.createdAt().minus(SUSPECT_BEFORE));
        AccountView restored = accounts.findActive(id).orElseThrow();
        resets.request(restored);
    }
}
