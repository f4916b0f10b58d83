package com.rechain.dao.e2e.simulation.model;

/** The people. Olga owns the space and chairs, Sam is the secretary, and Tess a teller. */
public enum Name {
    OLGA,
    SAM,
    TESS,
    ANA,
    BO,
    CEM,
    /** Invited, and without an account until she accepts. */
    INES,
    /** Has an account, and is not a member at first. */
    JO
}
