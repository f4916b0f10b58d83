/** Serves users' contact details and languages to notification-service. */
@NullMarked
package com.rechain.dao.user.identity.contact;

import org.jspecify.annotations.NullMarked;
