/**
 * Lets admins see who has not voted, and remind these people. The turnout is served here because
 * its response includes the reminder times, which only this service stores. Numbers and ids come
 * from voting-service, and never include a choice.
 */
@NullMarked
package com.rechain.dao.notification.routing.reminder;

import org.jspecify.annotations.NullMarked;
