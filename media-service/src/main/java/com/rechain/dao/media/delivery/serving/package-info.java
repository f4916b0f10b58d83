/**
 * Serves files at the URLs used in {@code <img>} and links. {@link
 * com.rechain.dao.media.delivery.serving.RequestedFile} parses a URL, and {@link
 * com.rechain.dao.media.delivery.serving.FileResponses} builds the response.
 */
@NullMarked
package com.rechain.dao.media.delivery.serving;

import org.jspecify.annotations.NullMarked;
