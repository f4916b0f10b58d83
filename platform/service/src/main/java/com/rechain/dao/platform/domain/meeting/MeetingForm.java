package com.rechain.dao.platform.domain.meeting;

/** How members take part in a meeting. */
public enum MeetingForm {
    HALL,
    ONLINE,
    HYBRID,
    /** All items are open at once, and presence is not recorded. */
    POSTAL
}
