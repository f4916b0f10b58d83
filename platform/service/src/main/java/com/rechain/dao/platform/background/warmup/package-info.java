/**
 * Warms up a new instance with requests and rolled-back writes, before it reports that it is ready.
 */
@NullMarked
package com.rechain.dao.platform.background.warmup;

import org.jspecify.annotations.NullMarked;
