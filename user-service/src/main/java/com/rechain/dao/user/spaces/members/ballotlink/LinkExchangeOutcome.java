package com.rechain.dao.user.spaces.members.ballotlink;

/** The result of exchanging a personal link for an access token. */
public sealed interface LinkExchangeOutcome {

    /** {@code access} is the response body, with the access token or link. */
    record Granted(Record access) implements LinkExchangeOutcome {}

    /** The link gives no access, whatever the state of its vote or meeting. */
    sealed interface Refusal extends LinkExchangeOutcome, PersonalLinkVerifier.Check {}

    /** The link token was not issued for this proposal or meeting. */
    record Unknown() implements Refusal {}

    /**
     * The membership has ended, the email address has changed, the member has signed out
     * everywhere, or the letter was reprinted.
     */
    record Revoked() implements Refusal {}

    record VoteOver() implements LinkExchangeOutcome {}

    /** The space requires a sign-in, or the account has a second factor. */
    record SignInNeeded() implements Refusal {}
}
