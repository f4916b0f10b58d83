package com.rechain.dao.user.spaces.core.template;

/** How people become members of a space that they can see. */
public enum Joining {
    /** Everyone can join at once. */
    OPEN,
    /** People ask, and an owner or admin admits or refuses them. */
    REQUEST,
    /** Only people who were invited can join. */
    INVITATION
}
