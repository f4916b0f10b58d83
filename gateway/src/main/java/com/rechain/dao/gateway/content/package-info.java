/**
 * Responses that the gateway sends itself: cached ones, page data, the web app and the API
 * description.
 */
@NullMarked
package com.rechain.dao.gateway.content;

import org.jspecify.annotations.NullMarked;
