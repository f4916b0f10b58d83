/**
 * The spaces that files belong to. Visibility is copied from events; membership is checked with
 * user-service on every request.
 */
@NullMarked
package com.rechain.dao.media.storage.space;

import org.jspecify.annotations.NullMarked;
