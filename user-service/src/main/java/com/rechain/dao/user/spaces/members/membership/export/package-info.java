/** Exports the members of a space with their weights as a file. */
@NullMarked
package com.rechain.dao.user.spaces.members.membership.export;

import org.jspecify.annotations.NullMarked;
