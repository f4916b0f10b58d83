package com.rechain.dao.user.identity.registration;

import com.rechain.dao.platform.background.warmup.WarmUpWrite;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.NewAccount;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Registers an account during the warm-up and rolls it back. The first registration loads native
 * code, starts the hashing threads and prepares statements. On a small machine that takes longer
 * than clients wait.
 */
@ApplicationScoped
class RegistrationWarmUp implements WarmUpWrite {
    static final String NAME = "Rehearsal";

    private final PasswordHasher hasher;
    private final RegistrationService registration;

    RegistrationWarmUp(PasswordHasher hasher, RegistrationService registration) {
        this.hasher = hasher;
        this.registration = registration;
    }

    @Override
    public void perform() {
        String handle = Ids.next().toString().replace("-", "");
        registration.register(
                new NewAccount(
                        Handle.parse(handle).orElseThrow(),
                        EmailAddress.parse(handle + "@rehearsal.invalid").orElseThrow(),
                        NAME,
                        null),
                hasher.hash(handle));
    }
}
