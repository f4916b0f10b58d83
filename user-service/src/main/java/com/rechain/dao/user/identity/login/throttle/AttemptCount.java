package com.rechain.dao.user.identity.login.throttle;

import java.time.Duration;

/** The number of attempts in a rate limit's window, and the time until the window ends. */
record AttemptCount(long attempts, Duration untilWindowEnd) {}
