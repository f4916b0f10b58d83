/**
 * Makes requests with an Idempotency-Key safe to repeat: the response is stored together with the
 * change that it reports.
 */
@NullMarked
package com.rechain.dao.platform.storage.idempotency;

import org.jspecify.annotations.NullMarked;
