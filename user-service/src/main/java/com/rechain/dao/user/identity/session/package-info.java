/**
 * The sessions of signed-in users. Each refresh token is valid once, and {@link
 * com.rechain.dao.user.identity.session.RefreshDecision} detects stolen ones. {@link
 * com.rechain.dao.user.identity.session.ended} reports ended sessions to all processes.
 */
@NullMarked
package com.rechain.dao.user.identity.session;

import org.jspecify.annotations.NullMarked;
