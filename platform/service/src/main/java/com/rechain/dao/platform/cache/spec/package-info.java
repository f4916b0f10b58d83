/** The declaration of a cache: its keys, values, lifetimes, tags and loader. */
@NullMarked
package com.rechain.dao.platform.cache.spec;

import org.jspecify.annotations.NullMarked;
