/**
 * Schedules and releases each person's daily summary: at the hour that they have chosen, in the
 * time zone of their profile. The zone is fetched when the first notification starts waiting, so a
 * new zone applies from the next summary on.
 */
@NullMarked
package com.rechain.dao.notification.news.summary;

import org.jspecify.annotations.NullMarked;
