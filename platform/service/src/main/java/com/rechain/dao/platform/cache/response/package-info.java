/**
 * Public responses that are prepared once and sent often: they are serialised, compressed and
 * tagged when a cache loads them.
 */
@NullMarked
package com.rechain.dao.platform.cache.response;

import org.jspecify.annotations.NullMarked;
