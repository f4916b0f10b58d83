/**
 * Carries out the actions of proposals that have succeeded. A scheduler in every instance leases
 * the due proposals. {@code ActionRunner} carries out their actions one after another, and every
 * attempt is stored. Admins can retry failed actions, and mark manual ones as done.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.execution;

import org.jspecify.annotations.NullMarked;
