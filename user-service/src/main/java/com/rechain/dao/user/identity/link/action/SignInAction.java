package com.rechain.dao.user.identity.link.action;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.link.MailLink;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The action of a mail link that can also sign in the person who uses it. */
public interface SignInAction extends LinkAction {
    /** The result of using the link to sign in. */
    sealed interface Proof<T> {
        /** The link is now used; {@code result} is what the sign-in callback returned. */
        record Used<T>(T result) implements Proof<T> {}

        /** Nothing has changed, and the link can still be used. */
        record Refused<T>(Problem problem) implements Proof<T> {}

        /** The link cannot be used any more. */
        record Spent<T>() implements Proof<T> {}
    }

    /** The form fields needed to sign in; empty if this link cannot be used to sign in. */
    Optional<List<LinkField>> signInFields(MailLink link);

    /**
     * Performs the action, as {@link #perform} does, and signs the recipient in.
     *
     * @param signIn called with the recipient's account id, in the transaction that uses the link.
     *     If it throws, the link can still be used
     */
    <T> Proof<T> prove(MailLink link, LinkAnswers answers, Function<UUID, T> signIn);
}
