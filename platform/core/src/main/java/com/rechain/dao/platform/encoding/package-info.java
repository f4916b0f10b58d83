/** Hashes, base64url and JSON, without the checked exceptions that no caller can handle. */
@NullMarked
package com.rechain.dao.platform.encoding;

import org.jspecify.annotations.NullMarked;
