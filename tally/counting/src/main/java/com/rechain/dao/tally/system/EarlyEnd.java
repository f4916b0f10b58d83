package com.rechain.dao.tally.system;

/** Why a vote can end early. */
public enum EarlyEnd {
    /** The votes that are still missing cannot change the outcome. */
    DECIDED,
    /** It passes, and so much weight is in favour that the rules let it end at once. */
    SUPER_QUORUM
}
