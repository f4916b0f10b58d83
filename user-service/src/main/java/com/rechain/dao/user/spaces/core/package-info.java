/**
 * The stored state of a space that all its features use: members, weights, limits and the change
 * log.
 */
@NullMarked
package com.rechain.dao.user.spaces.core;

import org.jspecify.annotations.NullMarked;
