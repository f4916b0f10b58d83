package com.rechain.dao.voting.overview.stream.connection;

/** The source of all events of a stream except the first. */
public interface StreamTopic {
    /** Offers the viewer all further events, until {@link #leave}. */
    void join(StreamSubscriber viewer);

    /** Does nothing if the viewer has left already. */
    void leave(StreamSubscriber viewer);
}
