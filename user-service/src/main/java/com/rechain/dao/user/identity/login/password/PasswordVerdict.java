package com.rechain.dao.user.identity.login.password;

import com.rechain.dao.user.identity.password.PasswordHash;
import java.time.Duration;

/** Whether a signed-in caller knows the password of their account. */
public sealed interface PasswordVerdict {
    /**
     * The password is right.
     *
     * @param stored the password's stored hash
     */
    record Right(PasswordHash stored) implements PasswordVerdict {}

    record Wrong() implements PasswordVerdict {}

    record Throttled(Duration delay) implements PasswordVerdict {}
}
