package com.rechain.dao.user.identity.personaldata;

/** The files in a user's personal data export that other services provide. */
enum RemoteDataFile {
    PROPOSALS("proposal-service", "proposals.json"),
    VOTES("voting-service", "votes.json"),
    NOTIFICATIONS("notification-service", "notifications.json"),
    FILES("media-service", "files.json");

    private final String service;
    private final String file;

    RemoteDataFile(String service, String file) {
        this.service = service;
        this.file = file;
    }

    String service() {
        return service;
    }

    String file() {
        return file;
    }
}
