/**
 * Distinguishes failures of databases and other services, after which a retry can succeed, from
 * bugs.
 */
@NullMarked
package com.rechain.dao.platform.runtime.failure;

import org.jspecify.annotations.NullMarked;
