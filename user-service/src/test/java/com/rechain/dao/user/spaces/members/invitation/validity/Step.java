package com.rechain.dao.user.spaces.members.invitation.validity;

/** What can happen to a space with an owner, a second owner who sends invitations, and a guest. */
enum Step {
    /** The sender invites the guest's account as ADMIN. */
    INVITE_HANDLE,
    /** The owner invites the guest's address as AUTHOR. */
    INVITE_ADDRESS,
    /** The same by a list. */
    LIST,
    /** The owner sends the first invitation again. */
    RESEND,
    /** The owner takes back all invitations of the guest. */
    TAKE_BACK,
    SENDER_TO_ADMIN,
    SENDER_TO_MEMBER,
    SENDER_LEAVES,
    REMOVE_SENDER,
    BAN_SENDER,
    SUSPEND_SENDER,
    ERASE_SENDER,
    /** The sender is an owner again, unless the account is closed. */
    RESTORE_SENDER,
    /** The guest confirms the invited address. */
    CONFIRM,
    NEW_ADDRESS,
    /** The guest tries each invitation, the oldest first; that of the address by its mail. */
    ACCEPT,
    /** The guest declines each invitation in the app. */
    DECLINE,
    /** The guest uses an open link that the sender has made at the start. */
    OPEN_LINK,
    /** The guest asks to join, and the owner admits them as MEMBER. */
    ADMIT,
    LEAVE,
    REMOVE,
    BAN,
    LIFT_BAN,
    ERASE
}
