package com.rechain.dao.user.spaces.members.ballotlink;

/** The result of exchanging a personal link for an access token. */
public sealed interface ExchangeOutcome {

    /** {@code access} is the view with the token. */
    record Granted(Record access) implements ExchangeOutcome {}

    /** The link gives no access, whatever the state of its vote or meeting. */
    sealed interface Refusal extends ExchangeOutcome, LinkHolders.Check {}

    /** We did not make this token for this proposal or meeting. */
    record Unknown() implements Refusal {}

    /**
     * The membership has ended, the address has changed, the holder has signed out everywhere, or
     * the letter was printed again.
     */
    record Revoked() implements Refusal {}

    record VoteOver() implements ExchangeOutcome {}

    /** The space requires a sign-in, or the account has a second factor. */
    record SignInNeeded() implements Refusal {}
}
