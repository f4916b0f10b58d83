/**
 * What the settings of a space say: their form, the rules that they must keep, and their canonical
 * JSON.
 */
@NullMarked
package com.rechain.dao.user.spaces.governance.settings.content;

import org.jspecify.annotations.NullMarked;
