/** Checks at the start that a service is configured for production. */
@NullMarked
package com.rechain.dao.platform.runtime.production;

import org.jspecify.annotations.NullMarked;
