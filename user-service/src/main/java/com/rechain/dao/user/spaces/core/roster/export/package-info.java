/**
 * Tells notification-service who runs a space and who has left it. It needs this for spaces that
 * are older than itself.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.roster.export;

import org.jspecify.annotations.NullMarked;
