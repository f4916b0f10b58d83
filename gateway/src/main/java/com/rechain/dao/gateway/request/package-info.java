/** The types that all other packages use: a request with its response, and the routes. */
@NullMarked
package com.rechain.dao.gateway.request;

import org.jspecify.annotations.NullMarked;
