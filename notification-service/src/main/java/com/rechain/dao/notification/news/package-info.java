@NullMarked
package com.rechain.dao.notification.news;

import org.jspecify.annotations.NullMarked;
