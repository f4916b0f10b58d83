package com.rechain.dao.user.spaces.members.ballotlink;

/** The result of exchanging a personal link for an access token. */
public sealed interface ExchangeOutcome {

    /** {@code access} is the response body, with the access token or link. */
    record Granted(Record access) implements ExchangeOutcome {}

    /** The link gives no access, whatever the state of its vote or meeting. */
    sealed interface Refusal extends ExchangeOutcome, LinkHolders.Check {}

    /** The link token was not issued for this proposal or meeting. */
    record Unknown() implements Refusal {}

    /**
     * The membership has ended, the email address has changed, the member has signed out
     * everywhere, or the letter was reprinted.
     */
    record Revoked() implements Refusal {}

    record VoteOver() implements ExchangeOutcome {}

    /** The space requires a sign-in, or the account has a second factor. */
    record SignInNeeded() implements Refusal {}
}
