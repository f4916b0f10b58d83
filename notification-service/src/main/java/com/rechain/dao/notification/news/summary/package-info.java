/**
 * Plans and releases each person's daily summary: at the hour that they have chosen, in the time
 * zone of their profile. The zone is asked for when news begins to wait, so a change of the zone
 * applies from the next summary on.
 */
@NullMarked
package com.rechain.dao.notification.news.summary;

import org.jspecify.annotations.NullMarked;
