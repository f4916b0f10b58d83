@NullMarked
package com.rechain.dao.notification.upkeep;

import org.jspecify.annotations.NullMarked;
