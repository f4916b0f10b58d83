package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.queue.ClaimedMail;
import java.util.List;
import java.util.function.Function;

/** Composes all mails of one kind in a batch, so that they share their lookups. */
public interface BatchComposer {
    /** The {@link ClaimedMail#kind} that this composer handles. */
    String mailKind();

    /** Returns the function that writes each of these mails. */
    Function<ClaimedMail, ComposeOutcome> composerFor(List<ClaimedMail> mails);
}
