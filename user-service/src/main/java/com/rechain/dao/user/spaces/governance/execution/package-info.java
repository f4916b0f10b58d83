/**
 * Carries out the actions of proposals that change a space: its settings and the roles of members.
 */
@NullMarked
package com.rechain.dao.user.spaces.governance.execution;

import org.jspecify.annotations.NullMarked;
