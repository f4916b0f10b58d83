/** Tells proposal-service in one response what it needs to decide whether a user may publish. */
@NullMarked
package com.rechain.dao.user.spaces.voting.publishing;

import org.jspecify.annotations.NullMarked;
