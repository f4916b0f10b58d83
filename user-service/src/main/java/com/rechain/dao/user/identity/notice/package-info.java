/** Notifies users by mail of changes to their account, and supplies the template values. */
@NullMarked
package com.rechain.dao.user.identity.notice;

import org.jspecify.annotations.NullMarked;
