/**
 * Takes in the events of the other services, each once. A handler updates what this service knows,
 * tells the people whom the event concerns, and queues it for webhooks, all in one transaction.
 */
@NullMarked
package com.rechain.dao.notification.routing.intake;

import org.jspecify.annotations.NullMarked;
