/**
 * Removes files that no text, user or space uses. Each file is checked twelve hours after its
 * upload, and then twice a day. A file that is unused at two checks in a row is removed.
 */
@NullMarked
package com.rechain.dao.media.upkeep.unused;

import org.jspecify.annotations.NullMarked;
