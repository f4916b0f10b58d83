/**
 * Signing in with an organization's OpenID Connect provider, if one is configured. {@link
 * com.rechain.dao.user.identity.oidc.OidcResource} redirects the user to the {@link
 * com.rechain.dao.user.identity.oidc.provider provider}. {@link
 * com.rechain.dao.user.identity.oidc.proof} verifies the authorization code that the browser
 * returns with. {@link com.rechain.dao.user.identity.oidc.signin.ProviderSignIns} then signs in to
 * the account of that {@link com.rechain.dao.user.identity.oidc.identity identity}, or creates one.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc;

import org.jspecify.annotations.NullMarked;
