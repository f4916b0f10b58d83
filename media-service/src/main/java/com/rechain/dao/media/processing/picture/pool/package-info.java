/**
 * The processes that decode pictures, seen from the service. {@link
 * com.rechain.dao.media.processing.picture.pool.DecoderPool} lends them out, {@code WorkerProcess}
 * talks to one and kills it when it is too slow.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.pool;

import org.jspecify.annotations.NullMarked;
