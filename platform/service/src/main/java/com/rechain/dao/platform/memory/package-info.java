/** Answers requests on the event loop when all that they need is in memory. */
@NullMarked
package com.rechain.dao.platform.memory;

import org.jspecify.annotations.NullMarked;
