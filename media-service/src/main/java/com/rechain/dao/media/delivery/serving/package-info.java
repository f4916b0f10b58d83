/**
 * Hands out files, at the addresses that {@code <img>} and links have. {@link
 * com.rechain.dao.media.delivery.serving.RequestedFile} reads an address, and {@link
 * com.rechain.dao.media.delivery.serving.FileResponses} writes the answer.
 */
@NullMarked
package com.rechain.dao.media.delivery.serving;

import org.jspecify.annotations.NullMarked;
