package com.rechain.dao.gateway.request.route;

/**
 * Which requests are served first under overload, in ascending order. Each priority may use only a
 * share of the capacity, so that some is always left for the higher ones.
 */
public enum Priority {
    /** Exports, large lists and uploads, which can be repeated or continued later. */
    EXPORT(0.6),
    /** Reads. */
    LIST(0.8),
    /** Everything else, mainly signing in and writes. */
    OTHER(0.95),
    /** Votes: the voting period ends on time, whatever the load. */
    VOTE(1);

    private final double share;

    Priority(double share) {
        this.share = share;
    }

    /** How many of {@code limit} concurrent requests this priority may use. */
    public int shareOf(int limit) {
        return Math.max(1, (int) Math.floor(limit * share));
    }
}
