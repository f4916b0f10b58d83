/**
 * The kinds of notifications, and when each person wants them: at once, in a daily summary or
 * never. Preferences are set separately for the app and for mail, and for all spaces or a single
 * one.
 */
@NullMarked
package com.rechain.dao.notification.news.preference;

import org.jspecify.annotations.NullMarked;
