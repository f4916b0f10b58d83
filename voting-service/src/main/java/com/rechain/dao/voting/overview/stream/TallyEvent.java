package com.rechain.dao.voting.overview.stream;

import io.vertx.core.buffer.Buffer;

/**
 * A tally as a server-sent event. It is encoded once, and all streams share its bytes.
 *
 * @param id names what the tally shows; the same on all instances, as long as nothing changes
 * @param number rises with each event of this process
 * @param version the event includes every commit before this instant, in microseconds on the
 *     primary's clock
 * @param bytes the whole event, never changed
 * @param isLast whether the vote is over, so that no event follows
 */
record TallyEvent(String id, long number, long version, Buffer bytes, boolean isLast) {}
