/** Removes files on request: a user's own unused files, and any file for a moderator. */
@NullMarked
package com.rechain.dao.media.upkeep.removal;

import org.jspecify.annotations.NullMarked;
