/** Caches the parts of pages, and uses them only while no invalidation can be missed. */
@NullMarked
package com.rechain.dao.gateway.content.page.memory;

import org.jspecify.annotations.NullMarked;
