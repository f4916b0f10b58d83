/** Spaces, memberships and roles, as user-service reports them to the other services. */
@NullMarked
package com.rechain.dao.platform.domain.space;

import org.jspecify.annotations.NullMarked;
