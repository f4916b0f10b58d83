/**
 * Decides who is told. {@code intake} has the handlers of events, which store news for a few people
 * at once. News for many, such as the start of a vote, becomes an {@code announcement} that is
 * worked through page by page. In {@code reminder}, an admin starts one. {@code meeting} writes to
 * the whole register of a space.
 */
@NullMarked
package com.rechain.dao.notification.routing;

import org.jspecify.annotations.NullMarked;
