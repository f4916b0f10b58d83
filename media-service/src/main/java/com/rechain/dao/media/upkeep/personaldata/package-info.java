/** What this service stores about a person: handing it out, and removing it. */
@NullMarked
package com.rechain.dao.media.upkeep.personaldata;

import org.jspecify.annotations.NullMarked;
