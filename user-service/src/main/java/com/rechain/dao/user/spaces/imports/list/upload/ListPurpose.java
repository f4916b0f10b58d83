package com.rechain.dao.user.spaces.imports.list.upload;

/** Why a list of people is uploaded: to invite them, or to import their voting weights. */
public enum ListPurpose {
    INVITATIONS(5_000, "No invitation was sent"),
    WEIGHTS(50_000, "Nothing was imported");

    private final int maxLines;
    private final String consequence;

    ListPurpose(int maxLines, String consequence) {
        this.maxLines = maxLines;
        this.consequence = consequence;
    }

    /** How many people a list can have. */
    public int maxLines() {
        return maxLines;
    }

    /** Begins the message that refuses a list with errors. */
    public String consequence() {
        return consequence;
    }
}
