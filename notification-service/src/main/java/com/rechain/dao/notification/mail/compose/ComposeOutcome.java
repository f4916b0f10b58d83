package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.mail.render.RenderedMail;

/** The result of composing a mail. */
public sealed interface ComposeOutcome {
    /** The mail can be sent. */
    record Ready(RenderedMail rendered) implements ComposeOutcome {}

    /** The mail is dropped: it is outdated or unwanted, or there is no mail address. */
    record NotToBeSent(String why) implements ComposeOutcome {}
}
