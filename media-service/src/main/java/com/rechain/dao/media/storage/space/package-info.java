/**
 * The spaces that files belong to. Events tell who can see a space; whether a person is a member is
 * asked each time.
 */
@NullMarked
package com.rechain.dao.media.storage.space;

import org.jspecify.annotations.NullMarked;
