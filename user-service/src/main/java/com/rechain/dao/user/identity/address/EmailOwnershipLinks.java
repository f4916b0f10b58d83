package com.rechain.dao.user.identity.address;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Spent;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Redeems links that give an account the email address they were sent to. A link is refused if
 * another account has confirmed that address.
 */
@ApplicationScoped
public class EmailOwnershipLinks {
    private final AccountService accounts;
    private final EmailOwnership addresses;
    private final MailLinks links;

    EmailOwnershipLinks(AccountService accounts, EmailOwnership addresses, MailLinks links) {
        this.accounts = accounts;
        this.addresses = addresses;
        this.links = links;
    }

    /**
     * Redeems {@code link} and runs {@code change} in the same transaction.
     *
     * @param mayGetAddress whether the account, in its current state, may still get the address
     * @param change assigns the address, and performs the link's other effects
     */
    public LinkOutcome use(
            MailLink link,
            Predicate<AccountView> mayGetAddress,
            BiConsumer<AccountView, EmailAddress> change) {
        UUID id = link.accountId();
        EmailAddress address = EmailAddress.parse(link.address()).orElse(null);
        return id == null || address == null
                ? new Spent()
                : QuarkusTransaction.requiringNew()
                        .call(() -> {
                            boolean taken = addresses.isTaken(id, address);
                            AccountView account =
                                    accounts.findActive(id).filter(mayGetAddress).orElse(null);
                            if (account == null) {
                                return new Spent();
                            }
                            if (taken) {
                                return new Refused(taken());
                            }
                            if (!links.use(link)) {
                                return new Spent();
                            }
                            change.accept(account, address);
                            return new Done();
                        });
    }

    private static Problem taken() {
        return UserProblem.EMAIL_TAKEN
                .with("Another account has confirmed this address.")
                .because("email", "unique", "belongs to another account");
    }
}
