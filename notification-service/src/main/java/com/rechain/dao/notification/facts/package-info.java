/**
 * Data that other services own. {@code copy} stores the part that events carry, and {@code
 * backfill} imports the part that is older than this service. {@code client} and {@code recipient}
 * fetch the rest when it is needed. {@code kind} says what is sent about each kind of vote.
 */
@NullMarked
package com.rechain.dao.notification.facts;

import org.jspecify.annotations.NullMarked;
