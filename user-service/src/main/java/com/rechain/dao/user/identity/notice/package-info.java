/** Notifies users by mail of changes to their account, and fills the pages of mail links. */
@NullMarked
package com.rechain.dao.user.identity.notice;

import org.jspecify.annotations.NullMarked;
