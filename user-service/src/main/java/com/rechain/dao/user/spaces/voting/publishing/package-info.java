/** Gives proposal-service all facts for a publishing decision in one response. */
@NullMarked
package com.rechain.dao.user.spaces.voting.publishing;

import org.jspecify.annotations.NullMarked;
