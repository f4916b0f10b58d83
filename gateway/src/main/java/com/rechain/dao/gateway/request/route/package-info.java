/**
 * The public paths: the table that maps them to services, and the check that a path has only one
 * meaning.
 */
@NullMarked
package com.rechain.dao.gateway.request.route;

import org.jspecify.annotations.NullMarked;
