/**
 * Rate limits. {@link com.rechain.dao.user.identity.login.throttle.LoginThrottle} counts failed
 * sign-ins by account and by client: in Redis for all instances, or locally while Redis is down.
 * {@link com.rechain.dao.user.identity.login.throttle.MailThrottle} limits mails in the same way.
 * {@link com.rechain.dao.user.identity.login.throttle.CostlyRequestThrottle} limits downloads of
 * personal data, and sign-ins that call a blockchain node.
 */
@NullMarked
package com.rechain.dao.user.identity.login.throttle;

import org.jspecify.annotations.NullMarked;
