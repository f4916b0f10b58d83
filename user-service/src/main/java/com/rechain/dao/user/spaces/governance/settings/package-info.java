/**
 * The governance settings of a space: who may publish proposals, how many members sign them, and
 * how long their actions wait. Owners, admins or a proposal change them.
 */
@NullMarked
package com.rechain.dao.user.spaces.governance.settings;

import org.jspecify.annotations.NullMarked;
