/** Decides who may see a vote, and whether caches may keep a response about it. */
@NullMarked
package com.rechain.dao.voting.box.access;

import org.jspecify.annotations.NullMarked;
