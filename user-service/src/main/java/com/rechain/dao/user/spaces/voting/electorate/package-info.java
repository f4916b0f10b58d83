/**
 * Who may vote in a space, and with which weight. Exports the electorate of a vote to
 * voting-service, tells other services the weight of a member, and explains it to people.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.electorate;

import org.jspecify.annotations.NullMarked;
