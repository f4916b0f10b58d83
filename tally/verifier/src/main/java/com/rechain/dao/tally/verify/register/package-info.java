/**
 * Compares the voters of a verified archive with the organisation's own member list ("register"),
 * and lists who has voted. Start at {@code RegisterCheck}. docs/auditors.md has the rules, and
 * {@code web/src/audit/register} does the same in the browser.
 */
@NullMarked
package com.rechain.dao.tally.verify.register;

import org.jspecify.annotations.NullMarked;
