package com.rechain.dao.user.spaces.members.membership.removal;

/** The result of removing a member, or of banning a person. */
sealed interface RemovalOutcome {
    /** The person is not a member any more. This is also the result of removing them again. */
    record Removed() implements RemovalOutcome {}

    record Banned(BanView ban) implements RemovalOutcome {}

    record AlreadyBanned(BanView ban) implements RemovalOutcome {}

    /** The caller's role does not allow it, or the caller is the person to remove. */
    record NotAllowed() implements RemovalOutcome {}

    record LastOwner() implements RemovalOutcome {}

    /** The person to remove is not a member, or there is no such account to ban. */
    record UnknownPerson() implements RemovalOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements RemovalOutcome {}
}
