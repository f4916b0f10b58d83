/** Exports the data that this service stores about a person, and erases it for closed accounts. */
@NullMarked
package com.rechain.dao.notification.upkeep.personaldata;

import org.jspecify.annotations.NullMarked;
