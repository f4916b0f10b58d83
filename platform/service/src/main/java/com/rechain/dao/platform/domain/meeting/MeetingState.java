package com.rechain.dao.platform.domain.meeting;

/** The state of a meeting. */
public enum MeetingState {
    /** Only admins see it. */
    DRAFT,
    /** The invitation (notice) has been sent. The meeting lies ahead, or is under way. */
    NOTICED,
    /** Officers can still write notes, and enter votes that were held on paper. */
    ENDED,
    /** The minutes are finished. */
    FINISHED,
    /** It was called off. */
    CANCELED
}
