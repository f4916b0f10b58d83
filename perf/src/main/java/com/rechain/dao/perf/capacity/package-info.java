/**
 * {@code ./dao perf capacity}: how many instances a number of users needs, and which resource
 * saturates first.
 */
@NullMarked
package com.rechain.dao.perf.capacity;

import org.jspecify.annotations.NullMarked;
