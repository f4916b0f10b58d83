/** The address that open invitation links have, which leads to the web app. */
@NullMarked
package com.rechain.dao.user.invitation.page;

import org.jspecify.annotations.NullMarked;
