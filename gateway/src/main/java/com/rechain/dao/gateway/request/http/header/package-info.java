/** Header fields: which of them are dropped, and how those with a syntax of their own are read. */
@NullMarked
package com.rechain.dao.gateway.request.http.header;

import org.jspecify.annotations.NullMarked;
