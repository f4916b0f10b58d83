/**
 * Removes files that no text, person or space uses. Each file is asked about twelve hours after its
 * upload, and then twice a day. One that is unused twice in a row is removed.
 */
@NullMarked
package com.rechain.dao.media.upkeep.unused;

import org.jspecify.annotations.NullMarked;
