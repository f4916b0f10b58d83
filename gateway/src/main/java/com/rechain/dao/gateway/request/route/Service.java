package com.rechain.dao.gateway.request.route;

/** The services behind the gateway. */
public enum Service {
    USER("user-service"),
    PROPOSAL("proposal-service"),
    VOTING("voting-service"),
    NOTIFICATION("notification-service"),
    MEDIA("media-service");

    private final String label;

    Service(String label) {
        this.label = label;
    }

    /** Its name in the configuration, in metrics and on the health page. */
    public String label() {
        return label;
    }

    /**
     * Whether the platform counts as down without this service. Without notification-service, mail
     * and notifications are only late; without media-service, pictures and files are missing.
     */
    public boolean isEssential() {
        return this != NOTIFICATION && this != MEDIA;
    }
}
