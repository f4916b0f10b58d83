/**
 * Imports data from before this service was installed. Its tables are empty then, and Kafka keeps
 * events for some days only, so the other services are asked: for the votes that are running at the
 * installation ({@link com.rechain.dao.notification.facts.backfill.RunningVotes}), and for a space
 * or proposal as soon as an event or an announcement needs it. People are not told of any of it.
 */
@NullMarked
package com.rechain.dao.notification.facts.backfill;

import org.jspecify.annotations.NullMarked;
