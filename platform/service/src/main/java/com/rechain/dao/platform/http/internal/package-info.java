/** Calls between our own services: protects their resources by a secret, and sends it. */
@NullMarked
package com.rechain.dao.platform.http.internal;

import org.jspecify.annotations.NullMarked;
