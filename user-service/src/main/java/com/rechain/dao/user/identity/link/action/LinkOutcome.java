package com.rechain.dao.user.identity.link.action;

import com.rechain.dao.platform.problem.Problem;

/** The result of pressing the confirmation button on a mail link's page. */
public sealed interface LinkOutcome {
    record Done() implements LinkOutcome {}

    /** Nothing has changed, and the link can still be used. */
    record Refused(Problem problem) implements LinkOutcome {}

    /** The link cannot be used any more, perhaps because another request has just used it. */
    record Spent() implements LinkOutcome {}
}
