package com.rechain.dao.user.identity.session;

import com.rechain.dao.user.identity.account.lookup.AccountView;

/** The result of sending a refresh token. */
public sealed interface RefreshOutcome {
    record Refreshed(OpenedSession session, AccountView account) implements RefreshOutcome {}

    /** The token is unknown, expired, revoked or stolen. The response hides which. */
    record Refused() implements RefreshOutcome {}
}
