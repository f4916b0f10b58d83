package com.rechain.dao.platform.cache.redis;

import com.rechain.dao.platform.lease.InvalidationMessage;
import com.rechain.dao.platform.lease.SentNumbers;
import java.util.Optional;

/**
 * A cache invalidation with everything that Redis needs to apply and publish it.
 *
 * @param stampKey the Redis key that stores the time of the tag's last invalidation
 * @param channel the channel to the other instances of this service
 * @param numbers numbers the messages on that channel
 * @param edgeChannel the channel to the gateways, if responses cached there carry this tag
 */
public record InvalidationCommand(
        InvalidationMessage message,
        String stampKey,
        String channel,
        SentNumbers numbers,
        Optional<String> edgeChannel) {
    InvalidationCommand later(InvalidationCommand other) {
        return message.version() > other.message().version() ? this : other;
    }
}
