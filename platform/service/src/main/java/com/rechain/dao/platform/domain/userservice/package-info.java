/**
 * The client of user-service. While a request waits, use {@link
 * com.rechain.dao.platform.domain.userservice.UserServiceClient}: it has a short time limit and
 * retries. Work that is retried as a whole calls the three interfaces directly, which throw after a
 * failure. Responses may have more fields than are read here.
 */
@NullMarked
package com.rechain.dao.platform.domain.userservice;

import org.jspecify.annotations.NullMarked;
