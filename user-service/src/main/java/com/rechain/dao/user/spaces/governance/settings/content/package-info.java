/** The content of the settings: their fields, their validation and their canonical JSON. */
@NullMarked
package com.rechain.dao.user.spaces.governance.settings.content;

import org.jspecify.annotations.NullMarked;
