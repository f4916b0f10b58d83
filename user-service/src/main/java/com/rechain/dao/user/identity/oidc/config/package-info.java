/**
 * The settings of the OpenID Connect provider, and their startup check in production. Without
 * {@code dao.oidc.issuer} there is no provider.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc.config;

import org.jspecify.annotations.NullMarked;
