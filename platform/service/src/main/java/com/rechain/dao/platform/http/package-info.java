/**
 * The common handling of HTTP requests and responses: request ids, trace context, cache headers,
 * and a shutdown that waits for running requests. The packages below identify callers, check
 * requests, report errors, and write pages and exports.
 */
@NullMarked
package com.rechain.dao.platform.http;

import org.jspecify.annotations.NullMarked;
