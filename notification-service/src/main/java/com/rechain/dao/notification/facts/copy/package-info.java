/**
 * What this service knows about spaces, members, proposals and delegations. Events keep it up to
 * date. What is older than this service is read by {@link com.rechain.dao.notification.facts.backfill}.
 */
@NullMarked
package com.rechain.dao.notification.facts.copy;

import org.jspecify.annotations.NullMarked;
