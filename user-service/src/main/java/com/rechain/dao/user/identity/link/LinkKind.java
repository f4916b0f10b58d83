package com.rechain.dao.user.identity.link;

/** What a link in a mail is for. */
public enum LinkKind {
    CONFIRM_ADDRESS,
    RESET_PASSWORD,
    CHANGE_ADDRESS,
    UNDO_ADDRESS_CHANGE,
    ACCEPT_INVITATION,
    SIGN_IN,
    /**
     * Lets a member vote without signing in. One stored link serves all votes of one space. Without
     * an email address, it stands for the code in one postal letter.
     */
    BALLOT
}
