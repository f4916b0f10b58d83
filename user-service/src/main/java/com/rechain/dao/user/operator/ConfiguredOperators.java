package com.rechain.dao.user.operator;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The operators listed in the setting {@code dao.operators}, by handle or email address. An email
 * address counts only for the account that has confirmed it.
 */
@ApplicationScoped
class ConfiguredOperators implements ProductionCheck {
    private final Set<String> handles = new HashSet<>();
    private final Set<String> emailKeys = new HashSet<>();
    private final List<String> unreadable = new ArrayList<>();

    ConfiguredOperators(@ConfigProperty(name = "dao.operators") Optional<List<String>> names) {
        names.orElse(List.of()).stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .forEach(this::add);
    }

    private void add(String name) {
        Optional<EmailAddress> email = EmailAddress.parse(name);
        Optional<Handle> handle = Handle.parse(name);
        email.ifPresent(address -> emailKeys.addAll(address.allKeys()));
        handle.ifPresent(found -> handles.add(found.text()));
        if (email.isEmpty() && handle.isEmpty()) {
            unreadable.add(name);
        }
    }

    Set<String> handles() {
        return Set.copyOf(handles);
    }

    Set<String> emailKeys() {
        return Set.copyOf(emailKeys);
    }

    /** Whether the setting names this account. */
    boolean matches(OperatorAccount account) {
        return (handles.contains(account.handle()) && !account.hasFormerHandle())
                || (emailKeys.contains(account.emailKey()) && account.isEmailConfirmed());
    }

    @Override
    public List<Finding> findings() {
        return unreadable.stream()
                .map(name ->
                        Finding.stop(
                                "dao.operators (DAO_OPERATORS) must name handles and e-mail addresses, separated by"
                                        + " commas; \"%s\" is neither".formatted(name)))
                .toList();
    }
}
