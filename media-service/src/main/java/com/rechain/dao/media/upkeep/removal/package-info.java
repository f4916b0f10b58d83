/** Removes files on request: unused ones of the caller, and all that moderators refuse. */
@NullMarked
package com.rechain.dao.media.upkeep.removal;

import org.jspecify.annotations.NullMarked;
