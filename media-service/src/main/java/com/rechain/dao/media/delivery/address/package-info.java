/**
 * Addresses of files for browsers, which send no access token with an {@code <img>}. Those of
 * private spaces are signed, and work for an hour or two.
 */
@NullMarked
package com.rechain.dao.media.delivery.address;

import org.jspecify.annotations.NullMarked;
