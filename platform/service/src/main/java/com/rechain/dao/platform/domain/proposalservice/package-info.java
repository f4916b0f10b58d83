/**
 * The client of proposal-service. A service that uses it sets {@code
 * quarkus.rest-client.proposal-service.url}. Calls throw after a failure; retries and fallbacks are
 * up to the caller. Responses may have more fields than are read here.
 */
@NullMarked
package com.rechain.dao.platform.domain.proposalservice;

import org.jspecify.annotations.NullMarked;
