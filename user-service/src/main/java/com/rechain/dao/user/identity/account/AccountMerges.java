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
 * Merges a user's account into that of a member who could not sign in. The member's id is kept, so
 * other services keep their data about the member. The user's own account is closed.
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

    /** Moves profile, credentials and sessions. {@code from} must own nothing else. */
    @Transactional(TxType.MANDATORY)
    public void merge(UUID from, UUID memberId) {
        Stream.of(from, memberId).sorted().forEach(accounts::lock);
        Account own = accounts.findById(from);
        AccountView profile = own.view();
        String emailKey = own.addressKey();
        steps.forEach(step -> step.transfer(from, memberId));
        // Drop the email address first, or closing would erase it from other invitations.
        own.loseAddress(clock.instant());
        if (!(service.close(from) instanceof CloseOutcome.Closed)) {
            throw new IllegalStateException("the account that is merged cannot be closed: " + from);
        }
        Account member = accounts.findById(memberId);
        member.adoptProfile(profile, emailKey, clock.instant());
        accounts.flush();
        service.announceUpdate(member.view());
    }
}
