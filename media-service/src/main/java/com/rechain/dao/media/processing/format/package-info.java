/**
 * Recognizes the type of a received file, and refuses unsafe ones. {@link
 * com.rechain.dao.media.processing.format.FileCheck} decides, with {@code structure} for pictures
 * and {@code document} for all other types.
 */
@NullMarked
package com.rechain.dao.media.processing.format;

import org.jspecify.annotations.NullMarked;
