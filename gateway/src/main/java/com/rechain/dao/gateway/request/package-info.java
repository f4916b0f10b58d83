/**
 * What all other packages work with: an HTTP request with its response, and the table of routes.
 */
@NullMarked
package com.rechain.dao.gateway.request;

import org.jspecify.annotations.NullMarked;
