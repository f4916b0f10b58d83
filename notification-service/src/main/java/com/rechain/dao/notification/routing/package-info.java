@NullMarked
package com.rechain.dao.notification.routing;

import org.jspecify.annotations.NullMarked;
