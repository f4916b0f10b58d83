/**
 * Limits how many requests one caller can send, so that the others are not slowed down.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RequestKind} chooses the limit that applies
 *       to a request. {@link com.rechain.dao.gateway.admission.rate.FirstBallotTracker}
 *       distinguishes a changed ballot from a first one, which has no limit. {@link
 *       com.rechain.dao.gateway.admission.rate.RefusedSignatureLimit} counts a signed ballot after
 *       its refusal.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RateLimiter} counts the request for its
 *       account or program and for its IP address, or refuses it with 429.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RateLimitBuckets} keeps the counts in memory,
 *       and exchanges the counts of busy callers with the other gateways. No request waits for
 *       Redis.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.AccountConcurrencyLimit} queues the request
 *       while its account has too many requests running.
 * </ol>
 *
 * <p>docs/contributing/limit.md has the steps for a new limit.
 */
@NullMarked
package com.rechain.dao.gateway.admission.rate;

import org.jspecify.annotations.NullMarked;
