/** Strict JSON: duplicate, unknown and wrongly typed fields are refused, never guessed. */
@NullMarked
package com.rechain.dao.platform.runtime.json;

import org.jspecify.annotations.NullMarked;
