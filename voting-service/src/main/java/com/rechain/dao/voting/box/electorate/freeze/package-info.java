/**
 * Freezes an electorate when its vote starts: reads members, weights and delegations from
 * user-service, and stores them as entries and flows. A lease makes sure that only one instance
 * writes. All weights enter through {@code FlowResolver}, so another source of voters starts there.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.freeze;

import org.jspecify.annotations.NullMarked;
