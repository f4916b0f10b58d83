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

    public int maxLines() {
        return maxLines;
    }

    /** The start of the error message for a rejected list: what did not happen. */
    public String consequence() {
        return consequence;
    }
}
