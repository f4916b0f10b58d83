package com.rechain.dao.user.identity.link.action;

/** A form field that a mail link's page can ask for. */
public enum LinkField {
    /** A new password. */
    PASSWORD("password"),
    HANDLE("handle"),
    DISPLAY_NAME("displayName");

    private final String parameter;

    LinkField(String parameter) {
        this.parameter = parameter;
    }

    /** The field's name in the form and in {@link LinkAnswers}. */
    public String parameter() {
        return parameter;
    }
}
