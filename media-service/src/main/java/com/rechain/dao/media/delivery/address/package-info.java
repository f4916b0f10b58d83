/**
 * File URLs for browsers, which send no access token with an {@code <img>}. URLs of files in
 * private spaces are signed, and expire after one to two hours.
 */
@NullMarked
package com.rechain.dao.media.delivery.address;

import org.jspecify.annotations.NullMarked;
