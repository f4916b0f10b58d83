package com.rechain.dao.user.identity.credential.method;

import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Checks all sign-in methods, so that no account loses its last one. */
@ApplicationScoped
public class SignInMethods {
    private final List<SignInMethod> methods;

    SignInMethods(@All List<SignInMethod> methods) {
        this.methods = methods;
    }

    /**
     * Whether the user can still sign in without {@code removed}. Call it in the transaction that
     * removes them, after locking the account; otherwise two concurrent removals could leave none.
     *
     * @param removed ids of passwords, passkeys or identities
     */
    @Transactional(TxType.MANDATORY)
    public boolean canSignInWithout(UUID accountId, Collection<UUID> removed) {
        return methods.stream()
                .flatMap(method -> method.usableCredentialIds(accountId).stream())
                .anyMatch(id -> !removed.contains(id));
    }
}
