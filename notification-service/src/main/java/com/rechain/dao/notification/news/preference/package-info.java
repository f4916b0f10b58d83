/**
 * The kinds of notifications, and how each person wants to be told of them: at once, in a daily
 * summary or never, in the app and by mail, for all spaces and for single ones.
 */
@NullMarked
package com.rechain.dao.notification.news.preference;

import org.jspecify.annotations.NullMarked;
