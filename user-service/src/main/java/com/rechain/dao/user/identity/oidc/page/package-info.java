/** The small OpenID Connect callback page, for users who did not start in the web app. */
@NullMarked
package com.rechain.dao.user.identity.oidc.page;

import org.jspecify.annotations.NullMarked;
