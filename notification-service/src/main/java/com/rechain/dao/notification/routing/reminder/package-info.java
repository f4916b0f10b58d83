/**
 * For the admins of a space: how many have voted, who has not, and a reminder on request. The
 * numbers and ids come from voting-service, and never include a choice.
 */
@NullMarked
package com.rechain.dao.notification.routing.reminder;

import org.jspecify.annotations.NullMarked;
