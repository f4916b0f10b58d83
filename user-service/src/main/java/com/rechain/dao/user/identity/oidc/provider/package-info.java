/**
 * The client of the OpenID Connect provider. {@link
 * com.rechain.dao.user.identity.oidc.provider.IdentityProvider} builds the sign-in URL, and
 * exchanges the returned code for {@link
 * com.rechain.dao.user.identity.oidc.provider.ProviderClaims}. Only verified ID tokens are
 * accepted.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc.provider;

import org.jspecify.annotations.NullMarked;
