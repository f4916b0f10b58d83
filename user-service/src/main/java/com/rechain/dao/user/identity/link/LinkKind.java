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
     * Stands behind all links to ballots that one member of one space gets. Without an address, it
     * stands behind the code of one letter.
     */
    BALLOT
}
