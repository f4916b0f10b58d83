package com.rechain.dao.media.upkeep.unused;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A file whose check for use is due.
 *
 * @param unusedSince since when they do not refer to it; null if they did, or were not asked yet
 */
record DueFile(String hash, @Nullable Instant unusedSince) {}
