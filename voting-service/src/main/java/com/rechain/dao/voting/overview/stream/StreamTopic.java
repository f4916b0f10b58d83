package com.rechain.dao.voting.overview.stream;

/** The source of a stream's events after its first. */
public interface StreamTopic {
    /** Offers the viewer all further events, until {@link #leave}. */
    void join(StreamSubscriber viewer);

    /** Does nothing if the viewer has left already. */
    void leave(StreamSubscriber viewer);
}
