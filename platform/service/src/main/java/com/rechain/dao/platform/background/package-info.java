/**
 * Work outside of requests: events between services, scheduled tasks, webhooks, and the warm-up of
 * a new instance.
 */
@NullMarked
package com.rechain.dao.platform.background;

import org.jspecify.annotations.NullMarked;
