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
     * One row backs all ballot links of one member in one space. A row without an email address
     * backs the code in one postal letter.
     */
    BALLOT
}
