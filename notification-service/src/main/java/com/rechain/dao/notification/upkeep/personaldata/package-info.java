/** Hands out what this service stores about a person, and removes what a closed account leaves. */
@NullMarked
package com.rechain.dao.notification.upkeep.personaldata;

import org.jspecify.annotations.NullMarked;
