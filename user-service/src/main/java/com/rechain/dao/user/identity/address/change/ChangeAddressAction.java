package com.rechain.dao.user.identity.address.change;

import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.extension.MembershipsByEmail;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.address.EmailOwnershipLinks;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkAction;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.identity.notice.LinkPagePlaceholders;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Gives an account its new email address, and notifies the old and the new address. */
@ApplicationScoped
public class ChangeAddressAction implements LinkAction {
    private static final Duration UNDO_WITHIN = Duration.ofDays(7);

    private final EmailOwnershipLinks addressLinks;
    private final EmailOwnership addresses;
    private final MailLinks links;
    private final Mails mails;
    private final LinkPagePlaceholders words;
    private final SecurityLog log;
    private final MembershipsByEmail provedAddresses;

    ChangeAddressAction(
            EmailOwnershipLinks addressLinks,
            EmailOwnership addresses,
            MailLinks links,
            Mails mails,
            LinkPagePlaceholders words,
            SecurityLog log,
            MembershipsByEmail provedAddresses) {
        this.provedAddresses = provedAddresses;
        this.addressLinks = addressLinks;
        this.addresses = addresses;
        this.links = links;
        this.mails = mails;
        this.words = words;
        this.log = log;
    }

    @Override
    public LinkKind kind() {
        return LinkKind.CHANGE_ADDRESS;
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return words.of(link);
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        LinkOutcome outcome = addressLinks.use(link, _ -> true, this::change);
        if (outcome instanceof Done) {
            UUID id = Objects.requireNonNull(link.accountId());
            log.addressChanged(id);
            provedAddresses.takeOverMemberships(id);
        }
        return outcome;
    }

    private void change(AccountView before, EmailAddress address) {
        // These links were sent to the old address, or would bring it back.
        links.revoke(before.id(), Set.of(LinkKind.CONFIRM_ADDRESS, LinkKind.RESET_PASSWORD));
        links.revokeSignInAndBallotLinks(before.id());
        addresses.assign(before.id(), address);
        if (!before.email().equals(address.text())) {
            notifyBothAddresses(before, address);
        }
    }

    private void notifyBothAddresses(AccountView before, EmailAddress address) {
        mails.requestNotice(MailNotice.ADDRESS_CHANGED, before, address.text(), Map.of());
        if (before.emailVerifiedAt() != null) {
            links.create(LinkKind.UNDO_ADDRESS_CHANGE, before, before.email(), UNDO_WITHIN);
        } else if (EmailOwnership.isMailbox(before.email())) {
            // No undo link: the unconfirmed old address may belong to another person.
            mails.requestNotice(MailNotice.ADDRESS_CHANGED, before, before.email(), Map.of());
        }
    }
}
