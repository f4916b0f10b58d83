/**
 * Limits how many requests one caller can send, so that the others are not slowed down.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RequestKind} says which limit a request
 *       counts for. {@link com.rechain.dao.gateway.admission.rate.StoredBallots} tells a changed
 *       ballot from a first one, which counts for none. {@link
 *       com.rechain.dao.gateway.admission.rate.RefusedSignatures} counts a signed ballot after its
 *       refusal.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RateLimiter} counts it for its account or
 *       program and for its address, or refuses it with 429.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.Buckets} keeps the counts in memory, and
 *       exchanges those of busy callers with the other gateways. No request waits for Redis.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.AccountConcurrencyLimit} queues it while its
 *       account has too many requests running.
 * </ol>
 *
 * <p>docs/contributing/limit.md has the steps for a new limit.
 */
@NullMarked
package com.rechain.dao.gateway.admission.rate;

import org.jspecify.annotations.NullMarked;
