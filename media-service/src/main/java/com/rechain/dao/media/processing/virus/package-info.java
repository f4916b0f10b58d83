/** Asks a virus scanner about received files, if one is configured. */
@NullMarked
package com.rechain.dao.media.processing.virus;

import org.jspecify.annotations.NullMarked;
