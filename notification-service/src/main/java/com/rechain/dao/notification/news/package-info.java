/**
 * The notifications of each person. {@code preference} defines their kinds, and decides when each
 * is shown and mailed. {@code feed} stores and lists them. {@code summary} releases the
 * notifications that wait for a daily summary.
 */
@NullMarked
package com.rechain.dao.notification.news;

import org.jspecify.annotations.NullMarked;
