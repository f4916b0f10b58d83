/**
 * The visibility of spaces and the roles of their members, from the events and the internal API of
 * user-service.
 */
@NullMarked
package com.rechain.dao.voting.box.space;

import org.jspecify.annotations.NullMarked;
