/**
 * Maintenance that sends no notifications: exporting and erasing personal data, deleting old rows,
 * and the metric of the last backup's age.
 */
@NullMarked
package com.rechain.dao.notification.upkeep;

import org.jspecify.annotations.NullMarked;
