@NullMarked
package com.rechain.dao.notification.facts;

import org.jspecify.annotations.NullMarked;
