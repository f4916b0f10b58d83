/**
 * Stores readings: all balances and delegates of a token at one final block.
 *
 * <p>A pending reading is a job in the {@link com.rechain.dao.user.chain.reading.ReadingQueue},
 * which the {@link com.rechain.dao.user.chain.reader reader} processes. It becomes complete only if
 * its balances add up to the supply, and never changes afterwards. Each token has exactly one
 * pending daily reading; the first one does the long scan of the logs.
 */
@NullMarked
package com.rechain.dao.user.chain.reading;

import org.jspecify.annotations.NullMarked;
