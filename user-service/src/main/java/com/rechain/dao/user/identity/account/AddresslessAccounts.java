package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Creates and updates accounts of members without an email address. They cannot sign in. */
@ApplicationScoped
public class AddresslessAccounts {

    private final AccountRepository accounts;
    private final AccountService service;
    private final Clock clock;

    AddresslessAccounts(AccountRepository accounts, AccountService service, Clock clock) {
        this.accounts = accounts;
        this.service = service;
        this.clock = clock;
    }

    /**
     * Creates an account. Its handle is random, because handles are public and the person has not
     * chosen one.
     */
    @Transactional(TxType.MANDATORY)
    public UUID create(
            UUID spaceId, String name, @Nullable String sharedAddress, @Nullable String locale) {
        UUID id = Ids.next();
        Handle handle =
                new Handle(
                        "m-"
                                + Long.toString(
                                        ThreadLocalRandom.current().nextLong(Long.MAX_VALUE),
                                        Character.MAX_RADIX));
        EmailAddress placeholderEmail = EmailOwnership.placeholderFor(id);
        Instant now = clock.instant();
        Account account =
                Account.addressless(
                        id,
                        new NewAccount(handle, placeholderEmail, name, locale),
                        spaceId,
                        sharedAddress,
                        now);
        service.persistAndAnnounce(account, now);
        // Detach it, or each flush of an import would dirty-check all earlier accounts.
        accounts.getEntityManager().detach(account);
        return id;
    }

    @Transactional(TxType.MANDATORY)
    public void updateNameAndSharedAddress(UUID id, String name, @Nullable String sharedAddress) {
        Account account = accounts.findById(id);
        account.updateNameAndSharedAddress(name, sharedAddress, clock.instant());
        accounts.flush();
        service.announceUpdate(account.view());
    }
}
