/**
 * Authenticates users at the OpenID Connect provider. {@link
 * com.rechain.dao.user.identity.oidc.proof.OidcAuthentication} begins an attempt in a browser, and
 * finishes it with the code that the same browser returns. An attempt works once, on any instance.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc.proof;

import org.jspecify.annotations.NullMarked;
