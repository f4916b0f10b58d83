/**
 * Exports the roles and the former members of a space. notification-service needs them for spaces
 * that were created before it was installed.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.roster.export;

import org.jspecify.annotations.NullMarked;
