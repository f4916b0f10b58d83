package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.user.spaces.core.template.Joining;

/** Who can find and see a space. {@link Joining} says who can join it. */
public enum Visibility {
    /** Everyone can find it in the list of spaces. */
    PUBLIC,
    /** It is not listed. Everyone who knows its URL can see it. */
    UNLISTED,
    /** Only its members can see it. For all others it does not exist. */
    PRIVATE
}
