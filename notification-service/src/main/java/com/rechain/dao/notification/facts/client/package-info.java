/** Calls to the internal routes of proposal-service and voting-service. */
@NullMarked
package com.rechain.dao.notification.facts.client;

import org.jspecify.annotations.NullMarked;
