package com.rechain.dao.user.identity.account;

import com.rechain.dao.user.identity.account.extension.AccountMergeStep;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Lets a person sign in as a member who had no account. The member's id stays, and with it all that
 * other services know about the member. The person's own account is closed.
 */
@ApplicationScoped
public class AccountMerges {
    private final AccountRepository accounts;
    private final AccountService service;
    private final List<AccountMergeStep> steps;
    private final Clock clock;

    AccountMerges(
            AccountRepository accounts,
            AccountService service,
            @All List<AccountMergeStep> steps,
            Clock clock) {
        this.accounts = accounts;
        this.service = service;
        this.steps = steps;
        this.clock = clock;
    }

    /**
     * Moves names, address, password, identities and sessions. {@code from} must have nothing else.
     */
    @Transactional(TxType.MANDATORY)
    public void merge(UUID from, UUID memberId) {
        Stream.of(from, memberId).sorted().forEach(accounts::lock);
        Account own = accounts.findById(from);
        AccountView names = own.view();
        String key = own.addressKey();
        steps.forEach(step -> step.pass(from, memberId));
        // Closing would otherwise erase the address from the invitations to other spaces.
        own.loseAddress(clock.instant());
        if (!(service.close(from) instanceof CloseOutcome.Closed)) {
            throw new IllegalStateException("the account that is merged cannot be closed: " + from);
        }
        Account member = accounts.findById(memberId);
        member.become(names, key, clock.instant());
        accounts.flush();
        service.announceUpdate(member.view());
    }
}
