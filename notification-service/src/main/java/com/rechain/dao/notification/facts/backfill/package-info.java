/**
 * Imports data from before this service was installed. At that point its tables are empty, and
 * Kafka keeps events for only a few days, so the data comes from the other services. {@link
 * com.rechain.dao.notification.facts.backfill.RunningVoteImport} imports the running votes; any
 * other space or proposal is imported when an event or an announcement needs it. Imports cause no
 * notifications.
 */
@NullMarked
package com.rechain.dao.notification.facts.backfill;

import org.jspecify.annotations.NullMarked;
