package com.rechain.dao.notification.news.preference;

/** When a notification is delivered, the most urgent first. */
public enum Timing {
    AT_ONCE,
    /** With the daily summary, together with everything else of that day. */
    DAILY,
    NEVER
}
