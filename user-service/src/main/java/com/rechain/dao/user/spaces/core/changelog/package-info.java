/**
 * Logs changes to the weights, roles and rules of a space. An entry commits together with its
 * change. This package depends on no other feature, so that all can use it; {@code changehistory}
 * lists the entries.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.changelog;

import org.jspecify.annotations.NullMarked;
