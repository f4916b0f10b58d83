package com.rechain.dao.user.spaces.core.weight;

/** How a member got a weight. */
public enum WeightSource {
    /** By founding the space. */
    FOUNDED,
    /** By joining it. */
    JOINED,
    /** Set by an owner or admin for this one member. */
    SET,
    /** Set by an owner or admin for many members at once. */
    IMPORTED,
    /** Set by a proposal of the space. */
    DECIDED,
    /** By leaving the space, which sets the weight to 0. */
    LEFT
}
