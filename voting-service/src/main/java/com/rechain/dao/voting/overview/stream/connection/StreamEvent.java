package com.rechain.dao.voting.overview.stream.connection;

import com.rechain.dao.platform.request.Etags;
import io.vertx.core.buffer.Buffer;

/**
 * A server-sent event. It is encoded once, and all streams share its bytes.
 *
 * @param id a hash of the content, so it is the same on all instances
 * @param number increases with each event of this process
 * @param version the event includes every commit before this instant, in microseconds on the
 *     primary's clock
 * @param bytes the whole event, never changed
 * @param isLast whether the vote or the meeting is over, so that no event follows
 */
public record StreamEvent(String id, long number, long version, Buffer bytes, boolean isLast) {
    /** Encodes an event. Our JSON has no line breaks, so it is one line of data. */
    public static StreamEvent of(
            String id, long number, long version, byte[] json, boolean isLast) {
        Buffer bytes =
                Buffer.buffer("id: " + id + "\ndata: ").appendBytes(json).appendString("\n\n");
        return new StreamEvent(id, number, version, bytes, isLast);
    }

    /** The id of an event, from its data without the time. */
    public static String idOf(byte[] json) {
        return Etags.of(json).replace("\"", "");
    }
}
