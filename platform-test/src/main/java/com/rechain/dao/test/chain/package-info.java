/** A real chain for tests, and proxies that limit and fail as the providers of public nodes do. */
@NullMarked
package com.rechain.dao.test.chain;

import org.jspecify.annotations.NullMarked;
