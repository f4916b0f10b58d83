/** The settings of a space, how admins and proposals change them, and the history of changes. */
@NullMarked
package com.rechain.dao.user.spaces.governance;

import org.jspecify.annotations.NullMarked;
