/**
 * The client of user-service. During a request, use {@link
 * com.rechain.dao.platform.domain.userservice.UserServiceClient}: it has a short timeout and
 * retries. Work that is retried as a whole calls the interfaces directly, which throw after a
 * failure. Responses may have more fields than are read here.
 */
@NullMarked
package com.rechain.dao.platform.domain.userservice;

import org.jspecify.annotations.NullMarked;
