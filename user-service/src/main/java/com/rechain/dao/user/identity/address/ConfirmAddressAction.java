package com.rechain.dao.user.identity.address;

import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.extension.MembershipsByEmail;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.action.LinkAction;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.notice.LinkPagePlaceholders;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Confirms an account's email address when the user redeems the mailed link. Any other account that
 * holds the address unconfirmed loses it.
 */
@ApplicationScoped
public class ConfirmAddressAction implements LinkAction {
    private final EmailOwnershipLinks addressLinks;
    private final EmailOwnership addresses;
    private final WalletNotificationEmails notifications;
    private final LinkPagePlaceholders words;
    private final SecurityLog log;
    private final MembershipsByEmail provedAddresses;

    ConfirmAddressAction(
            EmailOwnershipLinks addressLinks,
            EmailOwnership addresses,
            WalletNotificationEmails notifications,
            LinkPagePlaceholders words,
            SecurityLog log,
            MembershipsByEmail provedAddresses) {
        this.provedAddresses = provedAddresses;
        this.addressLinks = addressLinks;
        this.addresses = addresses;
        this.notifications = notifications;
        this.words = words;
        this.log = log;
    }

    @Override
    public LinkKind kind() {
        return LinkKind.CONFIRM_ADDRESS;
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return words.of(link);
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        UUID id = link.accountId();
        if (id != null && WalletView.isWalletId(id)) {
            return notifications.confirm(id, link);
        }
        LinkOutcome outcome =
                addressLinks.use(
                        link,
                        // The account may have another address by now.
                        account -> account.email().equals(link.address()),
                        (account, address) -> addresses.assign(account.id(), address));
        if (outcome instanceof Done) {
            log.addressConfirmed(Objects.requireNonNull(id));
            provedAddresses.takeOverMemberships(id);
        }
        return outcome;
    }
}
