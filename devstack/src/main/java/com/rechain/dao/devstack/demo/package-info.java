/**
 * The demo data that {@code ./dao up} creates through the public API.
 *
 * <p>{@code demo.json} has all texts, people and ballots. {@link
 * com.rechain.dao.devstack.demo.DemoScript} reads it, and {@link
 * com.rechain.dao.devstack.demo.DemoData} creates the data: accounts, then for each space its
 * members, the votes that stay open for days, and the short votes whose results the demo shows. To
 * add a space or a proposal, edit the file. {@code DemoScriptTest} and {@code DemoBallotsTest}
 * check that the platform will accept it.
 */
@NullMarked
package com.rechain.dao.devstack.demo;

import org.jspecify.annotations.NullMarked;
