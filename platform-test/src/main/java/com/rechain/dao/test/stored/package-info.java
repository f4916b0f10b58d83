/** Inspects what a service has stored, across all its tables. */
@NullMarked
package com.rechain.dao.test.stored;

import org.jspecify.annotations.NullMarked;
