/**
 * The voters of a space and their weights. Exports the electorate of a vote to voting-service,
 * serves a member's weight to other services, and explains it to people.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.electorate;

import org.jspecify.annotations.NullMarked;
