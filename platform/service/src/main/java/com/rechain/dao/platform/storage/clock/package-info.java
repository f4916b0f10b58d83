/** Provides the clock of a service, and reads the clock of the primary database. */
@NullMarked
package com.rechain.dao.platform.storage.clock;

import org.jspecify.annotations.NullMarked;
