package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.render.RenderedMail;

/** The result of composing a mail. */
public sealed interface ComposeOutcome {
    /** The mail can be sent. */
    record Ready(RenderedMail rendered) implements ComposeOutcome {}

    /** There is no reason to send the mail any more, or no address. */
    record Useless(String why) implements ComposeOutcome {}
}
