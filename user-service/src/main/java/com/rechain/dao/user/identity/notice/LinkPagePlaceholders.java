package com.rechain.dao.user.identity.notice;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLink;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Provides the placeholder values for the page of a mail link. */
@ApplicationScoped
public class LinkPagePlaceholders {
    private final AccountService accounts;

    LinkPagePlaceholders(AccountService accounts) {
        this.accounts = accounts;
    }

    /** The placeholder values for the page of {@code link}. */
    public Map<String, String> of(MailLink link) {
        Optional<AccountView> account =
                Optional.ofNullable(link.accountId()).flatMap(accounts::find);
        Map<String, String> placeholders = new HashMap<>();
        placeholders.put("address", link.address());
        placeholders.put("handle", account.map(AccountView::handle).orElse(""));
        account.map(AccountView::locale).ifPresent(locale -> placeholders.put("locale", locale));
        return placeholders;
    }
}
