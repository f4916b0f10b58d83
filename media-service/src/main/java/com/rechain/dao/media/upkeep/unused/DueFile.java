package com.rechain.dao.media.upkeep.unused;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A file that is due for the check whether anything still uses it.
 *
 * @param unusedSince when a check first found it unused; null if it was in use or is unchecked
 */
record DueFile(String hash, @Nullable Instant unusedSince) {}
