/**
 * How notifications differ between kinds of votes. To add a kind, add a row to {@code VoteKind},
 * and choose it in {@code VoteKinds}.
 */
@NullMarked
package com.rechain.dao.notification.facts.kind;

import org.jspecify.annotations.NullMarked;
