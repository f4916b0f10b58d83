/**
 * The actions behind mail links. A feature with its own links implements {@link
 * com.rechain.dao.user.identity.link.action.LinkAction} for its {@link
 * com.rechain.dao.user.identity.link.LinkKind}.
 */
@NullMarked
package com.rechain.dao.user.identity.link.action;

import org.jspecify.annotations.NullMarked;
